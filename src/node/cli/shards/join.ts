import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  ENGINE_VERSION,
  type EngineVersion,
  supportedEngineVersion,
} from '../../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatNumber } from '../../../text/format.ts';
import type { ShardedQuestion } from './question.ts';
import { headerOf, type ResultsHeader, type ResultsLine, readResults } from './results-file.ts';
import {
  partsIn,
  printShard,
  type Shard,
  type ShardPiece,
  SINGLE_SHARD,
  shardFrom,
  shardPieces,
} from './shard.ts';

interface Joined {
  /** What one machine would have answered that had done the same. */
  readonly report: unknown;
  /** What is to be said beside it: what failed, what it took, and what is missing. */
  readonly remarks: readonly string[];
  readonly isComplete: boolean;
}

/** A file, and what it says was asked. */
interface Source {
  readonly path: string;
  readonly header: ResultsHeader;
  /** It is of one shard, and can go on; files that were put together are of several. */
  readonly isResumable: boolean;
}

/** What files of results have together. */
interface Gathered {
  readonly first: Source;
  /** By their first part: a piece in several files counts once. */
  readonly lines: ReadonlyMap<number, ResultsLine>;
  /** The file that each shard goes on with; null where it has none of its own. */
  readonly files: ReadonlyMap<string, string | null>;
}

/** Answers a question from the results of several machines, in whatever order their files come. */
export async function joinCommand(
  paths: readonly string[],
  createJob: (words: readonly string[], older?: EngineVersion) => Result<ShardedQuestion>,
): Promise<Result<Joined>> {
  const gathered = await gather(paths);
  if (!gathered.ok) return gathered;
  const { first, lines } = gathered.value;
  const engine = supportedEngineVersion(first.header.engine);
  const question = createJob(first.header.asked, engine);
  const now = question.ok && headerOf(question.value.argv, SINGLE_SHARD);
  if (!question.ok || !now || !isSame({ ...now, engine }, first.header))
    return err(
      `${first.path} was made by another version of Redoscope: use that version to join it.`,
    );
  const { size, buildReport, remarks } = question.value;
  const inOrder = [...lines.values()].toSorted((a, b) => a.from - b.from);
  const batches = inOrder.map(({ batch }) => batch);
  const missing = missingOf(size, gathered.value).map(
    ([shard, file]) => `  ${commandOf(question.value, shard, file)}`,
  );
  const by = engine === ENGINE_VERSION ? '' : ` with a Redoscope release that has engine ${engine}`;
  return ok({
    report: buildReport(batches),
    remarks: [
      ...batches.flatMap(remarks),
      tookText(inOrder, size),
      ...(missing.length > 0
        ? [`Some results are missing. To produce them, run this${by}:`, ...missing]
        : []),
    ],
    isComplete: missing.length === 0,
  });
}

async function gather(paths: readonly string[]): Promise<Result<Gathered>> {
  const sources: Source[] = [];
  const lines = new Map<number, ResultsLine>();
  for (const path of paths.flatMap(filesNamed)) {
    const results = await readResults(path);
    if (!results.ok) return results;
    const { headers, isUtf16 } = results.value;
    if (headers.length === 0) return err(`${path} is not a file written by --results.`);
    const isResumable = !isUtf16 && new Set(headers.map(({ shard }) => shard)).size === 1;
    for (const header of headers) sources.push({ path, header, isResumable });
    for (const line of results.value.lines) lines.set(line.from, line);
  }
  const [first] = sources;
  if (!first) return err('Specify the results files to join.');
  const other = sources.find(({ header }) => !isSame(header, first.header));
  if (other) return err(differText(first, other));
  const files = new Map(
    sources.map(({ path, header, isResumable }) => [header.shard, isResumable ? path : null]),
  );
  return ok({ first, lines, files });
}

/** Shells of Windows leave it to the program to find the files that a name with a star means. */
function filesNamed(path: string): readonly string[] {
  const folder = dirname(path);
  if (!path.includes('*') || existsSync(path) || !existsSync(folder)) return [path];
  const parts = basename(path).split('*');
  const pattern = parts.map((part) => part.replace(/[^\w ]/g, '\\$&')).join('.*');
  const names = readdirSync(folder).filter((name) => new RegExp(`^${pattern}$`).test(name));
  return names.length > 0 ? names.map((name) => join(folder, name)) : [path];
}

/** Whatever the order of their fields. */
const isSame = (a: ResultsHeader, b: ResultsHeader): boolean =>
  isDeepStrictEqual({ ...a, shard: '' }, { ...b, shard: '' });

function differText(a: Source, b: Source): string {
  const [command, other] = [a, b].map(({ header }) =>
    header.asked.map((arg) => inShell(arg)).join(' '),
  );
  return command === other
    ? `${a.path} and ${b.path} were made by different versions of Redoscope.`
    : `${a.path} and ${b.path} come from different commands:\n  ${command}\n  ${other}`;
}

/** The shards that lack something, of as many as there are at most, and the file of each. */
function missingOf(
  size: number,
  { first, lines, files }: Gathered,
): readonly (readonly [Shard, string])[] {
  const shards = [...files.keys()].flatMap((text) => {
    const shard = shardFrom(text);
    return shard.ok ? [shard.value] : [];
  });
  const of = Math.max(...shards.map((shard) => shard.of), 1);
  const folder = dirname(first.path);
  return Array.from({ length: of }, (_, i) => ({ number: i + 1, of })).flatMap((shard) => {
    const file = files.get(printShard(shard)) ?? join(folder, `${shard.number}.jsonl`);
    return hasAllPieces(shardPieces(size, shard), lines) ? [] : [[shard, file] as const];
  });
}

function hasAllPieces(pieces: Iterable<ShardPiece>, lines: Gathered['lines']): boolean {
  for (const { from } of pieces) if (!lines.has(from)) return false;
  return true;
}

const commandOf = ({ argv }: ShardedQuestion, shard: Shard, file: string): string =>
  ['npx', 'redoscope', ...argv, '--shard', printShard(shard), '--results', file]
    .map((arg) => inShell(arg))
    .join(' ');

/** A word as the shells of this system have to be given it. */
export function inShell(arg: string, platform: string = process.platform): string {
  if (/^[\w@%+=:,./-]+$/.test(arg)) return arg;
  if (platform === 'win32') return /^[\w:.\\-]+$/.test(arg) ? arg : `"${arg}"`;
  return `'${arg.replaceAll("'", `'\\''`)}'`;
}

const MS_IN_HOUR = 3_600_000;

function tookText(lines: readonly ResultsLine[], size: number): string {
  const hours = lines.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / MS_IN_HOUR;
  const took = formatNumber(hours, { maximumSignificantDigits: 3 });
  return `${partsIn(lines)} of ${size} done in ${took} CPU hours`;
}
