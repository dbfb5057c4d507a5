import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { formatSpokenClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { Axis } from './axis.ts';
import { fractionAt } from './scrubbing.ts';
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
  const handle = createElement('span', styles['loop']);
  const ariaLabel = end === 'fromUs' ? 'Loop start' : 'Loop end';
  Object.assign(handle, { role: 'slider', tabIndex: 0, ariaLabel, ariaValueMin: '0' });
  handle.dataset['end'] = end;
  const fraction = (): number => axis().scale(player.loop()?.[end] ?? 0);
  const moveTo = (to: number): void => {
    const [loop, us] = [player.loop(), axis().scale.invert(to)];
    if (!loop) return;
    // Each handle stops at the other one, so that they never swap during a drag.
    if (end === 'fromUs') player.setLoop({ ...loop, fromUs: Math.min(us, loop.toUs) });
    else player.setLoop({ ...loop, toUs: Math.max(us, loop.fromUs) });
  };
  handle.addEventListener('keydown', (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const delta = KEY_DELTAS[event.key];
    if (delta !== undefined) moveTo(fraction() + delta);
    else if (event.key === 'Delete' || event.key === 'Backspace') {
      slider.focus();
      player.setLoop(null);
    } else return;
    event.preventDefault();
  });
  handle.addEventListener('pointerdown', (event) => {
    if (event.button === 0) handle.setPointerCapture(event.pointerId);
  });
  handle.addEventListener('gotpointercapture', () => setDragging(true));
  handle.addEventListener('lostpointercapture', () => setDragging(false));
  handle.addEventListener('pointermove', (event) => {
    if (handle.hasPointerCapture(event.pointerId)) moveTo(fractionAt(slider, event));
  });
  overlay.append(handle);
  return () => {
    const loop = player.loop();
    handle.toggleAttribute('hidden', !loop);
    if (!loop) return;
    handle.style.left = percent(fraction());
    handle.ariaValueMax = String(Math.round(Math.max(player.edge().timeUs, loop.toUs)));
    handle.ariaValueNow = String(Math.round(loop[end]));
    handle.ariaValueText = formatSpokenClockTime(loop[end]);
  };
}
