import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Axis } from '../../../app/sandbox/strip/knots.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { bindDrag, fractionAt } from '../../../graphics/host/drag.ts';
import { formatSpokenClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { SLIDER_STEPS } from './scrubbing.ts';
import styles from './strip.module.css';
import { percent } from './strip-rows.ts';

/** How far each key moves a handle, as a fraction of the strip. */
const KEY_DELTAS: Readonly<Record<string, number>> = {
  ArrowRight: 0.01,
  ArrowUp: 0.01,
  ArrowLeft: -0.01,
  ArrowDown: -0.01,
  PageUp: 0.05,
  PageDown: -0.05,
  Home: -1,
  End: 1,
};

interface LoopHost {
  readonly player: RunPlayer;
  readonly slider: HTMLElement;
  readonly overlay: HTMLElement;
  axis(): Axis;
  setDragging(isDragging: boolean): void;
}

/** Creates the bracket at one end of the loop, and returns its update. Delete clears the loop. */
export function bindLoopHandle(end: keyof LoopRange, host: LoopHost): () => void {
  const { player, slider, overlay, axis, setDragging } = host;
  const input = createElement('input', undefined);
  const handle = createElement('span', styles['loop'], input);
  const ariaLabel = end === 'fromUs' ? 'Loop start' : 'Loop end';
  Object.assign(input, { type: 'range', step: '1', max: SLIDER_STEPS, ariaLabel });
  input.dataset['keys'] = 'widget';
  handle.dataset['end'] = end;
  const fraction = (): number => axis()(player.loop()?.[end] ?? 0);
  const moveTo = (to: number): void => {
    const [loop, us] = [player.loop(), axis().invert(to)];
    if (!loop) return;
    // Each handle stops at the other one, so that they never swap during a drag.
    if (end === 'fromUs') player.setLoop({ ...loop, fromUs: Math.min(us, loop.toUs) });
    else player.setLoop({ ...loop, toUs: Math.max(us, loop.fromUs) });
  };
  input.addEventListener('keydown', (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const delta = KEY_DELTAS[event.key];
    if (delta !== undefined) moveTo(fraction() + delta);
    else if (event.key === 'Delete' || event.key === 'Backspace') {
      slider.focus();
      player.setLoop(null);
    } else return;
    event.preventDefault();
  });
  bindDrag(input, {
    start: () => setDragging(true),
    move: (event) => moveTo(fractionAt(slider, event)),
    end: () => setDragging(false),
    input: () => moveTo(input.valueAsNumber / SLIDER_STEPS),
  });
  overlay.append(handle);
  return () => {
    const loop = player.loop();
    handle.toggleAttribute('hidden', !loop);
    if (!loop) return;
    handle.style.left = percent(fraction());
    input.value = String(Math.round(SLIDER_STEPS * fraction()));
    input.ariaValueText = formatSpokenClockTime(loop[end]);
  };
}
