import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import { createTimeSlices, mergeLatencyHistograms } from '../../metrics/latency-histograms.ts';
import { summarizeLatencies } from '../../metrics/latency-summary.ts';
import { MULTI_SEED_EXPERIMENT } from './seed-runs.ts';

const slices = createTimeSlices(0, millis(60));

const runWith = (...acts: readonly (readonly [ms: number, act: Act])[]): Run => ({
  ...DEFAULT_RUN,
  interventions: acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act })),
});

const runSeeds = (run: Run, from = 1, to = 10) =>
  MULTI_SEED_EXPERIMENT.runBatch({ run, slices }, from, to);
const latencySummary = (run: Run) => summarizeLatencies(runSeeds(run).spread, slices);

describe('the multi-seed experiment', () => {
  it('gives the same result in one batch or in several', () => {
    const singleBatch = runSeeds(DEFAULT_RUN, 1, 6);
    const { spread } = runSeeds(DEFAULT_RUN, 1, 2);
    mergeLatencyHistograms(spread, runSeeds(DEFAULT_RUN, 3, 6).spread);
    expect(spread).toEqual(singleBatch.spread);
    expect(singleBatch.broken).toBe(0);
  });

  it('reports ack latencies in arrival order, with the fourth ack completing the quorum', () => {
    const { acks, quorums, waits } = latencySummary(DEFAULT_RUN);
    const medians = acks.map(({ p50Us }) => p50Us);
    expect(medians).toHaveLength(6);
    expect(medians).toEqual(medians.toSorted((a, b) => a - b));
    expect(quorums.all?.p50Us).toBe(acks[3]?.p50Us);
    expect(waits.all!.p5Us).toBeLessThan(waits.all!.p50Us);
    expect(waits.all!.p50Us).toBeLessThan(waits.all!.p95Us);
  });

  it('replays the interventions: with three segments down, commits block on every seed', () => {
    const crashes = (['A1', 'B1', 'C1'] as const).map(
      (target) => [30, { op: 'crash', target }] as const,
    );
    const { waits } = latencySummary(runWith(...crashes));
    expect(runSeeds(runWith(...crashes)).waiting).toBeGreaterThan(10);
    expect(waits.bands.every(({ fromUs }) => fromUs < millis(40))).toBe(true);
  });

  it('counts the seeds on which an act was refused', () => {
    const twice = runWith([10, { op: 'crash', target: 'B2' }], [20, { op: 'crash', target: 'B2' }]);
    expect([...runSeeds(twice).refused]).toEqual([[millis(20), 10]]);
  });

  it('ignores interventions after the measured interval', () => {
    const later = runWith([61, { op: 'crash-zone', az: 'A' }]);
    expect(runSeeds(later)).toEqual(runSeeds(DEFAULT_RUN));
  });
});
