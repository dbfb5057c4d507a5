import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, findHostView, findInstanceView } from '../../../status/components/nodes.ts';
import { findZoneView } from '../../../status/components/zones.ts';
import { TOUCH_PX } from '../cluster/menus/boxes.ts';
import type { Rect } from '../drawing/display-list.ts';
import { expandRect } from '../drawing/geometry.ts';
import type { EntityKind, HitTarget } from '../drawing/picture.ts';

export interface KillableCluster {
  readonly view: ClusterView;
  /** Returns what a click on an AZ, an instance or a storage node does. */
  actionFor(id: string): ClickAction;
}

function killableKindOf(view: ClusterView, id: string): EntityKind | null {
  if (findZoneView(view, id)) return 'zone';
  if (findInstanceView(view, id)) return 'instance';
  return findHostView(view, id) ? 'node' : null;
}

function entityLabel(view: ClusterView, kind: EntityKind, id: string): string {
  if (kind === 'zone') return `Availability Zone ${id}`;
  if (id !== 'W') return id;
  return currentWriter(view)?.id === id ? 'the writer' : 'the old writer';
}

export const powerHitTargets = (
  { view, actionFor }: KillableCluster,
  boxes: Readonly<Record<string, Rect>>,
): readonly HitTarget[] =>
  Object.entries(boxes).flatMap(([id, rect]) => {
    const kind = killableKindOf(view, id);
    if (kind === null) return [];
    const action = actionFor(id);
    const name = `${action.on ? 'Restart' : 'Kill'} ${entityLabel(view, kind, id)}`;
    return [
      { id, name, entity: { kind, id }, action, isDeferred: true, ...expandRect(rect, TOUCH_PX) },
    ];
  });
