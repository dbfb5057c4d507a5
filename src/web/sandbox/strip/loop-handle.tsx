import { type KeyboardEvent, useLayoutEffect, useRef } from 'react';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import { percent } from '../../../app/sandbox/strip/lanes.ts';
import { sharedAxisOf } from '../../../app/sandbox/strip/shared-axis.ts';
import { bindDrag, fractionAt } from '../../../graphics/host/drag.ts';
import { formatSpokenClockTime } from '../../../text/time.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useFollowed } from '../../kit/hooks/use-followed.ts';
import { useListeners } from '../../kit/hooks/use-listeners.ts';
import { SLIDER_STEPS } from './scrubbing.ts';
import type { StripPartProps } from './step-button.tsx';
import styles from './strip.module.css';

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

/** The bracket at one end of the loop. Delete clears the loop. */
export function LoopHandle({
  end,
  strip,
  slider,
}: StripPartProps & { readonly end: keyof LoopRange }) {
  const sandbox = useSandbox();
  const { player } = sandbox.playing;
  const shared = sharedAxisOf(sandbox);
  const { us, fraction } = useFollowed([player, shared], () => {
    const at = player.loop()?.[end];
    return { us: at, fraction: at === undefined ? 0 : strip.axis(at) };
  });
  const input = useRef<HTMLInputElement>(null);
  const moveTo = (to: number): void => {
    const [loop, toUs] = [player.loop(), strip.axis.invert(to)];
    if (!loop) return;
    // Each handle stops at the other one, so that they never swap during a drag.
    if (end === 'fromUs') player.setLoop({ ...loop, fromUs: Math.min(toUs, loop.toUs) });
    else player.setLoop({ ...loop, toUs: Math.max(toUs, loop.fromUs) });
  };
  useListeners(input, (element, signal) =>
    bindDrag(element, {
      signal,
      start: () => shared.setState({ isDragging: true }),
      move: (event) => slider.current && moveTo(fractionAt(slider.current, event)),
      end: () => shared.setState({ isDragging: false }),
      input: () => moveTo(element.valueAsNumber / SLIDER_STEPS),
    }),
  );
  useLayoutEffect(() => {
    if (input.current) input.current.value = String(Math.round(SLIDER_STEPS * fraction));
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const delta = KEY_DELTAS[event.key];
    if (delta !== undefined) moveTo(fraction + delta);
    else if (event.key === 'Delete' || event.key === 'Backspace') {
      slider.current?.focus();
      player.setLoop(null);
    } else return;
    event.preventDefault();
  };
  return (
    <span
      className={styles['loop']}
      data-end={end}
      hidden={us === undefined}
      style={{ left: percent(fraction) }}
    >
      <input
        ref={input}
        type="range"
        step={1}
        max={SLIDER_STEPS}
        aria-label={end === 'fromUs' ? 'Loop start' : 'Loop end'}
        aria-valuetext={formatSpokenClockTime(us ?? 0)}
        data-keys="widget"
        onKeyDown={onKeyDown}
      />
    </span>
  );
}
