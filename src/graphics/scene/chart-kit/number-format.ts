import { formatKilobytes } from '../drawing/quantity-text.ts';

/** Formats a number with about three significant digits. */
export function formatThreeDigits(value: number): string {
  const size = Math.abs(value);
  return value.toFixed(size < 9.995 ? 2 : size < 99.95 ? 1 : 0);
}

/** Formats a duration, such as `0.93 ms`, `12.4 ms` or `1.28 s`. */
export const formatLatency = (us: number): string =>
  us < 999_500 ? `${formatThreeDigits(us / 1_000)} ms` : `${formatThreeDigits(us / 1_000_000)} s`;

/** Formats a size, such as `840 B` or `2.3 KB`. */
export const formatByteSize = (bytes: number): string =>
  bytes < 1_024 ? `${Math.round(bytes)} B` : formatKilobytes(bytes);
