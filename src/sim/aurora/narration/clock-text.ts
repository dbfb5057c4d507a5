import type { Micros } from '../../engine/time.ts';

const MINUTE_US: Micros = 60_000_000;
const SECOND_US: Micros = 1_000_000;

/**
 * Formats a simulated time with fixed precision: `12.850 ms`, `1.284 s`, or `01:31.2` from one
 * minute on.
 */
export const formatClockTime = (timeUs: number): string => formatWithUnits(timeUs, 'ms', 's');

function formatWithUnits(timeUs: number, milliseconds: string, seconds: string): string {
  const us = Math.floor(timeUs);
  if (us < SECOND_US) return `${(us / 1_000).toFixed(3)} ${milliseconds}`;
  // Truncate rather than round, so that the clock never shows a future time.
  if (us < MINUTE_US) return `${(Math.floor(us / 1_000) / 1_000).toFixed(3)} ${seconds}`;
  const tenths = Math.floor(us / 100_000);
  const minutes = String(Math.floor(tenths / 600)).padStart(2, '0');
  const rest = ((tenths % 600) / 10).toFixed(1).padStart(4, '0');
  return `${minutes}:${rest}`;
}

/** Like `formatClockTime`, but spells out the units for screen readers. */
export function formatSpokenClockTime(timeUs: number): string {
  return formatWithUnits(timeUs, 'milliseconds', 'seconds');
}
