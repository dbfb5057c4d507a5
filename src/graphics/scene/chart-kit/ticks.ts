import { max, range, tickStep } from 'd3-array';

export type Tick = readonly [value: number, label: string];

/** The extent of an axis, and the values that get a tick. */
export interface Axis {
  readonly domain: readonly [from: number, to: number];
  readonly ticks: readonly number[];
}

/**
 * Returns an axis from zero to a round number that is at least `minTop` and at least the largest
 * value, in at most `maxTicks` intervals.
 */
export function axisFromZero(values: Iterable<number>, minTop: number, maxTicks: number): Axis {
  const highest = Math.max(minTop, max(values) ?? 0);
  // D3 treats a count as a hint and may exceed it, so ask for fewer ticks until they fit.
  const steps = range(maxTicks, 0, -0.5).map((hint) => tickStep(0, highest, hint));
  const step = steps.find((each) => highest / each <= maxTicks) ?? 1;
  const count = Math.ceil(highest / step - 1e-9);
  return { domain: [0, count * step], ticks: range(count + 1).map((i) => i * step) };
}
