import { select } from 'd3-selection';
import { type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';

/** Scene to screen: `screen = k · scene + (x, y)`, in CSS pixels. */
export interface CameraTransform {
  readonly k: number;
  readonly x: number;
  readonly y: number;
}

interface Area {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

export interface Camera {
  readonly transform: CameraTransform;
  /** One step closer: to a point of the scene, unless somebody has moved that out of sight. */
  zoomIn(to?: { readonly x: number; readonly y: number }): void;
  zoomOut(): void;
  fit(): void;
  /** Brings an area of the scene to the middle, as large as the limit allows. */
  zoomTo(area: Area): void;
  destroy(): void;
}

const MAX_ZOOM = 4;
const ZOOM_STEP = 1.5;
/** Room left around an area that is brought close. */
const ZOOM_FILL_RATIO = 0.8;

/**
 * Which gestures move the camera. At fit none does but those that ask for zoom: a bare wheel and one
 * finger belong to the page.
 */
export function isZoomGesture(event: Event, zoomed: boolean): boolean {
  if (event.type === 'wheel') {
    const wheel = event as WheelEvent;
    return wheel.ctrlKey || wheel.metaKey;
  }
  if (event.type.startsWith('touch')) {
    return (event as TouchEvent).touches.length > 1 || zoomed;
  }
  return event.type !== 'dblclick' && zoomed && (event as MouseEvent).button === 0;
}

/** A camera over an element. `onChange` is told of every move; it comes `max` times closer at most. */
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
  const behavior: ZoomBehavior<HTMLElement, unknown> = zoom<HTMLElement, unknown>()
    .scaleExtent([1, max])
    // The page is built without d3's transitions: a second tap cuts.
    .duration(0)
    .extent(extent)
    .translateExtent(extent)
    .filter((event: Event) => isZoomGesture(event, transform.k > 1))
    .on('zoom', ({ transform: { k, x, y } }: { readonly transform: CameraTransform }) => {
      transform = { k, x, y };
      // A browser decides who scrolls when the finger lands, so it has to know beforehand.
      element.style.touchAction = k > 1 ? 'none' : 'pan-x pan-y';
      onChange(transform);
    });
  const selection = select(element);
  selection.call(behavior);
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
    destroy() {
      selection.on('.zoom', null);
    },
  };
}
