import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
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

/** Describes how a view draws its picture. */
export interface ViewDrawingProps<P extends Picture> {
  /** The picture's accessible name. */
  readonly label: string;
  /** Draws the current state. */
  draw(viewport: Viewport): P;
  /** Draws the picture for export, if that shows more than the on-screen version. */
  print?(viewport: Viewport): Picture;
  /**
   * Returns true once the view's data has caught up with the run's position. If omitted, the view
   * is always ready.
   */
  isReady?(): boolean;
  /** Returns a value that changes whenever the picture must be redrawn without a React render. */
  revision?(): unknown;
  /**
   * Called when a hit target is clicked. Return true to prevent the default behavior of selecting
   * its entity.
   */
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
  const latest = useRef(drawing);
  latest.current = drawing;
  const [hosted] = useState<HostedPicture<P>>({
    host: null,
    picture: null,
    onRedraw() {},
  });
  const shown = usePictureHost(frame, (hitTarget) => {
    if (hitTarget.action?.act) intervene(hitTarget.action.act);
    else if (!drawing.onClick?.(hitTarget) && hitTarget.entity)
      store.getState().select(hitTarget.entity);
  });
  const size = shown?.viewport ?? null;
  useLayoutEffect(() => {
    hosted.host = shown?.host ?? null;
    return () => {
      hosted.host = null;
    };
  }, [hosted, shown]);
  useLayoutEffect(() => {
    if (!size) return;
    let revision = drawing.revision?.();
    paint(hosted, drawing);
    hosted.onRedraw();
    return player.subscribe(() => {
      const nextRevision = drawing.revision?.();
      if (nextRevision !== revision) paint(hosted, drawing);
      revision = nextRevision;
    });
  });
  useViewExport(
    (theme) => {
      if (!hosted.host || !hosted.picture) return null;
      const { draw, print = draw } = latest.current;
      return describedScene(print({ ...hosted.host.viewport, theme }));
    },
    () => latest.current.isReady?.() ?? true,
  );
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
