import type { Point } from '../../../graphics/scene/drawing/display.ts';

/** Closer, or farther, at a place on the stage. */
export type ZoomStep = (by: 1 | -1, at: Point | null) => void;

/** So much of a wheel's turn is one step; a trackpad sends it in many small parts. */
const WHEEL_PX = 60;
/** Pinching sends a fraction of what a wheel does. */
const PINCH = 8;
const LINE_PX = 16;
/** A step takes time to be seen: what the wheel goes on turning meanwhile is the same gesture. */
const REST_MS = 700;
/** Two fingers this much further apart than they began. */
const APART = 1.35;

/** Text scrolls, and in it two presses select a word. */
const isOfText = ({ target }: Event): boolean =>
  target instanceof Element && target.closest('section') !== null;

const turnOf = ({ deltaY, deltaMode, ctrlKey }: WheelEvent): number =>
  deltaY * (deltaMode === WheelEvent.DOM_DELTA_LINE ? LINE_PX : 1) * (ctrlKey ? PINCH : 1);

function listenForWheel(stage: HTMLElement, step: ZoomStep): void {
  let turned = 0;
  let steppedMs = -REST_MS;
  let lastWheelMs = 0;
  stage.addEventListener(
    'wheel',
    (event) => {
      if (isOfText(event)) return;
      event.preventDefault();
      const { timeStamp } = event;
      if (timeStamp - lastWheelMs > REST_MS / 2) turned = 0;
      lastWheelMs = timeStamp;
      if (timeStamp - steppedMs < REST_MS) return;
      turned += turnOf(event);
      if (Math.abs(turned) < WHEEL_PX) return;
      step(turned < 0 ? 1 : -1, pointOf(stage, event));
      steppedMs = timeStamp;
      turned = 0;
    },
    { passive: false },
  );
}

function pointOf(
  stage: HTMLElement,
  { clientX, clientY }: { clientX: number; clientY: number },
): Point {
  const { left, top } = stage.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
}

const apart = ([a, b]: readonly Touch[]): number =>
  a && b ? Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) : 0;

function listenForPinch(stage: HTMLElement, step: ZoomStep): void {
  let began = 0;
  stage.addEventListener('touchstart', ({ touches }) => {
    began = touches.length === 2 ? apart([...touches]) : 0;
  });
  stage.addEventListener(
    'touchmove',
    (event) => {
      const touches = [...event.touches];
      if (began === 0 || touches.length !== 2) return;
      event.preventDefault();
      const grown = apart(touches) / began;
      if (grown < APART && grown > 1 / APART) return;
      began = 0;
      const [a, b] = touches.map((touch) => pointOf(stage, touch));
      step(grown > 1 ? 1 : -1, a && b ? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 } : null);
    },
    { passive: false },
  );
}

/** Wheel, pinch and double click lead from the volume down to a row, and up again. */
export function listenForZoom(stage: HTMLElement, step: ZoomStep): void {
  listenForWheel(stage, step);
  listenForPinch(stage, step);
  stage.addEventListener('dblclick', (event) => {
    const { target, shiftKey } = event;
    // Two presses of a button are two presses.
    if (target instanceof Element && target.closest('button, a, input, section')) return;
    step(shiftKey ? -1 : 1, pointOf(stage, event));
  });
}
