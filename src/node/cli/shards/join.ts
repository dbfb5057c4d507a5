import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { sum } from 'd3-array';
import {
  ENGINE_VERSION,
  type EngineVersion,
  supportedEngineVersion,
} from '../../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatNumber } from '../../../text/format.ts';
import { createProgressPrinter } from '../long-running/progress.ts';
import {
  createResultsHeader,
  type ResultsHeader,
  type ResultsLine,
  readResultsFile,
} from './results-file.ts';
import {
  countParts,
  formatShard,
  type JobRange,
  parseShard,
  type Shard,
  SINGLE_SHARD,
  shardPieces,
} from './shard.ts';
import type { ShardedJob } from './sharded-job.ts';

interface ResultsSource {
  readonly path: string;
  readonly header: ResultsHeader;
  /**
   * True if a shard can append to the file. False for a UTF-16 file or a concatenation of several
   * shards.
   */
  readonly isResumable: boolean;
}

/** The combined contents of several results files. */
interface MergedResults {
  readonly first: ResultsSource;
  /**
   * The results line of each completed piece, keyed by the piece's first part number (`from`). A
   * piece that appears in several files therefore counts once.
   */
  readonly lines: ReadonlyMap<number, ResultsLine>;
  /**
   * Maps each shard to the path of its results file, or to null if the shard cannot resume by
   * appending to that file.
   */
  readonly files: ReadonlyMap<string, string | null>;
}

/**
 * Combines the results files of several shards, in any order, into the report that a single machine
 * would have produced from the same pieces.
 */
export async function executeJoinCommand(
  paths: readonly string[],
  createJob: (argv: readonly string[], olderEngine?: EngineVersion) => Result<ShardedJob>,
) {
  const merged = await mergeResultsFiles(paths);
  if (!merged.ok) return merged;
  const { first, lines } = merged.value;
  const engine = supportedEngineVersion(first.header.engine);
  const job = createJob(first.header.asked, engine);
  const currentHeader = job.ok && createResultsHeader(job.value.argv, SINGLE_SHARD);
  if (!job.ok || !currentHeader || !isSameJob({ ...currentHeader, engine }, first.header))
    return err(
      `${first.path} was made by another version of Redoscope: use that version to join it.`,
    );
  const { size, buildReport, remarks } = job.value;
  const inOrder = [...lines.values()].toSorted((a, b) => a.from - b.from);
  const batches = inOrder.map(({ batch }) => batch);
  const missing = findIncompleteShards(size, merged.value).map(
    ([shard, file]) => `  ${formatShardCommand(job.value, shard, file)}`,
  );
  const releaseHint =
    engine === ENGINE_VERSION ? '' : ` with a Redoscope release that has engine ${engine}`;
  return ok({
    report: buildReport(batches),
    remarks: [
      ...batches.flatMap(remarks),
      formatCpuSummary(inOrder, size),
      ...(missing.length > 0
        ? [`Some results are missing. To produce them, run this${releaseHint}:`, ...missing]
        : []),
    ],
    isComplete: missing.length === 0,
  });
}

async function mergeResultsFiles(paths: readonly string[]): Promise<Result<MergedResults>> {
  const sources: ResultsSource[] = [];
  const lines = new Map<number, ResultsLine>();
  const [expanded, printProgress] = [paths.flatMap(expandGlob), createProgressPrinter()];
  for (const [i, path] of expanded.entries()) {
    printProgress(i / expanded.length);
    const results = await readResultsFile(path);
    if (!results.ok) return results;
    const { headers, isUtf16 } = results.value;
    if (headers.length === 0) return err(`${path} is not a file written by --results.`);
    const isResumable = !isUtf16 && new Set(headers.map(({ shard }) => shard)).size === 1;
    for (const header of headers) sources.push({ path, header, isResumable });
    for (const line of results.value.lines) lines.set(line.from, line);
  }
  const [first] = sources;
  if (!first) return err('Specify the results files to join.');
  const other = sources.find(({ header }) => !isSameJob(header, first.header));
  if (other) return err(describeMismatch(first, other));
  const files = new Map(
    sources.map(({ path, header, isResumable }) => [header.shard, isResumable ? path : null]),
  );
  return ok({ first, lines, files });
}

/** Expands `*` in a file name, because Windows shells leave that to the program. */
function expandGlob(path: string): readonly string[] {
  const folder = dirname(path);
  if (!path.includes('*') || existsSync(path) || !existsSync(folder)) return [path];
  const pattern = new RegExp(`^${basename(path).split('*').map(RegExp.escape).join('.*')}$`);
  const names = readdirSync(folder).filter((name) => pattern.test(name));
  return names.length > 0 ? names.map((name) => join(folder, name)) : [path];
}

/** True if two headers are equal apart from their shard. Field order does not matter. */
const isSameJob = (a: ResultsHeader, b: ResultsHeader): boolean =>
  isDeepStrictEqual({ ...a, shard: '' }, { ...b, shard: '' });

function describeMismatch(a: ResultsSource, b: ResultsSource): string {
  const [command, other] = [a, b].map(({ header }) =>
    header.asked.map((arg) => quoteForShell(arg)).join(' '),
  );
  return command === other
    ? `${a.path} and ${b.path} were made by different versions of Redoscope.`
    : `${a.path} and ${b.path} come from different commands:\n  ${command}\n  ${other}`;
}

/**
 * Returns each shard that is missing pieces, with the file to write them to. If the files disagree
 * on the shard count, the largest count is used.
 */
function findIncompleteShards(
  size: number,
  { first, lines, files }: MergedResults,
): readonly (readonly [Shard, string])[] {
  const shards = [...files.keys()].flatMap((text) => {
    const shard = parseShard(text);
    return shard.ok ? [shard.value] : [];
  });
  const total = Math.max(...shards.map((shard) => shard.total), 1);
  const folder = dirname(first.path);
  return Array.from({ length: total }, (_, i) => ({ number: i + 1, total })).flatMap((shard) => {
    const file = files.get(formatShard(shard)) ?? join(folder, `${shard.number}.jsonl`);
    return hasAllPieces(shardPieces(size, shard), lines) ? [] : [[shard, file] as const];
  });
}

function hasAllPieces(pieces: Iterable<JobRange>, lines: MergedResults['lines']): boolean {
  for (const { from } of pieces) if (!lines.has(from)) return false;
  return true;
}

const formatShardCommand = ({ argv }: ShardedJob, shard: Shard, file: string): string =>
  ['npx', 'redoscope', ...argv, '--shard', formatShard(shard), '--results', file]
    .map((arg) => quoteForShell(arg))
    .join(' ');

/** Quotes an argument for the platform's shell, if needed. */
export function quoteForShell(arg: string, platform: string = process.platform): string {
  if (/^[\w@%+=:,./-]+$/.test(arg)) return arg;
  if (platform === 'win32') return /^[\w:.\\-]+$/.test(arg) ? arg : `"${arg}"`;
  return `'${arg.replaceAll("'", `'\\''`)}'`;
}

const MS_PER_HOUR = 3_600_000;

function formatCpuSummary(lines: readonly ResultsLine[], size: number): string {
  const hours = sum(lines, ({ cpuMs }) => cpuMs) / MS_PER_HOUR;
  const hoursText = formatNumber(hours, { maximumSignificantDigits: 3 });
  return `${countParts(lines)} of ${size} done in ${hoursText} CPU hours`;
}
