/**
 * Distributes `fuzz` and `lab` commands across processes and machines. A `ShardedJob` consists of
 * numbered, independent parts, such as fuzz seeds. `shard.ts` groups the parts into pieces and
 * assigns the pieces to shards.
 *
 * `run-shard.ts` runs one shard on child processes (`workers.ts`) and appends each piece's result
 * to a resumable JSON Lines file (`results-file.ts`). `join.ts` merges those files into the report
 * that a single machine would have produced.
 */
import type { BatchRequest, Experiment } from '../../../analysis/lab/experiment.ts';
import type { JobRange } from './shard.ts';

/**
 * A job whose parts can run on any machine in any order. Its report is built from the parts'
 * results.
 */
export interface ShardedJob {
  /**
   * The command-line arguments that recreate the job on another machine, without depending on a
   * local file.
   */
  readonly argv: readonly string[];
  readonly size: number;
  requestFor(piece: JobRange): BatchRequest;
  /** Returns the messages to print as soon as a batch completes, such as its failures. */
  remarks(batch: unknown): readonly string[];
  /**
   * Builds the report from batch results, which must be ordered by part. Some parts may be missing.
   */
  buildReport(batches: Iterable<unknown>): unknown;
}

export interface ExperimentSpec<Setup, Batch, Result> {
  readonly experiment: Experiment<Setup, Batch, Result>;
  readonly setup: Setup;
  report(result: Result): unknown;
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
