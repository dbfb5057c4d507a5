import type { Opened } from '../../analysis/cluster/options.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import type { ClusterTarget } from '../../graphics/scene/cluster/display.ts';
import type { Act } from '../../sim/aurora/intervention.ts';

/** What a screen does with each kind of click. It omits the kinds that it does not offer. */
interface TargetHandlers {
  act(act: Act): void;
  open(opened: Opened | null): void;
  toggle?(slider: number): void;
  showRecord?(lsn: number, targetId: string): void;
  select?(entity: EntityRef): void;
}

/** Interprets a click in a picture of the cluster. */
export function activateTarget(target: ClusterTarget, handlers: TargetHandlers): void {
  const { id, action, checkbox, opens, lsn, entity } = target;
  if (action?.act) handlers.act(action.act);
  else if (checkbox) handlers.toggle?.(checkbox.slider);
  else if (opens !== undefined) handlers.open(opens);
  else if (lsn !== undefined) handlers.showRecord?.(lsn, id);
  else if (entity) handlers.select?.(entity);
}
