import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { PictureHost } from '../../../../graphics/host/picture-host.ts';
import type { Camera, CameraTransform } from '../../../../graphics/render/camera.ts';
import {
  type HitTarget,
  hitTargetAt,
  type Picture,
  type PictureSize,
  type Viewport,
} from '../../../../graphics/scene/drawing/picture.ts';
import { usePage } from '../../hooks/page.ts';
import { IDENTITY_TRANSFORM, useCamera } from '../../hooks/use-camera.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';
import { useViewExport } from '../../hooks/use-view-export.ts';
import { findDirtyLayers } from './dirty-layers.ts';

/** How a view is drawn. */
export interface ViewDrawingProps<P extends Picture> {
  /** What the picture is, for those who do not see it. */
  readonly label: string;
  /** The present moment, seen through the camera where there is one. */
  draw(viewport: Viewport, transform: CameraTransform): P;
  /** The same for paper and files, where that shows more than the screen. */
  print?(viewport: Viewport): Picture;
  /** Whether what it draws has come to the present moment; without it, it always has. */
  isReady?(): boolean;
  /** What changes whenever the picture does, beside what `draw` closes over. */
  revision?(): unknown;
  /** With it the picture can be moved and enlarged, so many times at most in that much room. */
  maxZoom?(viewport: PictureSize): number;
  /** Where the camera is to be had, once it is there. */
  readonly camera?: RefObject<Camera | null>;
  /** Something was pressed; true when that was not meant to select it. */
  onClick?(hitTarget: HitTarget): boolean;
}

/** A view's picture in its host. */
export interface HostedPicture<P extends Picture> {
  host: PictureHost<HitTarget> | null;
  picture: P | null;
  transform: CameraTransform;
  /** Hears of a picture that is new for another reason than that the run has moved. */
  onRedraw(): void;
}

/** Shows a view by the picture host, anew whenever its stamp, its room or React has changed something. */
export function usePictureHost<P extends Picture>(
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
    transform: IDENTITY_TRANSFORM,
    onRedraw() {},
  });
  const [size, setSize] = useState<PictureSize | null>(null);
  useLayoutEffect(() => {
    if (!frame.current) return;
    const host: PictureHost<HitTarget> = new PictureHost(frame.current, {
      // The room is another object whenever anything about it has changed.
      onInvalidate: () => setSize(host.viewport),
      openMenu: (subject) => store.getState().openMenu(subject),
      activate: (hitTarget) => {
        if (hitTarget.action?.act) intervene(hitTarget.action.act);
        else if (!latest.current.onClick?.(hitTarget) && hitTarget.entity)
          store.getState().select(hitTarget.entity);
      },
    });
    hosted.host = host;
    setSize(host.viewport);
    return () => {
      host.destroy();
      hosted.host = null;
    };
  }, [frame, hosted, store, intervene]);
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
  const frameRequest = useRef(0);
  useCamera(frame, {
    viewport: size,
    maxZoom: (size && drawing.maxZoom?.(size)) ?? null,
    cameraRef: drawing.camera,
    // The picture is drawn anew through it, once a frame.
    onTransform(transform) {
      hosted.transform = transform;
      cancelAnimationFrame(frameRequest.current);
      frameRequest.current = requestAnimationFrame(() => paint(hosted, latest.current));
    },
  });
  useViewExport(
    ({ theme, size }) => {
      if (!hosted.host || !hosted.picture) return null;
      const { draw, print = draw } = latest.current;
      const screenViewport = { ...hosted.host.viewport, theme };
      if (!size) return print(screenViewport, hosted.transform).scene;
      return print(
        { ...screenViewport, widthPx: size.width, heightPx: size.height },
        IDENTITY_TRANSFORM,
      ).scene;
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
    const picture = draw(viewport, hosted.transform);
    const dirty = hosted.picture && findDirtyLayers(hosted.picture.scene, picture.scene);
    hosted.picture = picture;
    // Marks are too many for a button each: arrow keys read them. What acts on the run has one.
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
