import { createReadStream } from 'node:fs';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatShard, type Shard, type ShardPiece } from './shard.ts';

const FORMAT = 'redoscope-results';
const VERSION = 1;

/** The first line of a file of results: what was asked, and which shard of it this is. */
export interface ResultsHeader {
  readonly format: typeof FORMAT;
  readonly version: number;
  /** The engine that played the runs, unless `asked` names another with `--engine`. */
  readonly engine: number;
  readonly asked: readonly string[];
  readonly shard: string;
}

/** Any other line: what came of a piece, and the processor time that it took. */
export interface ResultsLine extends ShardPiece {
  readonly cpuMs: number;
  readonly batch: unknown;
}

export const createResultsHeader = (asked: readonly string[], shard: Shard): ResultsHeader => ({
  format: FORMAT,
  version: VERSION,
  engine: ENGINE_VERSION,
  asked,
  shard: formatShard(shard),
});

/** Maps are written as the list of their pairs, under this name. */
const MAP_KEY = '$map';

export const formatResultsLine = (line: ResultsHeader | ResultsLine): string =>
  `${JSON.stringify(line, (_, value) => (value instanceof Map ? { [MAP_KEY]: [...value] } : value))}\n`;

/** What a line says; null for one that was cut, as by a kill. */
function tryParseLine(text: string): unknown {
  try {
    return JSON.parse(text, (_, value) => (value?.[MAP_KEY] ? new Map(value[MAP_KEY]) : value));
  } catch {
    return null;
  }
}

const isHeaderOrLine = (value: unknown): value is ResultsHeader | ResultsLine => {
  if (typeof value !== 'object' || value === null) return false;
  const { format, asked, from, batch } = value as Partial<ResultsHeader & ResultsLine>;
  return format === FORMAT ? Array.isArray(asked) : Number.isInteger(from) && batch !== undefined;
};

/** What a file of results has, but for lines that were cut. */
export interface ResultsFileContents {
  /** One, or as many as there were files before somebody put them together. */
  readonly headers: readonly ResultsHeader[];
  readonly lines: readonly ResultsLine[];
  /** What PowerShell makes of files that it puts together. */
  readonly isUtf16: boolean;
}

/** Reads a file however long it is. */
export async function readResultsFile(path: string): Promise<Result<ResultsFileContents>> {
  const headers: ResultsHeader[] = [];
  const lines: ResultsLine[] = [];
  // As `jq` prints them, each stands on many lines, of which only its first and last are not indented.
  let pendingJson = '';
  const onLine = (rawLine: string): void => {
    const text = rawLine.replace(/^\uFEFF/, '').trimEnd();
    pendingJson = text.startsWith('{') ? text : pendingJson + text;
    if (text === '{' || /^\s/.test(text)) return;
    const line = tryParseLine(pendingJson);
    pendingJson = '';
    if (isHeaderOrLine(line)) 'format' in line ? headers.push(line) : lines.push(line);
  };
  let rest = '';
  let decoder: TextDecoder | null = null;
  try {
    for await (const chunk of createReadStream(path)) {
      const bytes = chunk as Uint8Array;
      decoder ??= new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8');
      const texts = (rest + decoder.decode(bytes, { stream: true })).split('\n');
      rest = texts.pop() ?? '';
      texts.forEach(onLine);
    }
  } catch (error) {
    return err(`${path} cannot be read: ${(error as Error).message}.`);
  }
  onLine(rest);
  return ok({ headers, lines, isUtf16: decoder?.encoding === 'utf-16le' });
}
