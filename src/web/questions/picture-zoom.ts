/**
 * The zoom of every cluster picture. It opens and closes a machine or a page in place.
 * With nothing to open or close, it moves between a protection group and the volume.
 */
import type { AppServices } from '../../app/app.ts';
import type { Zoomable } from '../../app/store/ui-state.ts';
import { findZoomOutTarget, isMagnifier } from '../../graphics/host/opening-targets.ts';
import type { PictureHost } from '../../graphics/host/picture-host.ts';
import { findZoomInTarget } from '../../graphics/host/zoom-in-target.ts';
import type { ClusterTarget } from '../../graphics/scene/cluster/display.ts';
import type { Point } from '../../graphics/scene/drawing/display-list.ts';
import { hitTargetAt } from '../../graphics/scene/drawing/picture.ts';
import { listenForZoom } from './zoom-input.ts';

/**
 * Connects the gestures on `stage`, and the zoom keys. Returns a function that disconnects them. A
 * picture that has its `ownKeys` stays on the cluster.
 */
export function connectZoom(
  { store, questions }: Pick<AppServices, 'store' | 'questions'>,
  stage: HTMLElement,
  host: Pick<PictureHost<ClusterTarget>, 'hitTargets' | 'focusedTarget'>,
  ownKeys?: Partial<Zoomable>,
): () => void {
  const { setOpened, setZoomable } = store.getState();
  const follow = (target: ClusterTarget | undefined): boolean => {
    if (target) setOpened(target.opens);
    return target !== undefined;
  };
  const close = (): boolean => follow(findZoomOutTarget(host.hitTargets()));
  // A chapter's text describes the cluster, so the picture must stay on it.
  const canChangeLevel = (): boolean =>
    !(ownKeys || questions.question?.chapter || questions.question?.hasFixedZoom);
  const zoomIn = (at: Point | null): void => {
    const [targets, focused] = [host.hitTargets(), host.focusedTarget()];
    if (targets.some((each) => isMagnifier(each) || each.menuOf))
      follow(findZoomInTarget(targets, at, focused));
    else if (canChangeLevel()) {
      const hitTargets = targets.filter(({ entity }) => entity?.kind === 'group');
      void questions.zoom.showGroup(
        groupIdOf(at ? hitTargetAt({ hitTargets }, at.x, at.y) : focused),
      );
    }
  };
  const zoomOut = (): void => {
    if (!close() && canChangeLevel()) void questions.zoom.showVolume();
  };
  const keys = {
    zoomIn: () => zoomIn(null),
    zoomOut,
    fit: () => void questions.runAction({ label: '', resetsZoom: true }),
    close,
    ...ownKeys,
  };
  setZoomable(keys);
  const stopGestures = listenForZoom(stage, (direction, at) =>
    direction === 1 ? zoomIn(at) : zoomOut(),
  );
  return () => {
    stopGestures();
    if (store.getState().zoomable === keys) setZoomable(null);
  };
}

export const groupIdOf = (target: ClusterTarget | null | undefined): number | undefined =>
  target?.entity?.kind === 'group' ? Number(target.entity.id) : undefined;
