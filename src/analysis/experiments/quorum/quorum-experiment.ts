import type { Experiment } from '../experiment.ts';
import { QUORUM_RULES, type QuorumRuleId } from '../rules/quorum-rule.ts';
import { SAMPLE_COUNT } from '../samples.ts';
import { type MeanFailureTimes, toAnnualRates } from './failure-rates.ts';
import {
  emptyObservations,
  type GroupObservations,
  mergeObservations,
  simulateGroupFailures,
} from './simulation.ts';

/** What was seen of one group under each rule. */
type QuorumSample = Readonly<Record<QuorumRuleId, GroupObservations>>;

/** Each is a small experiment of its own, so that it can be said how sure figures are. */
export type QuorumSamples = readonly QuorumSample[];

const JOB_COUNT = 200;
/** From all being well until all is well again, in each part and under each rule. */
const CYCLES_PER_JOB = 500;

const createSample = (observe: (rule: QuorumRuleId) => GroupObservations): QuorumSample =>
  Object.fromEntries(QUORUM_RULES.map(({ id }) => [id, observe(id)])) as Record<
    QuorumRuleId,
    GroupObservations
  >;

/** Groups whose nodes and zones fail, to see how often a quorum is lost. */
export const QUORUM_EXPERIMENT: Experiment<
  MeanFailureTimes,
  readonly (readonly [job: number, QuorumSample])[],
  QuorumSamples
> = {
  id: 'quorum',
  jobCount: () => JOB_COUNT,
  runBatch: (failures, from, to) => {
    const rates = toAnnualRates(failures);
    return Array.from({ length: to - from + 1 }, (_, i) => [
      from + i,
      createSample((rule) => simulateGroupFailures(rule, rates, from + i, CYCLES_PER_JOB)),
    ]);
  },
  initialResult: () => Array.from({ length: SAMPLE_COUNT }, () => createSample(emptyObservations)),
  // One part after the other: sums of fractions depend on their order.
  merge: (samples, batch) =>
    batch.reduce(
      (merged, [job, observed]) =>
        merged.with(
          job % SAMPLE_COUNT,
          createSample((rule) =>
            mergeObservations(
              merged[job % SAMPLE_COUNT]?.[rule] ?? emptyObservations(rule),
              observed[rule],
            ),
          ),
        ),
      samples,
    ),
};
