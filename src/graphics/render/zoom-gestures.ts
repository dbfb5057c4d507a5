/**
 * The zoom and pan gestures of every picture, recognized by d3-zoom: Ctrl+wheel, a pinch and a drag.
 * Each picture keeps its own scale and scroll position.
 */
import { pointers, select } from 'd3-selection';
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';
import type { Point } from '../scene/drawing/display-list.ts';

/** The distance that a pressed pointer must move before the gesture counts as a drag. */
const DRAG_THRESHOLD_PX = 4;
const WHEEL_NOTCH_FACTOR = 1.25;
/** Browsers report a trackpad pinch as Ctrl+wheel, with `deltaY` = −100 · ln(factor). */
const PINCH_DELTA_SCALE = 100;

/**
 * Returns the zoom factor for a wheel event. A trackpad pinch follows the fingers. A wheel notch
 * arrives as the same event with a far larger delta, so the factor is limited.
 */
export function wheelZoomFactor(wheel: Pick<WheelEvent, 'deltaY' | 'deltaMode'>): number {
  const { deltaY, deltaMode } = wheel;
  const isInPixels = deltaMode === 0;
  const notches = isInPixels ? deltaY / PINCH_DELTA_SCALE / Math.log(WHEEL_NOTCH_FACTOR) : deltaY;
  return WHEEL_NOTCH_FACTOR ** -Math.max(-1, Math.min(1, notches));
}

/** True for Ctrl+wheel, Cmd+wheel and a pinch, and for the start of a drag if `canDrag` is true. */
export function isZoomGesture(event: Event, canDrag: boolean): boolean {
  if (event.type === 'wheel') {
    const wheel = event as WheelEvent;
    return wheel.ctrlKey || wheel.metaKey;
  }
  if (event.type.startsWith('touch')) return (event as TouchEvent).touches.length > 1 || canDrag;
  // On a Mac, a Control-click opens the context menu, and no `mouseup` would end the drag.
  const { button, ctrlKey } = event as MouseEvent;
  return event.type !== 'dblclick' && canDrag && button === 0 && !ctrlKey;
}

function attachZoom(
  element: HTMLElement,
  canDrag: (event: Event) => boolean,
): ZoomBehavior<HTMLElement, unknown> {
  const behavior = zoom<HTMLElement, unknown>()
    .duration(0)
    .clickDistance(DRAG_THRESHOLD_PX)
    .wheelDelta((event: WheelEvent) => Math.log2(wheelZoomFactor(event)))
    .filter((event: Event) => {
      const isGesture = isZoomGesture(event, canDrag(event));
      // At a zoom limit, d3-zoom leaves the wheel to the browser, which would zoom the whole page.
      if (isGesture && event.type === 'wheel') event.preventDefault();
      return isGesture;
    });
  select(element).call(behavior);
  return behavior;
}

/**
 * One movement of a gesture: the picture scales by `factor`, and the content that was at `from`
 * moves to `to`. Both points are relative to the element.
 */
export interface ZoomStep {
  readonly factor: number;
  readonly from: Point;
  readonly to: Point;
}

/** Calls `onStep` for each movement of a gesture. Returns a function that removes the listeners. */
export function listenForZoomSteps(
  element: HTMLElement,
  onStep: (step: ZoomStep) => void,
  canDrag: (event: Event) => boolean = () => true,
): () => void {
  let previous = zoomIdentity;
  let hasMoved = false;
  attachZoom(element, canDrag)
    .on('start', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
      previous = transform;
      hasMoved = false;
    })
    .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
      const [first, second = first] = pointers(sourceEvent, element);
      if (!first || !second) return;
      const to = { x: (first[0] + second[0]) / 2, y: (first[1] + second[1]) / 2 };
      const [x, y] = previous.apply(transform.invert([to.x, to.y]));
      const factor = transform.k / previous.k;
      // An unsteady click must not pan.
      hasMoved ||= factor !== 1 || Math.hypot(to.x - x, to.y - y) > DRAG_THRESHOLD_PX;
      if (!hasMoved) return;
      previous = transform;
      onStep({ factor, from: { x, y }, to });
    });
  // A double tap is two clicks.
  select(element).on('dblclick.zoom', null);
  ignoreVerticalSwipes(element);
  return () => void select(element).on('.zoom .swipe', null);
}

/**
 * d3-zoom cancels every touch movement that it receives. This hides a single finger from it until
 * the finger moves sideways, so that an unsteady tap still clicks and a vertical swipe can scroll.
 */
function ignoreVerticalSwipes(element: HTMLElement): void {
  let start: Point | null = null;
  const onStart = ({ touches }: TouchEvent): void => {
    const touch = touches[0];
    start = touch && touches.length === 1 ? { x: touch.clientX, y: touch.clientY } : null;
  };
  const onMove = (event: TouchEvent): void => {
    const touch = event.touches[0];
    if (!start || !touch) return;
    const [dx, dy] = [Math.abs(touch.clientX - start.x), Math.abs(touch.clientY - start.y)];
    // The event is not cancelable once the browser is scrolling.
    if (event.cancelable && dx > Math.max(dy, DRAG_THRESHOLD_PX)) start = null;
    else event.stopPropagation();
  };
  select(element)
    .on('touchstart.swipe', onStart, { capture: true, passive: true })
    .on('touchmove.swipe', onMove, { capture: true, passive: false });
}
