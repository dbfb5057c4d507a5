import { select } from 'd3-selection';
import { zoomIdentity } from 'd3-zoom';
import type { Rect } from '../scene/drawing/display-list.ts';
import { attachZoom, detachZoom } from './zoom-gestures.ts';

/** Maps scene coordinates to the screen, in CSS pixels: `screen = k · scene + (x, y)`. */
export interface CameraTransform {
  readonly k: number;
  readonly x: number;
  readonly y: number;
}

export interface Camera {
  readonly transform: CameraTransform;
  /** Zooms in one step, and centers on the scene point `to` if it is currently visible. */
  zoomIn(to?: { readonly x: number; readonly y: number }): void;
  zoomOut(): void;
  fit(): void;
  /** Centers an area of the scene and zooms in on it, up to the maximum zoom. */
  zoomTo(area: Rect): void;
  /** Sets the zoom factor and the scene point in the center, within the camera's limits. */
  moveTo(k: number, x: number, y: number): void;
  destroy(): void;
}

const MAX_ZOOM = 4;
const ZOOM_STEP = 1.5;
/** The fraction of the viewport that `zoomTo` fills, leaving a margin. */
const ZOOM_FILL_RATIO = 0.8;

/**
 * Adds pan and zoom to an element, up to a zoom factor of `max`. Calls `onChange` after every move.
 */
export function createCamera(
  element: HTMLElement,
  onChange: (transform: CameraTransform) => void,
  max = MAX_ZOOM,
): Camera {
  let transform: CameraTransform = { k: 1, x: 0, y: 0 };
  const { clientWidth: width, clientHeight: height } = element;
  const extent: [[number, number], [number, number]] = [
    [0, 0],
    [width, height],
  ];
  // Until the user zooms in, a one-finger drag scrolls the page.
  const behavior = attachZoom(element, () => transform.k > 1)
    .scaleExtent([1, max])
    .extent(extent)
    .translateExtent(extent)
    .on('zoom', ({ transform: { k, x, y } }: { readonly transform: CameraTransform }) => {
      transform = { k, x, y };
      // The browser reads `touch-action` when a touch starts, so it must be set in advance.
      element.style.touchAction = k > 1 ? 'none' : 'pan-x pan-y';
      onChange(transform);
    });
  const selection = select(element);
  element.style.touchAction = 'pan-x pan-y';

  return {
    get transform() {
      return transform;
    },
    zoomIn(to) {
      const { k, x, y } = transform;
      const isWithin = (px: number, max: number): boolean => px >= 0 && px <= max;
      const isVisible = to && isWithin(k * to.x + x, width) && isWithin(k * to.y + y, height);
      behavior.scaleBy(selection, ZOOM_STEP);
      if (isVisible) behavior.translateTo(selection, to.x, to.y);
    },
    zoomOut: () => behavior.scaleBy(selection, 1 / ZOOM_STEP),
    fit: () => behavior.transform(selection, zoomIdentity),
    zoomTo({ x, y, w, h }) {
      const k = Math.max(
        1,
        Math.min(max, (ZOOM_FILL_RATIO * width) / w, (ZOOM_FILL_RATIO * height) / h),
      );
      behavior.scaleTo(selection, k);
      behavior.translateTo(selection, x + w / 2, y + h / 2);
    },
    moveTo(k, x, y) {
      behavior.scaleTo(selection, k);
      behavior.translateTo(selection, x, y);
    },
    destroy: () => detachZoom(element),
  };
}
