import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { FIND_BROKEN } from './broken/find-broken.ts';
import { SHORTEN_BROKEN } from './broken/shorten-broken.ts';
import type { Experiment, PartsOrder, StalledBatch } from './experiment.ts';
import { QUORUM_EXPERIMENT } from './quorum/quorum-experiment.ts';
import { RECOVERY_EXPERIMENT } from './recovery/recovery-experiment.ts';
import { COUNT_RULES } from './rules/rules-check.ts';
import { RULES_EXPERIMENT } from './rules/rules-experiment.ts';
import { MANY_SEEDS } from './seeds/seed-runs.ts';
import { THROUGHPUT_EXPERIMENT } from './throughput/throughput-experiment.ts';

/** Every experiment that a thread can be asked for. */
const EXPERIMENTS: readonly Pick<Experiment<never, unknown, unknown>, 'id' | 'carryOut'>[] = [
  MANY_SEEDS,
  RULES_EXPERIMENT,
  COUNT_RULES,
  FIND_BROKEN,
  SHORTEN_BROKEN,
  QUORUM_EXPERIMENT,
  RECOVERY_EXPERIMENT,
  THROUGHPUT_EXPERIMENT,
];

/** What a thread does all day. */
export function carryOutParts({ experiment: id, setup, from, to }: PartsOrder): unknown {
  const experiment = EXPERIMENTS.find((each) => each.id === id);
  if (experiment === undefined) throw new Error(`there is no experiment "${id}"`);
  try {
    return experiment.carryOut(setup as never, from, to);
  } catch (error) {
    if (!(error instanceof StalledRunError)) throw error;
    return { stall: { message: error.message, link: error.link } } satisfies StalledBatch;
  }
}
