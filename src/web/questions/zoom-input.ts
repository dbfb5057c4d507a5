import { pointIn } from '../../graphics/host/message-clicks.ts';
import { wheelScrollsPage } from '../../graphics/host/page-scroll.ts';
import type { Point } from '../../graphics/scene/drawing/display-list.ts';

/** Called to zoom in (1) or out (-1) at a point in the picture, or null if the point is unknown. */
type ZoomHandler = (direction: 1 | -1, at: Point | null) => void;

/**
 * The accumulated wheel distance that triggers one zoom step. Trackpads send it as many small
 * deltas.
 */
const WHEEL_STEP_PX = 60;
/** Scales up trackpad pinches, which arrive as wheel events with much smaller deltas. */
const PINCH_WHEEL_FACTOR = 8;
const WHEEL_LINE_HEIGHT_PX = 16;
/** Wheel input is ignored for this long after a zoom step, while the transition plays. */
const ZOOM_COOLDOWN_MS = 700;
/** Wheel events that are closer together than this belong to one gesture. */
const GESTURE_GAP_MS = 150;
/** A pinch triggers a zoom step when the distance between the fingers changes by this factor. */
const PINCH_STEP_RATIO = 1.35;

/** True if the event is over a text panel, where the wheel must scroll instead of zoom. */
const isOverText = ({ target }: Event): boolean =>
  target instanceof Element && target.closest('section') !== null;

/** A finger on a slider is dragging it, so a second one must not take the picture away. */
const isOnSlider = ({ target }: Touch): boolean => target instanceof HTMLInputElement;

type WheelInput = Pick<WheelEvent, 'deltaY' | 'deltaMode' | 'ctrlKey' | 'timeStamp'>;

const wheelDeltaPx = ({ deltaY, deltaMode, ctrlKey }: WheelInput): number =>
  deltaY * (deltaMode === 0 ? 1 : WHEEL_LINE_HEIGHT_PX) * (ctrlKey ? PINCH_WHEEL_FACTOR : 1);

/** Returns a function that turns wheel events into zoom steps, at most one for each gesture. */
export function createWheelStepper(): (event: WheelInput) => 1 | 0 | -1 {
  let accumulatedPx = 0;
  let lastZoomMs = -ZOOM_COOLDOWN_MS;
  let lastWheelMs = 0;
  let hasGestureZoomed = false;
  return (event) => {
    const { timeStamp } = event;
    if (timeStamp - lastWheelMs > ZOOM_COOLDOWN_MS / 2) accumulatedPx = 0;
    if (timeStamp - lastWheelMs > GESTURE_GAP_MS) hasGestureZoomed = false;
    lastWheelMs = timeStamp;
    if (hasGestureZoomed || timeStamp - lastZoomMs < ZOOM_COOLDOWN_MS) return 0;
    accumulatedPx += wheelDeltaPx(event);
    if (Math.abs(accumulatedPx) < WHEEL_STEP_PX) return 0;
    const direction = accumulatedPx < 0 ? 1 : -1;
    hasGestureZoomed = true;
    lastZoomMs = timeStamp;
    accumulatedPx = 0;
    return direction;
  };
}

/** Shared by all screens, because zooming replaces the first screen in the middle of a gesture. */
const stepFor = createWheelStepper();

const touchDistance = ([a, b]: readonly Touch[]): number =>
  a && b ? Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) : 0;

/**
 * Listens for wheel, pinch, and double-click gestures, each of which zooms by one
 * step. Returns a function that removes the listeners.
 */
export function listenForZoom(stage: HTMLElement, onZoom: ZoomHandler): () => void {
  const abort = new AbortController();
  const on = <Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (event: HTMLElementEventMap[Type]) => void,
  ): void => stage.addEventListener(type, listener, { passive: false, signal: abort.signal });
  on('wheel', (event) => {
    if (isOverText(event) || wheelScrollsPage(event)) return;
    event.preventDefault();
    const direction = stepFor(event);
    if (direction !== 0) onZoom(direction, pointIn(stage, event));
  });
  let startDistance = 0;
  let isPinching = false;
  const keepFromPage = (event: TouchEvent): void => {
    if (isPinching && event.cancelable) event.preventDefault();
  };
  on('touchstart', (event) => {
    // A pinch on text magnifies the page, and on a magnified page any pinch must be able to undo that.
    const isForPage =
      isOverText(event) ||
      [...event.touches].some(isOnSlider) ||
      (visualViewport?.scale ?? 1) > 1.01;
    isPinching = event.touches.length === 2 && !isForPage;
    startDistance = isPinching ? touchDistance([...event.touches]) : 0;
    // The zoom step can remove the touched button, whose later events would not reach the stage.
    keepFromPage(event);
  });
  on('touchmove', (event) => {
    const touches = [...event.touches];
    keepFromPage(event);
    if (startDistance === 0 || touches.length !== 2) return;
    const scale = touchDistance(touches) / startDistance;
    if (scale < PINCH_STEP_RATIO && scale > 1 / PINCH_STEP_RATIO) return;
    startDistance = 0;
    const [a, b] = touches.map((touch) => pointIn(stage, touch));
    onZoom(scale > 1 ? 1 : -1, a && b ? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 } : null);
  });
  // A double click on a control or on text keeps its normal behavior. Its first click decides,
  // because a magnifier moves away before the second.
  let isOnControl = false;
  on('mousedown', ({ target, detail }) => {
    if (detail === 1)
      isOnControl = target instanceof Element && !!target.closest('button, a, input, section');
  });
  on('dblclick', (event) => {
    if (!isOnControl) onZoom(event.shiftKey ? -1 : 1, pointIn(stage, event));
  });
  return () => abort.abort();
}
