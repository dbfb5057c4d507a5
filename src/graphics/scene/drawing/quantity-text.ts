import { formatNumber } from '../../../text/format.ts';
import type { Lsn, Micros } from './view-types.ts';

const formatRounded = (value: number): string => String(Number(value.toFixed(value < 10 ? 1 : 0)));

/** Formats a duration in the most readable unit: `240 µs`, `3.4 ms`, `12 s`. */
export function formatShortDuration(us: Micros): string {
  if (us < 1_000) return `${Math.round(us)} µs`;
  if (us < 1_000_000) return `${formatRounded(us / 1_000)} ms`;
  return `${formatRounded(us / 1_000_000)} s`;
}

/** Formats an LSN range and its record count: `1042`, or `1040–1042 ×3`. */
export function formatLsnRangeWithCount(
  first: Lsn | null,
  last: Lsn | null,
  count: number,
): string {
  if (first === null || last === null) return count > 1 ? `×${count}` : '';
  if (first === last) return String(last);
  return count > 1 ? `${first}–${last} ×${count}` : `${first}–${last}`;
}

/** Formats traffic in the unit of a 16 KB page, which is 1,024 bytes. */
export const formatKilobytes = (bytes: number): string =>
  `${formatNumber(bytes / 1_024, { maximumFractionDigits: 1 })}\u00a0KB`;
