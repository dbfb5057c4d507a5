import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DownsampledTimestamps } from '../../../analysis/history/timeline/downsampled-times.ts';
import { keyEventScale, linearScale, timelineEndUs } from './timeline-scale.ts';

function keyEventsAt(times: readonly number[], max?: number): DownsampledTimestamps {
  const keyEvents = new DownsampledTimestamps(max);
  for (const timeUs of times) keyEvents.add(timeUs);
  return keyEvents;
}

describe('a linear scale', () => {
  it('ends at a round number with some headroom', () => {
    expect([0, 19_000, 20_000, 47_000, 48_000, 1_900_000].map(timelineEndUs)).toEqual([
      20_000, 20_000, 50_000, 50_000, 100_000, 2_000_000,
    ]);
  });

  it('maps time to position proportionally', () => {
    const scale = linearScale(20_000);
    expect([scale.toFraction(5_000), scale.toUs(0.5)]).toEqual([0.25, 10_000]);
  });
});

describe('a key event scale', () => {
  it('spaces key events evenly, regardless of the time between them', () => {
    const scale = keyEventScale(keyEventsAt([100, 200, 1_000_000]), 2_000_000);
    const fractions = [0, 100, 200, 1_000_000, 2_000_000].map(scale.toFraction);
    expect(fractions).toEqual([0, 0.05, 0.1, 0.15, 0.2]);
    expect(scale.toUs(0.125)).toBe(500_100);
  });

  it('uses the remaining width for abandoned branches', () => {
    const scale = keyEventScale(keyEventsAt([100]), 200, 1_200);
    expect([200, 700, 1_200].map(scale.toFraction)).toEqual([0.1, 0.55, 1]);
    expect([0.1, 0.55, 1].map(scale.toUs)).toEqual([200, 700, 1_200]);
    expect(keyEventScale(keyEventsAt([100]), 200).toUs(0.55)).toBe(200);
  });

  it('gives each of several simultaneous key events its own slot', () => {
    const scale = keyEventScale(keyEventsAt([100, 100, 100]), 300);
    expect([scale.toFraction(99), scale.toFraction(100)]).toEqual([0.0495, 0.15]);
    expect([0.05, 0.1, 0.15].map(scale.toUs)).toEqual([100, 100, 100]);
  });

  it('converts from time to position and back, even after downsampling', () => {
    const times = fc.array(fc.integer({ min: 1, max: 1_000_000 }), {
      minLength: 1,
      maxLength: 200,
    });
    fc.assert(
      fc.property(times, fc.double({ min: 0, max: 1, noNaN: true }), (unsorted, part) => {
        const sorted = unsorted.toSorted((a, b) => a - b);
        const edgeUs = sorted.at(-1)! + 10;
        const scale = keyEventScale(keyEventsAt(sorted, 32), edgeUs);
        const us = Math.round(part * edgeUs);
        const fraction = scale.toFraction(us);
        expect(fraction).toBeGreaterThanOrEqual(0);
        expect(fraction).toBeLessThanOrEqual(1);
        expect(scale.toUs(fraction)).toBeCloseTo(us, 3);
        expect(scale.toFraction(us + 1)).toBeGreaterThanOrEqual(fraction);
      }),
    );
  });
});
