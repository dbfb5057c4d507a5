import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { parseScenarioFile, type SavedViewState } from '../../scenario/files/file.ts';
import { decodeFileText, MAX_FILE_BYTES } from '../../scenario/files/file-text.ts';
import { findPublicBaseUrl } from '../../scenario/files/run-page.ts';
import { unescapeAndJoinLines } from '../../scenario/links/forwarded.ts';
import { decodeLink, findLinkInText } from '../../scenario/links/link.ts';
import { collectLoadWarnings } from '../../scenario/links/remarks.ts';
import { findPresetRun } from '../../scenario/openings.ts';
import { PRESETS } from '../../scenario/presets.ts';
import { formatTruncatedList } from '../../scenario/quoted.ts';
import type { Run } from '../../scenario/run.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/** A run to carry out, and what has to be said about how it was read. */
export interface Input extends SavedViewState {
  readonly run: Run;
  /** What the laboratory is asked about it; '' for nothing. */
  readonly lab: string;
  readonly remarks: readonly string[];
}

/** The run that a word on the command line means: a preset, a link, or a scenario file. */
export function inputFrom(source: string): Result<Input> {
  const opening = findPresetRun(source);
  if (opening !== undefined) {
    return ok({ ...opening, rateUs: null, page: null, lab: '', remarks: [] });
  }
  if (existsSync(source)) return fromFile(source);
  if (source.includes('#') || findLinkInText(source) !== '') return fromLink(source);
  if (/^https?:/.test(source))
    return err(`The link ${source} does not describe a run: the part after "#" is missing.`);
  return fromFile(source);
}

function fromLink(source: string): Result<Input> {
  const opened = decodeLink(source);
  if (!opened.ok) return opened;
  const { link, adjusted, madeWith } = opened.value;
  const { run, at, ui } = link;
  const lab = String(ui['lab'] ?? '');
  const rateUs = typeof ui['rate'] === 'number' ? ui['rate'] : null;
  // A guard of mail puts its own address before it.
  const [address = ''] =
    /https?:\/\/(?:(?!https?:)[^#])*(?=#)/.exec(unescapeAndJoinLines(source)) ?? [];
  const page = findPublicBaseUrl(address);
  return ok({ run, at, rateUs, page, lab, remarks: collectLoadWarnings(adjusted, madeWith) });
}

function fromFile(path: string): Result<Input> {
  if (!existsSync(path)) {
    const presets = formatTruncatedList(PRESETS.map(({ id }) => id));
    return err(`No file or preset is named "${path}". Presets: ${presets}.`);
  }
  const file = textOf(path);
  if (file === null)
    return err(`${path} cannot be read: it is a directory, or permission was denied.`);
  const opened = parseScenarioFile(file.text);
  if (!opened.ok) return err(`${path}: ${opened.problem}`);
  const { adjusted, madeWith, ...input } = opened.value;
  return ok({ ...input, remarks: collectLoadWarnings([...file.adjusted, ...adjusted], madeWith) });
}

/** No more of it than a scenario could be: a pipe may have no end. */
function textOf(path: string): ReturnType<typeof decodeFileText> | null {
  try {
    const bytes = new Uint8Array(MAX_FILE_BYTES);
    const file = openSync(path, 'r');
    let length = 0;
    for (let read = -1; read !== 0; length += read)
      read = readSync(file, bytes, length, MAX_FILE_BYTES - length, null);
    closeSync(file);
    return decodeFileText(bytes.subarray(0, length));
  } catch {
    return null;
  }
}
