import type { KeyboardEvent, PointerEvent, RefObject } from 'react';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import { formatSpokenClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import styles from './timeline.module.css';
import { useTimelineState } from './timeline-state.ts';

interface HandlesProps {
  readonly loop: LoopRange;
  readonly track: RefObject<HTMLElement | null>;
}

/**
 * Handles for the start and end of the loop range. They move by dragging or with the arrow keys;
 * Delete clears the loop.
 */
export function LoopHandles(props: HandlesProps) {
  return (
    <div className={styles['handles']} role="group" aria-label="Loop range">
      <Handle {...props} end="fromUs" label="Loop start" />
      <Handle {...props} end="toUs" label="Loop end" />
    </div>
  );
}

interface HandleProps extends HandlesProps {
  readonly end: keyof LoopRange;
  readonly label: string;
}

const KEY_STEP_FRACTION = 0.01;
const KEY_DELTAS: Readonly<Record<string, number>> = {
  ArrowRight: KEY_STEP_FRACTION,
  ArrowUp: KEY_STEP_FRACTION,
  ArrowLeft: -KEY_STEP_FRACTION,
  ArrowDown: -KEY_STEP_FRACTION,
  PageUp: 5 * KEY_STEP_FRACTION,
  PageDown: -5 * KEY_STEP_FRACTION,
  Home: -1,
  End: 1,
};

function Handle({ loop, track, end, label }: HandleProps) {
  const { player } = usePage();
  const { scale, edgeUs } = useTimelineState();
  const us = loop[end];
  const fraction = Math.min(1, scale.toFraction(us));
  const moveTo = (to: number): void => {
    const toUs = scale.toUs(Math.min(1, Math.max(0, to)));
    // Clamp each handle at the other one, so that the start and end never swap during a drag.
    if (end === 'fromUs') player.setLoop({ ...loop, fromUs: Math.min(toUs, loop.toUs) });
    else player.setLoop({ ...loop, toUs: Math.max(toUs, loop.fromUs) });
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event)) return;
    const delta = KEY_DELTAS[event.key];
    if (delta !== undefined) moveTo(fraction + delta);
    else if (event.key === 'Delete' || event.key === 'Backspace') {
      player.setLoop(null);
      document.querySelector<HTMLElement>('[data-keys=timeline]')?.focus();
    } else return;
    event.preventDefault();
  };
  const onPointerDown = (event: PointerEvent): void => {
    if (event.button === 0) event.currentTarget.setPointerCapture(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const box = track.current?.getBoundingClientRect();
    if (box) moveTo((event.clientX - box.left) / box.width);
  };
  return (
    <span
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={Math.round(Math.max(edgeUs, loop.toUs))}
      aria-valuenow={Math.round(us)}
      aria-valuetext={formatSpokenClockTime(us)}
      className={styles['handle']}
      data-end={end}
      style={{ insetInlineStart: `${100 * fraction}%` }}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
    />
  );
}
