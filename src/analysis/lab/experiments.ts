import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { FIND_VIOLATIONS_EXPERIMENT } from './broken-rule/find-violations.ts';
import { SHRINK_FAILURES_EXPERIMENT } from './broken-rule/shrink-failures.ts';
import type { BatchRequest, Experiment, StalledBatch } from './experiment.ts';
import { QUORUM_EXPERIMENT } from './quorum/quorum-experiment.ts';
import { RECOVERY_EXPERIMENT } from './recovery/recovery-experiment.ts';
import { AVAILABILITY_ESTIMATE_EXPERIMENT } from './rules/rules-check.ts';
import { QUORUM_RULES_EXPERIMENT } from './rules/rules-experiment.ts';
import { THROUGHPUT_EXPERIMENT } from './throughput/throughput-experiment.ts';

/** Every experiment that a worker thread can run. */
const EXPERIMENTS: readonly Pick<Experiment<never, unknown, unknown>, 'id' | 'runBatch'>[] = [
  QUORUM_RULES_EXPERIMENT,
  AVAILABILITY_ESTIMATE_EXPERIMENT,
  FIND_VIOLATIONS_EXPERIMENT,
  SHRINK_FAILURES_EXPERIMENT,
  QUORUM_EXPERIMENT,
  RECOVERY_EXPERIMENT,
  THROUGHPUT_EXPERIMENT,
];

/**
 * Runs one batch inside a worker thread. Returns a `StalledBatch` if a run stops making progress.
 */
export function runExperimentBatch({ experiment: id, setup, from, to }: BatchRequest): unknown {
  const experiment = EXPERIMENTS.find((each) => each.id === id);
  if (experiment === undefined) throw new Error(`there is no experiment "${id}"`);
  try {
    return experiment.runBatch(setup as never, from, to);
  } catch (error) {
    if (!(error instanceof StalledRunError)) throw error;
    return { stall: { message: error.message, link: error.link } } satisfies StalledBatch;
  }
}
