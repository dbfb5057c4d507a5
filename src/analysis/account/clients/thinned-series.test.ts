import { median, range, sum } from 'd3-array';
import { expect, it } from 'vitest';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { MAX_BUCKETS, ThinnedSeries } from './thinned-series.ts';

const bucketsOf = (series: ThinnedSeries) =>
  series.splitAt(endOfInstant(Number.MAX_SAFE_INTEGER))[0];

function fill(series: ThinnedSeries, values: readonly number[], fromUs = 0): ThinnedSeries {
  for (const [k, value] of values.entries()) series.add({ timeUs: fromUs + k, n: 1, value });
  return series;
}

const rng = new SeededRng(1);
const VALUES = range(100_000).map((k) => (k === 31_337 ? 7_000_000 : rng.between(1_000, 3_000)));

it('stays bounded, and keeps each bucket’s count, minimum and maximum', () => {
  const buckets = bucketsOf(fill(new ThinnedSeries(), VALUES));
  expect(buckets.length).toBeLessThan(MAX_BUCKETS + 20);
  expect(buckets.length).toBeGreaterThan(MAX_BUCKETS / 2);
  expect(sum(buckets, ({ count }) => count)).toBe(VALUES.length);
  const found = buckets.map(({ count, min, max }) => [count, min.value, max.value]);
  const expected = buckets.map(({ fromUs, last }) => {
    const own = VALUES.slice(fromUs, last.timeUs + 1);
    return [own.length, Math.min(...own), Math.max(...own)];
  });
  expect(found).toEqual(expected);
});

it('keeps values whose median is within 2% of the true one', () => {
  const kept = bucketsOf(fill(new ThinnedSeries(), VALUES)).flatMap(({ values }) => values);
  expect(Math.abs(median(kept)! / median(VALUES)! - 1)).toBeLessThan(0.02);
});

it('thins a long section, and leaves a short one and each one’s start whole', () => {
  const series = fill(new ThinnedSeries(), VALUES.slice(0, 100));
  series.startSection();
  const counts = bucketsOf(fill(series, VALUES, 100)).map(({ count }) => count);
  expect(counts.slice(0, 116)).toEqual(Array(116).fill(1));
  expect(counts[116]).toBeGreaterThan(1);
});

it('has a copy that neither changes with it nor ends differently', () => {
  const original = fill(new ThinnedSeries(), VALUES.slice(0, 5_001));
  const [copy, before] = [original.copy(), bucketsOf(original)];
  fill(original, VALUES.slice(5_001, 9_000), 5_001);
  expect(bucketsOf(copy)).toEqual(before);
  expect(bucketsOf(fill(copy, VALUES.slice(5_001, 9_000), 5_001))).toEqual(bucketsOf(original));
});
