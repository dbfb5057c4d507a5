import { appendFileSync, readFileSync } from 'node:fs';
import { type BatchRequest, isStalledBatch } from '../../../analysis/experiments/experiment.ts';
import { StalledRunError, type StallReport } from '../../../scenario/links/stall-link.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { createResultsHeader, formatResultsLine, readResultsFile } from './results-file.ts';
import { countParts, type Shard, type ShardPiece, shardPieces } from './shard.ts';
import type { ShardedJob } from './sharded-job.ts';
import { childProcessThreads, runBatchesInParallel } from './workers.ts';

/** Which part of a question is carried out, and the file that keeps what comes of it. */
export interface ShardAssignment {
  readonly shard: Shard;
  readonly results: string;
}

/** Carries out what is missing in a file of results, and writes each piece down as soon as it is done. */
export async function runShard(
  job: ShardedJob,
  { shard, results }: ShardAssignment,
  workers: number | null,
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

/** Whoever asks next is given the next piece. */
function* pendingRequests(
  job: ShardedJob,
  shard: Shard,
  completed: CompletedPieces,
): Generator<BatchRequest> {
  for (const piece of shardPieces(job.size, shard))
    if (!completed.has(piece.from)) yield job.requestFor(piece);
}

/** What a file has, by the first part of each piece. */
type CompletedPieces = ReadonlyMap<number, ShardPiece>;

const NEWLINE = 0x0a;

/** What a file has; begins it where there is none. */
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
  // Of a file that was just begun, even the first line may be cut.
  const isNew = headers.length === 0 && header.startsWith(bytes.toString());
  if (headers.length === 0 && !isNew)
    return err(`${path} is not a results file: choose another file.`);
  const isTruncated = bytes.length > 0 && bytes.at(-1) !== NEWLINE;
  const problem = tryAppend(path, `${isTruncated ? '\n' : ''}${isNew ? header : ''}`);
  return problem === null ? ok(new Map(lines.map((line) => [line.from, line]))) : err(problem);
}

/** Adds to a file; answers with the sentence that says why not, or null. */
function tryAppend(path: string, text: string): string | null {
  try {
    appendFileSync(path, text);
    return null;
  } catch (error) {
    return `${path} cannot be written: ${(error as Error).message}.`;
  }
}
