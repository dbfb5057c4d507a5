import type { AppServices } from '../../../../app/app.ts';
import { findSegment } from '../../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { PictureHost } from '../../../../graphics/host/picture-host.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import { currentWriter } from '../../../../status/components/nodes.ts';
import { connectZoom } from '../../../questions/picture-zoom.ts';

/** Connects the zoom of every cluster picture, whose keys here also follow the selection. */
export function connectMachineZoom(
  app: AppServices,
  stage: HTMLElement,
  host: PictureHost<ClusterTarget>,
): () => void {
  const { store, player } = app;
  const { setOpened } = store.getState();
  const machineOf = (entity: EntityRef | null | undefined): string | undefined => {
    if (entity?.kind === 'segment') return findSegment(player.view(), entity.id)?.host;
    return entity?.kind === 'node' || entity?.kind === 'instance' ? entity.id : undefined;
  };
  return connectZoom(app, stage, host, {
    zoomIn() {
      const { selection, opened } = store.getState();
      const fallback = opened?.id ?? currentWriter(player.view())?.id;
      const id = machineOf(host.focusedTarget()?.entity) ?? machineOf(selection) ?? fallback;
      if (id && id !== opened?.id) setOpened({ id });
    },
    fit: () => setOpened(null),
    zoomTo(entity) {
      const id = machineOf(entity);
      if (id) setOpened(id === store.getState().opened?.id ? null : { id });
      return id !== undefined;
    },
  });
}
