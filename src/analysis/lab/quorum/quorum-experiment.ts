/**
 * Estimates how often a fleet of protection groups loses writes, reads or data under each quorum
 * rule, given random node and zone failures (SIGMOD'17 §2). `group-model.ts` defines what counts as
 * a loss. The rates for one group are computed in two ways: exactly, from a Markov chain
 * (`markov-chain.ts`, `exact.ts`), and by a Monte Carlo simulation (`simulation.ts`), which this
 * experiment runs on worker threads. `fleet-risk.ts` scales one group to a fleet, and
 * `quorum-check.ts` compares the two results.
 */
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

/** The simulated observations of one group under each quorum rule. */
type QuorumSample = Readonly<Record<QuorumRuleId, GroupObservations>>;

/**
 * Independent samples, which are kept separate so that confidence intervals can be computed from
 * their variance.
 */
export type QuorumSamples = readonly QuorumSample[];

const JOB_COUNT = 200;
/**
 * The number of cycles that each job simulates per rule. A cycle starts in the healthy state and
 * ends on returning to it.
 */
const CYCLES_PER_JOB = 500;

const createSample = (observe: (rule: QuorumRuleId) => GroupObservations): QuorumSample =>
  Object.fromEntries(QUORUM_RULES.map(({ id }) => [id, observe(id)])) as Record<
    QuorumRuleId,
    GroupObservations
  >;

/**
 * Simulates node and zone failures in a protection group to estimate how often each rule loses its
 * quorum.
 */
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
  // Add one job at a time, because floating-point sums depend on the order of addition.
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
