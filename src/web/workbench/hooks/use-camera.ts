import { type RefObject, useEffect, useRef } from 'react';
import type { Camera, CameraTransform } from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';

export const IDENTITY_TRANSFORM: CameraTransform = { k: 1, x: 0, y: 0 };

interface CameraOptions {
  /** Of the picture; in other room the camera begins anew. */
  readonly viewport: PictureSize | null;
  /** How many times closer it may come, if not as many as usual; null for a picture that stays as it is. */
  readonly maxZoom?: number | null;
  /** Where the camera is to be had, once it is there. */
  readonly cameraRef?: RefObject<Camera | null> | undefined;
  onTransform(transform: CameraTransform): void;
}

/** Zoom and pan over an element. */
export function useCamera(element: RefObject<HTMLElement | null>, options: CameraOptions): void {
  const { viewport, maxZoom, cameraRef } = options;
  const latest = useRef(options);
  latest.current = options;
  const sizeKey = viewport && `${viewport.widthPx} ${viewport.heightPx}`;
  useEffect(() => {
    const target = element.current;
    if (!target || !sizeKey || maxZoom === null) return;
    let camera: Camera | null = null;
    let disposed = false;
    // Nobody zooms before the first picture is there.
    void import('../../../graphics/render/camera.ts').then(({ createCamera }) => {
      if (disposed) return;
      camera = createCamera(target, (transform) => latest.current.onTransform(transform), maxZoom);
      camera.fit();
      if (cameraRef) cameraRef.current = camera;
    });
    return () => {
      disposed = true;
      camera?.fit();
      camera?.destroy();
      if (cameraRef) cameraRef.current = null;
    };
  }, [element, sizeKey, maxZoom, cameraRef]);
}
