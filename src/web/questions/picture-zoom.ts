/**
 * The zoom of the first screen and the questions. It opens and closes a machine or a page in place.
 * With nothing to open or close, it moves between a protection group and the volume.
 */
import type { AppServices } from '../../app/app.ts';
import {
  findZoomInTarget,
  findZoomOutTarget,
  isMagnifier,
} from '../../graphics/host/opening-targets.ts';
import type { PictureHost } from '../../graphics/host/picture-host.ts';
import type { ClusterTarget } from '../../graphics/scene/cluster/display.ts';
import { hitTargetAt } from '../../graphics/scene/drawing/picture.ts';
import { listenForZoom, type ZoomHandler } from './zoom-input.ts';

/** Connects the gestures on `stage`, and the zoom keys. Returns a function that disconnects them. */
export function connectZoom(
  { store, questions }: Pick<AppServices, 'store' | 'questions'>,
  stage: HTMLElement,
  host: Pick<PictureHost<ClusterTarget>, 'hitTargets' | 'focusedTarget'>,
): () => void {
  const { setOpened, setZoomable } = store.getState();
  const follow = (target: ClusterTarget | undefined): boolean => {
    if (target) setOpened(target.opens);
    return target !== undefined;
  };
  const close = (): boolean => follow(findZoomOutTarget(host.hitTargets()));
  const zoom: ZoomHandler = (direction, at) => {
    const [hitTargets, focused] = [host.hitTargets(), host.focusedTarget()];
    if (direction === 1 ? follow(findZoomInTarget(hitTargets, at, focused)) : close()) return;
    // A chapter's text describes the cluster, so the picture must stay on it.
    if (store.getState().story !== null) return;
    if (direction === -1) void questions.showVolume();
    else if (!hitTargets.some(isMagnifier)) {
      const groups = hitTargets.filter(({ entity }) => entity?.kind === 'group');
      const pointed = at ? hitTargetAt({ hitTargets: groups }, at.x, at.y) : focused;
      void questions.showGroup(groupIdOf(pointed));
    }
  };
  const keys = {
    zoomIn: () => zoom(1, null),
    zoomOut: () => zoom(-1, null),
    fit: () => void questions.runAction({ label: '', resetsZoom: true }),
    close,
  };
  setZoomable(keys);
  const stopGestures = listenForZoom(stage, zoom);
  return () => {
    stopGestures();
    if (store.getState().zoomable === keys) setZoomable(null);
  };
}

export const groupIdOf = (target: ClusterTarget | null | undefined): number | undefined =>
  target?.entity?.kind === 'group' ? Number(target.entity.id) : undefined;
