import { type HTMLAttributes, type RefObject, useRef } from 'react';
import type { Micros } from '../../../../../sim/engine/time.ts';
import { holdsSpokenValue } from '../../../../frame/playback-controls.ts';
import { usePage } from '../../../../kit/hooks/page.ts';

/** The moment that a picture's cursor reads, or the playhead's if there is no cursor. */
interface TimeReading {
  readonly timeUs: Micros;
  readonly untilUs: Micros;
  readonly text: string;
  readonly hasCursor: boolean;
}

/**
 * Returns the ARIA attributes that make a picture a slider, to which a screen reader passes the
 * arrow keys. A slider's children are not read, so its description must stand beside it.
 */
export function useSliderRole(
  frame: RefObject<HTMLElement | null>,
  label: string,
  reading: TimeReading,
): HTMLAttributes<HTMLElement> {
  const { player } = usePage();
  const spoken = useRef(reading);
  // A screen reader speaks each change of the focused slider, so playback must not change its value.
  if (reading.hasCursor || !frame.current || !holdsSpokenValue(frame.current, player))
    spoken.current = reading;
  const { timeUs, untilUs, text } = spoken.current;
  return {
    role: 'slider',
    'aria-label': label,
    'aria-valuemin': 0,
    'aria-valuemax': Math.max(timeUs, untilUs) / 1_000,
    'aria-valuenow': timeUs / 1_000,
    'aria-valuetext': text,
  };
}
