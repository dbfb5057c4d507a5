import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { estimateWriteAvailability } from './availability-model.ts';
import { delayCdf, expectedMaxDelayUs, HOP_DELAYS } from './latency-model.ts';

it('the cross-check calculations import only each other', () => {
  const files = readdirSync(import.meta.dirname).filter((name) => !name.includes('.test.'));
  expect(files).toContain('availability-model.ts');
  for (const name of files)
    expect(readFileSync(`${import.meta.dirname}/${name}`, 'utf8')).not.toMatch(/from '(?!\.\/)/);
});

it('a hop delay has the expected median, p99 and mean', () => {
  const cdf = delayCdf(HOP_DELAYS.pageRead);
  expect(cdf(150)).toBeCloseTo(0.5, 3);
  expect(cdf(1_000)).toBeCloseTo(0.99, 3);
  expect(expectedMaxDelayUs(1, cdf) / HOP_DELAYS.pageRead.meanUs).toBeCloseTo(1, 2);
});

it('four volumes that are each 90% available have a combined availability of 0.9^4', () => {
  const failureRates = { nodeMtbfMs: 4_500, zoneMtbfMs: 0, losesDisk: false };
  const fleet = {
    rule: 'mysql',
    groups: 1,
    hostsPerZone: 2,
    hostIndexOf: (_: number, slot: number) => slot % 2,
    durationMs: 1e6,
    writesPerSecond: 1,
    ...failureRates,
  } as const;
  expect(estimateWriteAvailability(fleet, 20).mean).toBeCloseTo(0.9 ** 4, 2);
});
