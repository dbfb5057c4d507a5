import { STEP_KEYS } from '../../../app/commands/step-keys.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { START_POSITION } from '../../../sim/engine/time.ts';

/** This far above or below the strip, a drag moves the handle at half speed. */
const FINE_DISTANCE_PX = 60;
/** A finger that has moved less than this may still be about to scroll the page. */
const TOUCH_SLOP_PX = 8;

export function fractionAt(slider: HTMLElement, { clientX }: PointerEvent): number {
  const { left, width } = slider.getBoundingClientRect();
  return (clientX - left) / width;
}

interface ScrubTarget {
  /** At either end, the handle juts out of the slider. */
  readonly handle: HTMLElement;
  press(event: PointerEvent): void;
  moveTo(fraction: number): void;
  setDragging(isDragging: boolean): void;
}

/**
 * Seeks by pointer. The native input would seek at the start of a vertical swipe, and on iOS only
 * from its thumb, so its own changes count only when they come from assistive technology.
 */
export function bindScrubbing(slider: HTMLInputElement, target: ScrubTarget): void {
  let drag: { x: number; fraction: number; hasMoved: boolean } | null = null;
  slider.oninput = () => {
    if (!drag) target.moveTo(slider.valueAsNumber / Number(slider.max));
  };
  slider.parentElement?.addEventListener('pointerdown', (event) => {
    if (event.button !== 0 || ![slider, target.handle].some((each) => each === event.target))
      return;
    slider.setPointerCapture(event.pointerId);
    drag = {
      x: event.clientX,
      fraction: fractionAt(slider, event),
      hasMoved: event.pointerType !== 'touch',
    };
    target.setDragging(true);
    if (drag.hasMoved) target.press(event);
    // A tap must not be repeated as a mouse click.
    else event.preventDefault();
  });
  slider.addEventListener('pointermove', ({ clientX: x, clientY: y }) => {
    if (!drag || Math.abs(x - drag.x) <= (drag.hasMoved ? 0 : TOUCH_SLOP_PX)) return;
    const { top, bottom, width } = slider.getBoundingClientRect();
    const rate = Math.max(top - y, y - bottom) >= FINE_DISTANCE_PX ? 0.5 : 1;
    drag = { x, fraction: drag.fraction + (rate * (x - drag.x)) / width, hasMoved: true };
    target.moveTo(drag.fraction);
  });
  for (const type of ['pointerup', 'pointercancel', 'lostpointercapture'] as const)
    slider.addEventListener(type, (event) => {
      if (type === 'pointerup' && drag?.hasMoved === false) target.press(event);
      drag = null;
      target.setDragging(false);
    });
}

/** These keys also work on a saved page, which has no commands, and without single-key shortcuts. */
export function bindKeys(slider: HTMLElement, player: RunPlayer): void {
  const actions = new Map([
    ['ArrowUp', () => player.step('event', 1)],
    ['ArrowDown', () => player.step('event', -1)],
    ['Home', () => player.seek(START_POSITION)],
    ['End', () => player.seek(player.edge())],
  ]);
  for (const { grain, timelineKeys } of STEP_KEYS)
    for (const [k, key] of timelineKeys.entries())
      actions.set(key, () => player.step(grain, k ? -1 : 1));
  slider.dataset['keys'] = 'timeline';
  slider.addEventListener('keydown', (event) => {
    const action = actions.get(`${event.shiftKey ? 'Shift+' : ''}${event.key}`);
    if (!action || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    action();
  });
}
