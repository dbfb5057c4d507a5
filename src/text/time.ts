/** Formats simulated times and durations, which are in microseconds. */
import { formatThreeDigits } from './format.ts';

const inUnit = (value: number, digits?: number): string =>
  digits === undefined ? `${value}` : value.toFixed(digits);

/** Keeps one unit, for times that the reader compares. Without `digits`, the value is exact. */
export const formatSeconds = (us: number, digits?: number): string =>
  `${inUnit(us / 1e6, digits)} s`;

/** Like `formatSeconds`, in milliseconds. */
export const formatMillis = (us: number, digits?: number): string =>
  `${inUnit(us / 1e3, digits)} ms`;

const twoDigits = (value: number): string => value.toFixed(value < 9.95 ? 1 : 0);

/** Formats a commit's time or an outage: `0.8 ms`, `131 ms`, `7.0 s`, `2 min 5 s`. A unit never wraps. */
export function formatSpan(us: number): string {
  if (us < 50) return `${Math.round(us)}\u00a0µs`;
  if (us < 999_500) return `${twoDigits(us / 1e3)}\u00a0ms`;
  if (us < 119_500_000) return `${twoDigits(us / 1e6)}\u00a0s`;
  const seconds = Math.round(us / 1e6);
  const rest = seconds % 60;
  return `${Math.floor(seconds / 60)}\u00a0min${rest === 0 ? '' : ` ${rest}\u00a0s`}`;
}

/** Formats a setting or a label without trailing zeros: `240 µs`, `3.4 ms`, `2 s`. */
export function formatShortDuration(us: number): string {
  if (us < 1e3) return `${Math.round(us)} µs`;
  return us < 1e6 ? `${Number(twoDigits(us / 1e3))} ms` : `${Number(twoDigits(us / 1e6))} s`;
}

/** Formats an event's duration: `120 µs`, `3.4 ms`, `1.28 s`. */
export function formatDuration(us: number): string {
  if (us < 1e3) return `${us} µs`;
  // A value that would round to 1000.0 ms is shown in seconds.
  return us < 999_950 ? formatMillis(us, 1) : formatSeconds(us, 2);
}

/** Formats a statistic with three significant digits: `0.93 ms`, `12.4 ms`, `1.28 s`. */
export const formatLatency = (us: number): string =>
  us < 999_500 ? `${formatThreeDigits(us / 1e3)} ms` : `${formatThreeDigits(us / 1e6)} s`;

/** Formats a moment with fixed precision: `12.850 ms`, `1.284 s`, or `01:31.2` from one minute on. */
export function formatClockTime(timeUs: number): string {
  const us = Math.floor(timeUs);
  if (us < 1e6) return formatMillis(us, 3);
  // Truncate rather than round, so that the clock never shows a future time.
  if (us < 60e6) return formatSeconds(us - (us % 1e3), 3);
  const tenths = Math.floor(us / 1e5);
  const minutes = String(Math.floor(tenths / 600)).padStart(2, '0');
  return `${minutes}:${((tenths % 600) / 10).toFixed(1).padStart(4, '0')}`;
}

/** Like `formatClockTime`, but spells out the unit for screen readers. */
export const formatSpokenClockTime = (timeUs: number): string =>
  formatClockTime(timeUs).replace(/ms$/, 'milliseconds').replace(/ s$/, ' seconds');
