import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { parseScenarioFile, type SavedViewState } from '../../scenario/files/file.ts';
import { MAX_FILE_BYTES } from '../../scenario/files/file-size.ts';
import type { DecodedFile } from '../../scenario/files/file-text.ts';
import { decodeRunFile, maxBytesAfter } from '../../scenario/files/run-file-text.ts';
import { findPublicBaseUrl } from '../../scenario/files/run-page.ts';
import { unescapeAndJoinLines } from '../../scenario/links/extract-links.ts';
import { decodeLink, findLinkInText } from '../../scenario/links/link.ts';
import { collectLoadWarnings } from '../../scenario/links/load-warnings.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { PRESETS } from '../../scenario/presets.ts';
import { formatTruncatedList } from '../../scenario/quote.ts';
import { endComparison, type Run } from '../../scenario/run.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** A run loaded from a command-line argument, with any warnings from loading it. */
export interface ScenarioInput extends SavedViewState {
  readonly run: Run;
  /** The Lab experiment query saved with the run, or an empty string if there is none. */
  readonly lab: string;
  readonly remarks: readonly string[];
}

interface ScenarioArguments {
  readonly input: string;
  readonly seed?: number;
  readonly encoding?: string | undefined;
}

/** Adds the option that helps to the message about a file in another encoding. */
export const withEncodingHint = (decoded: DecodedFile): Result<string> =>
  !decoded.ok && decoded.cause === 'encoding'
    ? err(`${decoded.problem} Name its encoding, as in --encoding windows-1252.`)
    : decoded;

/**
 * Loads a run from a command-line argument, which may be a preset name, a link, or the path of a
 * scenario file. A `seed` replaces the run's own.
 */
export function loadScenarioInput({ input: source, seed, encoding }: ScenarioArguments) {
  const input = loadFromSource(source, encoding);
  if (!input.ok || seed === undefined) return input;
  return ok<ScenarioInput>({ ...input.value, run: { ...endComparison(input.value.run), seed } });
}

/** When a command stops by default. A shared run often goes on past its scenario's length. */
export const defaultEndUs = ({ run, at }: ScenarioInput): Micros =>
  Math.max(run.scenario.lengthUs, at?.timeUs ?? 0, run.interventions.at(-1)?.at.timeUs ?? 0);

function loadFromSource(source: string, encoding?: string): Result<ScenarioInput> {
  const opening = findPresetRun(source);
  if (opening !== undefined) {
    return ok({ ...opening, rateUs: null, page: null, lab: '', remarks: [] });
  }
  if (existsSync(source)) return loadFromFile(source, encoding);
  if (source.includes('#') || findLinkInText(source) !== '') return loadFromLink(source);
  if (/^https?:/.test(source))
    return err(`The link ${source} does not describe a run: the part after "#" is missing.`);
  return loadFromFile(source, encoding);
}

function loadFromLink(source: string): Result<ScenarioInput> {
  const parsed = decodeLink(source);
  if (!parsed.ok) return parsed;
  const { link, adjusted, madeWith } = parsed.value;
  const { run, at, ui } = link;
  const lab = String(ui['lab'] ?? '');
  const rateUs = typeof ui['rate'] === 'number' ? ui['rate'] : null;
  // Email link scanners wrap a link in their own URL, so take the last URL before the "#".
  const [address = ''] =
    /https?:\/\/(?:(?!https?:)[^#])*(?=#)/.exec(unescapeAndJoinLines(source)) ?? [];
  const page = findPublicBaseUrl(address);
  return ok({ run, at, rateUs, page, lab, remarks: collectLoadWarnings(run, adjusted, madeWith) });
}

function loadFromFile(path: string, encoding?: string): Result<ScenarioInput> {
  if (!existsSync(path)) {
    const presets = formatTruncatedList(PRESETS.map(({ id }) => id));
    return err(`No file or preset is named "${path}". Presets: ${presets}.`);
  }
  const file = readScenarioText(path, encoding);
  if (file === null)
    return err(`${path} cannot be read: it is a directory, or permission was denied.`);
  const parsed = file.ok ? parseScenarioFile(file.value) : file;
  if (!parsed.ok) return err(`${path}: ${parsed.problem}`);
  const { adjusted, madeWith, ...input } = parsed.value;
  return ok({ ...input, remarks: collectLoadWarnings(input.run, adjusted, madeWith) });
}

/** Stops at a limit, because the path could be an endless pipe. Returns null if the file cannot be read. */
function readScenarioText(path: string, encoding?: string): Result<string> | null {
  try {
    const file = openSync(path, 'r');
    const start = readBytes(file, MAX_FILE_BYTES);
    const maxBytes = maxBytesAfter(start, encoding);
    const bytes = Buffer.concat([start, readBytes(file, maxBytes - start.length)]);
    closeSync(file);
    return withEncodingHint(
      decodeRunFile(bytes, { encoding, isPartial: bytes.length === maxBytes }),
    );
  } catch {
    return null;
  }
}

function readBytes(file: number, maxBytes: number): Uint8Array {
  const bytes = new Uint8Array(maxBytes);
  let length = 0;
  for (let bytesRead = -1; bytesRead !== 0; length += bytesRead)
    bytesRead = readSync(file, bytes, length, maxBytes - length, null);
  return bytes.subarray(0, length);
}
