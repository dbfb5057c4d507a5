import type { BatchRequest, Experiment } from '../../../analysis/experiments/experiment.ts';
import type { ShardPiece } from './shard.ts';

/** A question whose parts can be carried out anywhere, in any order, and answered from what came of them. */
export interface ShardedJob {
  /** The command that asks it, from whatever file or link it came. */
  readonly argv: readonly string[];
  /** How many parts there are. */
  readonly size: number;
  requestFor(piece: ShardPiece): BatchRequest;
  /** What has to be said of some parts at once. */
  remarks(batch: unknown): readonly string[];
  /** What is known from some parts, in their order. */
  buildReport(batches: Iterable<unknown>): unknown;
}

/** What an experiment is asked, and how its result is told. */
export interface ExperimentSpec<Setup, Batch, Result> {
  readonly experiment: Experiment<Setup, Batch, Result>;
  readonly setup: Setup;
  readonly report: (result: Result) => unknown;
  readonly remarks?: (batch: Batch) => readonly string[];
}

export const createShardedJob = <Setup, Batch, Result>(
  argv: readonly string[],
  { experiment, setup, report, remarks }: ExperimentSpec<Setup, Batch, Result>,
): ShardedJob => ({
  argv,
  size: experiment.jobCount(setup),
  requestFor: ({ from, to }) => ({ experiment: experiment.id, setup, from, to }),
  remarks: (batch) => remarks?.(batch as Batch) ?? [],
  buildReport: (batches) => {
    let result = experiment.initialResult(setup);
    for (const batch of batches) result = experiment.merge(result, batch as Batch);
    return report(result);
  },
});
