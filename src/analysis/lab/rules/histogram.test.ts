import { describe, expect, it } from 'vitest';
import {
  addToHistogram,
  type Histogram,
  histogramEntries,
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
      expect(histogramEntries(histogramOf([value]))).toEqual([[value, 1]]);
  });

  it('represents any value with a relative error of at most 1/60', () => {
    for (let value = 64; value < 2 ** 31; value = Math.ceil(value * 1.37)) {
      const [found] = histogramEntries(histogramOf([value]))[0]!;
      expect(Math.abs(found - value) / value).toBeLessThanOrEqual(1 / 60);
    }
  });

  it('gives the same counts when merged from two parts', () => {
    const values = Array.from({ length: 500 }, (_, i) => (i * 7_919) % 10_007);
    const merged = histogramOf(values.slice(0, 200));
    mergeHistogram(merged, histogramOf(values.slice(200)));
    expect(merged).toEqual(histogramOf(values));
    expect(histogramValueCount(merged)).toBe(500);
  });
});
