import { sort } from 'd3-array';
import { runSchedule } from '../../../verify/fuzz/run-schedule.ts';
import { shrinkFailure } from '../../../verify/fuzz/shrink.ts';
import type { Experiment } from '../experiment.ts';
import { buildCounterexample, type Counterexample } from './counterexample.ts';
import { type BrokenRuleSetup, scheduleWithBrokenRule } from './find-violations.ts';

export interface ShrinkFailuresSetup extends BrokenRuleSetup {
  /** The failing seeds that the search found. */
  readonly seeds: readonly number[];
}

/**
 * Shrinks each failure independently and returns the shortest counterexample. Each job is one
 * failing seed.
 */
export const SHRINK_FAILURES_EXPERIMENT: Experiment<
  ShrinkFailuresSetup,
  readonly Counterexample[],
  Counterexample | null
> = {
  id: 'shorten-broken',
  jobCount: ({ seeds }) => seeds.length,
  runBatch: ({ rule, seeds, engine }, from, to) =>
    seeds.slice(from - 1, to).flatMap((seed) => {
      const schedule = scheduleWithBrokenRule(rule, seed, engine);
      const [violation] = runSchedule(schedule).violations;
      return violation ? [buildCounterexample(shrinkFailure({ schedule, violation }))] : [];
    }),
  initialResult: () => null,
  // The shortest has the fewest acts, and then the fewest events. Among equals, the first one stays.
  merge: (best, batch) =>
    sort(
      best ? [best, ...batch] : batch,
      ({ broken }) => broken.interventions.length,
      ({ violation }) => violation.count,
    )[0] ?? null,
};
