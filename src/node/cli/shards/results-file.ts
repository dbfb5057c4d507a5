import { createReadStream } from 'node:fs';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatShard, type JobRange, type Shard } from './shard.ts';

const FORMAT = 'redoscope-results';
const VERSION = 1;

/**
 * The first line of a results file. It records the command (`asked`) and which shard the file
 * holds.
 */
export interface ResultsHeader {
  readonly format: typeof FORMAT;
  readonly version: number;
  /** The engine version that simulated the runs, unless `asked` overrides it with `--engine`. */
  readonly engine: number;
  readonly asked: readonly string[];
  readonly shard: string;
}

/** A line after the header: the result of one piece, and the CPU time that it took. */
export interface ResultsLine extends JobRange {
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

/** A `Map` is serialized as an object that holds its entries under this key. */
const MAP_KEY = '$map';

export const formatResultsLine = (line: ResultsHeader | ResultsLine): string =>
  `${JSON.stringify(line, (_, value) => (value instanceof Map ? { [MAP_KEY]: [...value] } : value))}\n`;

/**
 * Parses a line of JSON. Returns null if the line is malformed, for example because the process was
 * killed while writing it.
 */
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

/** The contents of a results file, excluding truncated lines. */
export interface ResultsFileContents {
  /** Usually one header. There are several if results files were concatenated. */
  readonly headers: readonly ResultsHeader[];
  readonly lines: readonly ResultsLine[];
  /** True if the file is UTF-16, which PowerShell produces when it concatenates files. */
  readonly isUtf16: boolean;
}

/** In characters. The record of one piece has some tens of thousands. */
const MAX_RECORD_MILLIONS = 16;

/** Reads a results file as a stream, so that the file can be of any size. */
export async function readResultsFile(path: string): Promise<Result<ResultsFileContents>> {
  const headers: ResultsHeader[] = [];
  const lines: ResultsLine[] = [];
  // Accumulates a pretty-printed record. `jq` spreads each record over many lines, and indents all
  // but the first and the last.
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
      decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');
      // Only the new text is searched for line breaks, or a long line would take quadratic time.
      const texts = decoder.decode(bytes, { stream: true }).split('\n');
      texts[0] = rest + texts[0];
      rest = texts.pop() ?? '';
      texts.forEach(onLine);
      if (rest.length + pendingJson.length > MAX_RECORD_MILLIONS * 1_000_000)
        return err(
          `${path} is not a results file: it has a record of over ${MAX_RECORD_MILLIONS} million characters.`,
        );
    }
  } catch (error) {
    return err(`${path} cannot be read: ${(error as Error).message}.`);
  }
  onLine(rest);
  return ok({ headers, lines, isUtf16: decoder !== null && decoder.encoding !== 'utf-8' });
}
