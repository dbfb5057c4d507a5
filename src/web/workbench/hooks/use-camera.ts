import { type RefObject, useEffect, useRef } from 'react';
import {
  type Camera,
  type CameraTransform,
  createCamera,
} from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';

export const IDENTITY_TRANSFORM: CameraTransform = { k: 1, x: 0, y: 0 };

interface CameraOptions {
  /** The size of the canvas. The camera resets when it changes. */
  readonly viewport: PictureSize | null;
  /**
   * The maximum zoom factor. Omit it for the default, or pass null to disable zooming and panning.
   */
  readonly maxZoom?: number | null;
  /** Receives the camera while it exists. */
  readonly cameraRef?: RefObject<Camera | null> | undefined;
  onTransform(transform: CameraTransform): void;
}

/** Enables zooming and panning on an element. */
export function useCamera(element: RefObject<HTMLElement | null>, options: CameraOptions): void {
  const { viewport, maxZoom, cameraRef } = options;
  const latest = useRef(options);
  latest.current = options;
  const sizeKey = viewport && `${viewport.widthPx} ${viewport.heightPx}`;
  useEffect(() => {
    const target = element.current;
    if (!target || !sizeKey || maxZoom === null) return;
    const camera = createCamera(
      target,
      (transform) => latest.current.onTransform(transform),
      maxZoom,
    );
    camera.fit();
    if (cameraRef) cameraRef.current = camera;
    return () => {
      camera.fit();
      camera.destroy();
      if (cameraRef) cameraRef.current = null;
    };
  }, [element, sizeKey, maxZoom, cameraRef]);
}
