import { STEP_KEYS } from '../../../app/commands/step-keys.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { bindDrag, fractionAt } from '../../../graphics/host/drag.ts';
import { START_POSITION } from '../../../sim/engine/time.ts';

/** This far above or below the strip, a drag moves the handle at half speed. */
const FINE_DISTANCE_PX = 60;
/** A touch screen reader may move a slider by one step for each swipe. */
export const SLIDER_STEPS = 100;

interface ScrubTarget {
  /** At either end, the handle juts out of the slider. */
  readonly handle: HTMLElement;
  press(event: PointerEvent): void;
  moveTo(fraction: number): void;
  setDragging(isDragging: boolean): void;
  readonly signal: AbortSignal;
}

/** Seeks by pointer and by assistive technology. */
export function bindScrubbing(slider: HTMLInputElement, target: ScrubTarget): void {
  let fraction = 0;
  bindDrag(
    slider,
    {
      start(event) {
        fraction = fractionAt(slider, event);
        target.setDragging(true);
      },
      press: target.press,
      signal: target.signal,
      move({ clientX: x, clientY: y }, previous) {
        const { top, bottom, width } = slider.getBoundingClientRect();
        const rate = Math.max(top - y, y - bottom) >= FINE_DISTANCE_PX ? 0.5 : 1;
        fraction += (rate * (x - previous.clientX)) / width;
        target.moveTo(fraction);
      },
      end: () => target.setDragging(false),
      input: () => target.moveTo(slider.valueAsNumber / SLIDER_STEPS),
    },
    target.handle,
  );
}

/** These keys also work on a saved page, which has no commands, and without single-key shortcuts. */
export function bindKeys(
  slider: HTMLElement,
  { player, director }: PlayerHandle,
  signal: AbortSignal,
): void {
  const actions = new Map([
    ['ArrowUp', () => director.step('event', 1)],
    ['ArrowDown', () => director.step('event', -1)],
    ['Home', () => director.seek(START_POSITION)],
    ['End', () => director.seek(player.edge())],
  ]);
  for (const { grain, timelineKeys } of STEP_KEYS)
    for (const [k, key] of timelineKeys.entries())
      actions.set(key, () => director.step(grain, k ? -1 : 1));
  slider.dataset['keys'] = 'timeline';
  slider.addEventListener(
    'keydown',
    (event) => {
      const action = actions.get(`${event.shiftKey ? 'Shift+' : ''}${event.key}`);
      if (!action || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      action();
    },
    { signal },
  );
}
