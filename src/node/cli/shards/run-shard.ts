import { appendFileSync, readFileSync } from 'node:fs';
import { type BatchRequest, isStalledBatch } from '../../../analysis/lab/experiment.ts';
import { StalledRunError, type StallReport } from '../../../scenario/links/stall-link.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { createResultsHeader, formatResultsLine, readResultsFile } from './results-file.ts';
import { countParts, type JobRange, type Shard, shardPieces } from './shard.ts';
import type { ShardedJob } from './sharded-job.ts';
import { childProcessThreads, runBatchesInParallel } from './workers.ts';

export interface ShardAssignment {
  readonly shard: Shard;
  readonly results: string;
}

/**
 * Runs the shard's pieces that are missing from its results file, appending each result as soon as
 * it is ready.
 */
export async function runShard(
  job: ShardedJob,
  { shard, results }: ShardAssignment,
  workers?: number,
): Promise<Result<null>> {
  const completed = await openResultsFile(
    results,
    formatResultsLine(createResultsHeader(job.argv, shard)),
  );
  if (!completed.ok) return completed;
  const size = countParts(shardPieces(job.size, shard));
  let done = countParts(completed.value.values());
  let problem: string | null = null;
  const stalls: StallReport[] = [];
  console.error(`${done} of ${size} done`);
  const crashedRequest = await runBatchesInParallel(
    pendingRequests(job, shard, completed.value),
    childProcessThreads(workers),
    ({ data, cpuMs }, { from, to }) => {
      if (isStalledBatch(data)) {
        stalls.push(data.stall);
        return false;
      }
      const line = { from, to, cpuMs, batch: data };
      problem ??= tryAppend(results, formatResultsLine(line));
      for (const remark of job.remarks(data)) console.error(remark);
      const percent = Math.floor((100 * done) / size);
      done += countParts([line]);
      if (Math.floor((100 * done) / size) > percent) console.error(`${done} of ${size} done`);
      return problem === null;
    },
  );
  if (stalls[0]) throw new StalledRunError(stalls[0]);
  if (crashedRequest !== null)
    problem = `A worker process crashed while running parts ${crashedRequest.from} to ${crashedRequest.to}.`;
  return problem === null ? ok(null) : err(problem);
}

/**
 * Yields a request for each piece that is not yet complete. Each idle worker takes the next one.
 */
function* pendingRequests(
  job: ShardedJob,
  shard: Shard,
  completed: CompletedPieces,
): Generator<BatchRequest> {
  for (const piece of shardPieces(job.size, shard))
    if (!completed.has(piece.from)) yield job.requestFor(piece);
}

/** The pieces already in a results file, keyed by each piece's first part number (`from`). */
type CompletedPieces = ReadonlyMap<number, JobRange>;

const NEWLINE = 0x0a;

/**
 * Prepares a results file for appending, creating it if needed, and returns the pieces that it
 * already holds.
 */
async function openResultsFile(path: string, header: string): Promise<Result<CompletedPieces>> {
  const writeError = tryAppend(path, '');
  if (writeError !== null) return err(writeError);
  const contents = await readResultsFile(path);
  if (!contents.ok) return contents;
  const { headers, lines, isUtf16 } = contents.value;
  if (isUtf16)
    return err(
      `${path} is UTF-16, so results cannot be appended to it: choose another file, then join both.`,
    );
  if (headers.some((each) => formatResultsLine(each) !== header))
    return err(`${path} has the results of a different command: choose another file.`);
  const bytes = readFileSync(path);
  // An earlier run may have been killed while writing the header, so any prefix of the header
  // counts as a new file.
  const isNew = headers.length === 0 && header.startsWith(bytes.toString());
  if (headers.length === 0 && !isNew)
    return err(`${path} is not a results file: choose another file.`);
  const isTruncated = bytes.length > 0 && bytes.at(-1) !== NEWLINE;
  const problem = tryAppend(path, `${isTruncated ? '\n' : ''}${isNew ? header : ''}`);
  return problem === null ? ok(new Map(lines.map((line) => [line.from, line]))) : err(problem);
}

/** Appends text to a file. Returns an error message, or null on success. */
function tryAppend(path: string, text: string): string | null {
  try {
    appendFileSync(path, text);
    return null;
  } catch (error) {
    return `${path} cannot be written: ${(error as Error).message}.`;
  }
}
