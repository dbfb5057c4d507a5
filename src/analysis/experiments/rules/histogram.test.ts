import { describe, expect, it } from 'vitest';
import {
  addToHistogram,
  type Histogram,
  histogramQuantiles,
  histogramValueCount,
  mergeHistogram,
} from './histogram.ts';

const histogramOf = (values: readonly number[]): Histogram => {
  const counts: Histogram = new Map();
  for (const value of values) addToHistogram(counts, value);
  return counts;
};

describe('a histogram', () => {
  it('represents small values exactly', () => {
    for (let value = 0; value < 64; value++)
      expect(histogramQuantiles(histogramOf([value]), [0.5])).toEqual([value]);
  });

  it('represents any value with a relative error of at most 1/60', () => {
    for (let value = 64; value < 2 ** 31; value = Math.ceil(value * 1.37)) {
      const [found = 0] = histogramQuantiles(histogramOf([value]), [0.5]) ?? [];
      expect(Math.abs(found - value) / value).toBeLessThanOrEqual(1 / 60);
    }
  });

  it('computes quantiles', () => {
    const counts = histogramOf(Array.from({ length: 1_000 }, (_, i) => 1_000 + i));
    const [low = 0, median = 0, high = 0] = histogramQuantiles(counts, [0.05, 0.5, 0.95]) ?? [];
    expect(Math.abs(low - 1_050)).toBeLessThan(20);
    expect(Math.abs(median - 1_500)).toBeLessThan(30);
    expect(Math.abs(high - 1_950)).toBeLessThan(40);
  });

  it('gives the same counts when merged from two parts', () => {
    const values = Array.from({ length: 500 }, (_, i) => (i * 7_919) % 10_007);
    const merged = histogramOf(values.slice(0, 200));
    mergeHistogram(merged, histogramOf(values.slice(200)));
    expect(merged).toEqual(histogramOf(values));
    expect(histogramValueCount(merged)).toBe(500);
  });

  it('returns null quantiles when empty', () => {
    expect(histogramQuantiles(new Map(), [0.5])).toBeNull();
  });
});
