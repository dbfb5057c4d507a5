import type { Director } from '../../app/director/director.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { ReadonlyPlayer } from '../../app/run/run-player.ts';
import { setTickingText } from '../../graphics/host/dom.ts';

/** Maps a run to the whole-number positions of a slider, from 0 to `max`. */
export interface Timeline {
  read(): { readonly value: number; readonly max: number; readonly text: string };
  seek(value: number, director: Director): void;
  /** True if Play starts again from the beginning. */
  isAtEnd?(): boolean;
}

/**
 * The minimum interval between updates of the clock and the slider during playback. Each update
 * triggers a layout, and a faster clock would be unreadable.
 */
export const TIME_REFRESH_MS = 250;

/** A screen reader speaks each change of the focused slider, so its value waits until time stands still. */
export const holdsSpokenValue = (slider: Element, player: ReadonlyPlayer): boolean =>
  slider === document.activeElement && player.state() !== 'paused';

/** Takes over a slider, and returns a function that updates it, which is cheap to call on every frame. */
export function bindTimeSlider(
  slider: HTMLInputElement,
  { player, director }: PlayerHandle,
  timeline: Timeline,
  clock?: HTMLElement,
): () => void {
  let renderedKey = '';
  let renderedMs = Number.NEGATIVE_INFINITY;
  Object.assign(slider, { type: 'range', min: '0', step: '1', ariaLabel: 'Time' });
  slider.oninput = () => {
    // The slider must snap back if the seek ends elsewhere.
    renderedKey = '';
    timeline.seek(slider.valueAsNumber, director);
  };
  return () => {
    const isPlaying = player.isPlaying();
    const nowMs = performance.now();
    if (isPlaying && nowMs - renderedMs < TIME_REFRESH_MS) return;
    renderedMs = nowMs;
    const { value, max, text } = timeline.read();
    if (clock) setTickingText(clock, text);
    const isHeld = holdsSpokenValue(slider, player);
    const key = `${value}/${max}/${isHeld || isPlaying || text}`;
    if (key === renderedKey) return;
    renderedKey = key;
    Object.assign(slider, { max: String(max), value: String(value) });
    if (!isHeld) slider.ariaValueText = text;
    slider.style.setProperty('--done', `${((100 * value) / max).toFixed(2)}%`);
  };
}
