import { expect, it } from 'vitest';
import { parseExperimentQuery } from '../experiment-query.ts';
import { crossCheckCurves, summarizeSeeds } from './curves-report.ts';
import { runSweep } from './sweep.testkit.ts';
import { defineSweep } from './sweep.ts';

const sweep = defineSweep({
  id: 'sums',
  choices: { seeds: ['3', '1'] },
  points: () => [8, 80],
  measure: (_, x, seed) => x + seed,
  report: (_, measured) => {
    const points = measured.map(({ x, runs }) => ({
      x,
      ...summarizeSeeds(runs),
      calculated: x,
      published: null,
      why: '',
    }));
    const curves = [{ name: 'sum', points }];
    const check = crossCheckCurves(curves, 'Without seeds.', 20);
    return {
      answer: '',
      kind: 'simulated',
      basis: '',
      xUnit: '',
      yUnit: '',
      xLabel: '',
      yLabel: '',
      scale: 'linear',
      curves,
      check,
    };
  },
});
const defaults = sweep.parseSettings(new Map());

it('reports once every point has one seed, and merges batches of any size', () => {
  expect(sweep.report(defaults, sweep.runBatch(defaults, 1, 1))).toBeNull();
  expect(sweep.report(defaults, sweep.runBatch(defaults, 1, 2))).toEqual(
    runSweep(sweep, 'seeds=1'),
  );
  const runs = sweep.merge(sweep.runBatch(defaults, 1, 3), sweep.runBatch(defaults, 4, 6));
  expect(sweep.report(defaults, runs)?.curves[0]?.points).toMatchObject([
    { simulated: 10, least: 9, most: 11 },
    { simulated: 82, least: 81, most: 83 },
  ]);
});

it('bases the cross-check verdict on the worst point', () => {
  expect(runSweep(sweep, 'seeds=1').check.verdict).toBe('agrees');
  expect(runSweep(sweep, '').check).toEqual({
    verdict: 'differs',
    says: expect.stringContaining('up to 25%'),
  });
});

it('ignores unknown settings and invalid values', () => {
  const { settings } = parseExperimentQuery('sums?seeds=7&constructor=1');
  expect(sweep.parseSettings(settings)).toEqual(defaults);
});
