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
  merge: (best, batch) =>
    batch.reduce(
      (shortest, next) => (shortest === null || isShorter(next, shortest) ? next : shortest),
      best,
    ),
};

/** True if `a` has fewer acts than `b`, or the same number of acts and fewer events. */
function isShorter(a: Counterexample, b: Counterexample): boolean {
  const extraActs = a.broken.interventions.length - b.broken.interventions.length;
  return extraActs < 0 || (extraActs === 0 && a.violation.count < b.violation.count);
}
