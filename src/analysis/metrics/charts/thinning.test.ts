import { expect, it } from 'vitest';
import { thin, thinParts } from './thinning.ts';

const SPIKES: Readonly<Record<number, number>> = { 501: 9, 502: -9 };
const MANY = Array.from({ length: 1_000 }, (_, i) => [i, SPIKES[i] ?? i % 3] as const);

it('keeps the ends, and the minimum and maximum of each bucket, in their order', () => {
  const kept = thin(MANY, ([, value]) => value).map(([index]) => index);
  expect(kept.length).toBeLessThanOrEqual(302);
  expect(kept).toEqual(expect.arrayContaining([0, 501, 502, 999]));
  expect(kept).toEqual(kept.toSorted((a, b) => a - b));
});

it('shares the limit among the parts of a series, and drops none of them', () => {
  const parts = thinParts([MANY, MANY.slice(0, 1), MANY], ([, value]) => value);
  expect(parts.flat().length).toBeLessThan(310);
  expect(parts[1]).toHaveLength(1);
});
