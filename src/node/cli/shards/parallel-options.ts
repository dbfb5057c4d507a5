import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { ShardAssignment } from './run-shard.ts';
import { parseShard, SINGLE_SHARD } from './shard.ts';

/** Options that control how a command's work is spread across processes and machines. */
export interface ParallelOptions {
  /** The number of worker processes, or null for one per core. */
  readonly workers: number | null;
  /**
   * The shard to run and the file for its raw results, or null to run the whole job and print a
   * report.
   */
  readonly share: ShardAssignment | null;
}

interface RawOptions {
  readonly shard?: string | undefined;
  readonly results?: string | undefined;
  readonly workers?: string | undefined;
  readonly log?: string | undefined;
  readonly table?: boolean | undefined;
}

/** Parses and validates `--workers`, `--shard` and `--results`. */
export function parseParallelOptions({ workers, ...options }: RawOptions): Result<ParallelOptions> {
  const count = parseWorkerCount(workers);
  if (!count.ok) return count;
  const share = parseShardAssignment(options);
  return share.ok ? ok({ workers: count.value, share: share.value }) : share;
}

const MAX_WORKERS = 1_024;

function parseWorkerCount(text: string | undefined): Result<number | null> {
  if (text === undefined) return ok(null);
  const count = Number(text);
  if (/^\d{1,4}$/.test(text) && count >= 1 && count <= MAX_WORKERS) return ok(count);
  return err(`--workers takes a whole number from 1 to ${MAX_WORKERS}, not "${text}".`);
}

function parseShardAssignment({
  shard,
  results,
  log,
  table,
}: RawOptions): Result<ShardAssignment | null> {
  if (results === undefined && shard === undefined) return ok(null);
  const parsedShard = shard === undefined ? ok(SINGLE_SHARD) : parseShard(shard);
  if (!parsedShard.ok) return parsedShard;
  if (!results) return err('Specify a results file, like --results 3.jsonl.');
  if (log !== undefined || table)
    return err('--log and --table cannot be combined with --results. Use join to get a report.');
  return ok({ shard: parsedShard.value, results });
}
