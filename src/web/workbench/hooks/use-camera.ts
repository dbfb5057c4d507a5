import { type RefObject, useEffect, useRef } from 'react';
import { DEFAULT_VIEW_ZOOM, type ViewZoom } from '../../../app/store/ui-state.ts';
import {
  type Camera,
  type CameraTransform,
  createCamera,
} from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import { usePage } from '../../kit/hooks/page.ts';

export const IDENTITY_TRANSFORM: CameraTransform = { k: 1, x: 0, y: 0 };

interface CameraOptions {
  /** The size of the canvas. The camera keeps its center when it changes. */
  readonly viewport: PictureSize | null;
  /**
   * The maximum zoom factor. Omit it for the default, or pass null to disable zooming and panning.
   */
  readonly maxZoom?: number | null;
  /** Receives the camera while it exists. */
  readonly cameraRef?: RefObject<Camera | null> | undefined;
  onTransform(transform: CameraTransform): void;
}

/** The center is a fraction of the picture's size, so that it also suits another window. */
const toViewZoom = ({ k, x, y }: CameraTransform, width: number, height: number): ViewZoom =>
  k === 1 ? DEFAULT_VIEW_ZOOM : { scale: k, x: (0.5 - x / width) / k, y: (0.5 - y / height) / k };

/** Enables zooming and panning on an element. The store holds the zoom, so that a link keeps it. */
export function useCamera(element: RefObject<HTMLElement | null>, options: CameraOptions): void {
  const { store } = usePage();
  const { viewport, maxZoom, cameraRef } = options;
  const latest = useRef(options);
  latest.current = options;
  const sizeKey = viewport && `${viewport.widthPx} ${viewport.heightPx}`;
  useEffect(() => {
    const target = element.current;
    if (!target || !sizeKey || maxZoom === null) return;
    const { clientWidth: width, clientHeight: height } = target;
    // The camera and the store update each other, and neither must echo the other's change.
    let isSyncing = false;
    const sync = (update: () => void): void => {
      if (isSyncing) return;
      isSyncing = true;
      update();
      isSyncing = false;
    };
    const onChange = (transform: CameraTransform): void => {
      latest.current.onTransform(transform);
      sync(() => store.getState().setViewZoom(toViewZoom(transform, width, height)));
    };
    const camera = createCamera(target, onChange, maxZoom);
    const show = ({ scale, x, y }: ViewZoom): void =>
      sync(() => camera.moveTo(scale ?? 1, (x ?? 0.5) * width, (y ?? 0.5) * height));
    show(store.getState().viewZoom);
    const unsubscribe = store.subscribe(({ viewZoom }, before) => {
      if (viewZoom !== before.viewZoom) show(viewZoom);
    });
    if (cameraRef) cameraRef.current = camera;
    return () => {
      unsubscribe();
      sync(() => camera.fit());
      camera.destroy();
      if (cameraRef) cameraRef.current = null;
    };
  }, [element, sizeKey, maxZoom, cameraRef, store]);
}
