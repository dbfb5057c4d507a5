import { type RefObject, useLayoutEffect, useState } from 'react';
import type { PictureHost } from '../../../../graphics/host/picture-host.ts';
import {
  describedScene,
  type HitTarget,
  hitTargetAt,
  type Picture,
  type Viewport,
} from '../../../../graphics/scene/drawing/picture.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { useViewExport } from '../../../kit/hooks/use-view-export.ts';
import { usePictureHost } from '../../../screen/use-picture-host.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';
import { findDirtyLayers } from './dirty-layers.ts';

export interface ViewDrawingProps<P extends Picture> {
  /** The picture's accessible name. */
  readonly label: string;
  draw(viewport: Viewport): P;
  /** Draws the picture for export, if that shows more than the on-screen version. */
  print?(viewport: Viewport): Picture;
  /** False until the view's data has caught up with the run's position. */
  isReady?(): boolean;
  /** Returns a value that changes whenever the picture must be redrawn without a React render. */
  revision?(): unknown;
  /** Returns true to keep a click from selecting the target's entity. */
  onClick?(hitTarget: HitTarget): boolean;
}

/** The mutable state of a view's picture and the `PictureHost` that displays it. */
export interface HostedPicture<P extends Picture> {
  host: PictureHost<HitTarget> | null;
  picture: P | null;
  /** Called after the picture is redrawn for a reason other than the run advancing. */
  onRedraw(): void;
}

/**
 * Displays a view's picture in a `PictureHost`. Redraws when its revision or viewport changes, and
 * on every React render.
 */
export function useViewPicture<P extends Picture>(
  frame: RefObject<HTMLElement | null>,
  drawing: ViewDrawingProps<P>,
): HostedPicture<P> {
  const { player, store } = usePage();
  const intervene = useApplyAct();
  const [hosted] = useState<HostedPicture<P>>({ host: null, picture: null, onRedraw() {} });
  const shown = usePictureHost(frame, (hitTarget) => {
    if (hitTarget.action?.act) intervene(hitTarget.action.act);
    else if (!drawing.onClick?.(hitTarget) && hitTarget.entity)
      store.getState().select(hitTarget.entity);
  });
  useLayoutEffect(() => {
    hosted.host = shown?.host ?? null;
    return () => {
      hosted.host = null;
    };
  }, [hosted, shown]);
  useLayoutEffect(() => {
    if (!shown) return;
    let revision = drawing.revision?.();
    paint(hosted, drawing);
    hosted.onRedraw();
    return player.subscribe(() => {
      const nextRevision = drawing.revision?.();
      if (nextRevision !== revision) paint(hosted, drawing);
      revision = nextRevision;
    });
  });
  useViewExport((theme) => {
    if (!hosted.host || !hosted.picture) return null;
    const { draw, print = draw } = drawing;
    return describedScene(print({ ...hosted.host.viewport, theme }));
  }, drawing.isReady);
  return hosted;
}

function paint<P extends Picture>(
  hosted: HostedPicture<P>,
  { draw, label }: ViewDrawingProps<P>,
): void {
  hosted.host?.show((viewport) => {
    const picture = draw(viewport);
    const dirty = hosted.picture && findDirtyLayers(hosted.picture.scene, picture.scene);
    hosted.picture = picture;
    // Only targets with an action get a DOM button. The other marks are too numerous, and are
    // reached with the arrow keys instead.
    const hitTargets = picture.hitTargets.filter(({ action }) => action);
    const hitTest = (px: number, py: number) => hitTargetAt(picture, px, py);
    return {
      scene: picture.scene,
      description: picture.description || label,
      hitTargets,
      hitTest,
      ...(dirty && { dirty }),
    };
  });
}
