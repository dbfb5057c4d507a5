import { type RefObject, useEffect, useRef } from 'react';
import type { Camera, CameraTransform } from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';

export const STILL: CameraTransform = { k: 1, x: 0, y: 0 };

interface Zooming {
  /** Of the picture; in other room the camera begins anew. */
  readonly viewport: PictureSize | null;
  /** How many times closer it may come, if not as many as usual; null for a picture that stays as it is. */
  readonly maxZoom?: number | null;
  /** Where the camera is to be had, once it is there. */
  readonly handle?: RefObject<Camera | null> | undefined;
  moved(transform: CameraTransform): void;
}

/** Zoom and pan over an element. */
export function useCamera(element: RefObject<HTMLElement | null>, zooming: Zooming): void {
  const { viewport, maxZoom, handle } = zooming;
  const latest = useRef(zooming);
  latest.current = zooming;
  const size = viewport && `${viewport.widthPx} ${viewport.heightPx}`;
  useEffect(() => {
    const over = element.current;
    if (!over || !size || maxZoom === null) return;
    let camera: Camera | null = null;
    let disposed = false;
    // Nobody zooms before the first picture is there.
    void import('../../../graphics/render/camera.ts').then(({ createCamera }) => {
      if (disposed) return;
      camera = createCamera(over, (transform) => latest.current.moved(transform), maxZoom);
      camera.fit();
      if (handle) handle.current = camera;
    });
    return () => {
      disposed = true;
      camera?.fit();
      camera?.destroy();
      if (handle) handle.current = null;
    };
  }, [element, size, maxZoom, handle]);
}
