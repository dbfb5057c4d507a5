import { max, range } from 'd3-array';
import { formatKilobytes } from '../drawing/quantity-text.ts';

export const usToMs = (us: number): number => us / 1_000;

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

interface Axis {
  readonly domain: readonly [number, number];
  readonly ticks: readonly number[];
}

/**
 * Returns the smallest round step (1, 2 or 5 times a power of ten) that divides `length` into at
 * most `maxTicks` intervals.
 */
export function niceTickStep(length: number, maxTicks: number): number {
  const unit = 10 ** Math.floor(Math.log10(Math.max(length, 1e-6) / maxTicks));
  return unit * ([1, 2, 5].find((each) => length / (each * unit) <= maxTicks) ?? 10);
}

/**
 * Returns an axis from zero to a round number that is at least `minTop` and at least the largest
 * value.
 */
export function axisFromZero(values: Iterable<number>, minTop: number, maxTicks: number): Axis {
  const highest = Math.max(minTop, max(values) ?? 0);
  const step = niceTickStep(highest, maxTicks);
  const count = Math.ceil(highest / step - 1e-9);
  return { domain: [0, count * step], ticks: range(count + 1).map((i) => i * step) };
}

/** Formats time ticks in a common unit, which only the last label shows: `20`, `40`, `60 ms`. */
export function formatTimeTicks(times: readonly number[]): readonly string[] {
  const last = times.at(-1) ?? 0;
  const [unitUs, unit] = last >= 1_000_000 ? [1_000_000, 's'] : [1_000, 'ms'];
  const step = ((times[1] ?? last) - (times[0] ?? 0) || unitUs) / unitUs;
  const digits = Math.max(0, Math.ceil(-Math.log10(step) - 1e-9));
  return times.map((us) => `${(us / unitUs).toFixed(digits)}${us === last ? ` ${unit}` : ''}`);
}
