import { select } from 'd3-selection';
import { type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';

/** Scene to screen: `screen = k · scene + (x, y)`, in CSS pixels. */
export interface Transform {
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
  readonly transform: Transform;
  /** One step closer: to a point of the scene, unless somebody has moved that out of sight. */
  zoomIn(to?: { readonly x: number; readonly y: number }): void;
  zoomOut(): void;
  fit(): void;
  /** Brings an area of the scene to the middle, as large as the limit allows. */
  show(area: Area): void;
  destroy(): void;
}

const MAX_ZOOM = 4;
const STEP = 1.5;
/** Room left around an area that is brought close. */
const BREATH = 0.8;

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

/** A camera over an element. `changed` is told of every move; it comes `max` times closer at most. */
export function createCamera(
  element: HTMLElement,
  changed: (transform: Transform) => void,
  max = MAX_ZOOM,
): Camera {
  let transform: Transform = { k: 1, x: 0, y: 0 };
  const { clientWidth: width, clientHeight: height } = element;
  const extent: [[number, number], [number, number]] = [
    [0, 0],
    [width, height],
  ];
  const behaviour: ZoomBehavior<HTMLElement, unknown> = zoom<HTMLElement, unknown>()
    .scaleExtent([1, max])
    // The page is built without d3's transitions: a second tap cuts.
    .duration(0)
    .extent(extent)
    .translateExtent(extent)
    .filter((event: Event) => isZoomGesture(event, transform.k > 1))
    .on('zoom', ({ transform: { k, x, y } }: { readonly transform: Transform }) => {
      transform = { k, x, y };
      // A browser decides who scrolls when the finger lands, so it has to know beforehand.
      element.style.touchAction = k > 1 ? 'none' : 'pan-x pan-y';
      changed(transform);
    });
  const selection = select(element);
  selection.call(behaviour);
  element.style.touchAction = 'pan-x pan-y';

  return {
    get transform() {
      return transform;
    },
    zoomIn(to) {
      const { k, x, y } = transform;
      const isWithin = (px: number, max: number): boolean => px >= 0 && px <= max;
      const isVisible = to && isWithin(k * to.x + x, width) && isWithin(k * to.y + y, height);
      behaviour.scaleBy(selection, STEP);
      if (isVisible) behaviour.translateTo(selection, to.x, to.y);
    },
    zoomOut: () => behaviour.scaleBy(selection, 1 / STEP),
    fit: () => behaviour.transform(selection, zoomIdentity),
    show({ x, y, w, h }) {
      const k = Math.max(1, Math.min(max, (BREATH * width) / w, (BREATH * height) / h));
      behaviour.scaleTo(selection, k);
      behaviour.translateTo(selection, x + w / 2, y + h / 2);
    },
    destroy() {
      selection.on('.zoom', null);
    },
  };
}
