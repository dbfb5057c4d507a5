/**
 * Reads and writes scenario files: editable JSON that stores a run as a preset, its differences
 * from that preset, and its interventions (see docs/scenario.md).
 *
 * A run can also be read from a standalone HTML page (`run-page.ts`), from the header of a trace
 * (`trace.ts`), or from any text that contains a link. `run-file-text.ts` decodes a file's bytes,
 * and `lenient-json.ts` tolerates the comments that come from editing by hand.
 */

import * as v from 'valibot';
import { isRecord } from '../../base/json-values.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { allActsOf } from '../acts/left-out.ts';
import { deepDiff } from '../json-diff.ts';
import {
  type DecodedLink,
  decodeLink,
  findLinkInText,
  TOUR_IS_NO_RUN_MESSAGE,
} from '../links/link.ts';
import {
  basePresetOf,
  configDiffFromPreset,
  MAX_UI_VALUE_LENGTH,
  scenarioMetadata,
} from '../links/payload.ts';
import { checkFormatVersion, FORMAT_VERSION } from '../links/versions.ts';
import { findOpening, formatPosition, parsePosition } from '../position.ts';
import type { Run } from '../run.ts';
import { type LoadedRun, type RawIntervention, validateRun } from '../validate-run.ts';
import { validateWithSchema } from '../validation.ts';
import { MAX_FILE_BYTES } from './file-size.ts';
import { parseJsonFile } from './lenient-json.ts';
import { parseTraceHeader } from './parse-trace-header.ts';
import { embedScenarioInHtml, extractScenarioFromHtml, extractScreenFromHtml } from './run-page.ts';
import { namesTourFormat } from './tour-file.ts';

/** The value of a scenario file's `format` field. */
export const SCENARIO_FILE_FORMAT = 'redoscope-scenario';
/** In UTF-8. It holds the most actions that a run can have, even if each imports a row of maximum length. */
const MAX_SCENARIO_BYTES = 64_000_000;
const MAX_PRETTY_CHARACTERS = 1024 * 1024;

export interface SavedViewState {
  /** The position to open at, or null for the start of the run. */
  readonly at: Position | null;
  /** The playback speed in simulated microseconds per second, or null for the default. */
  readonly rateUs: Micros | null;
  /** The public URL of the Redoscope site, or null if there is none. */
  readonly page: string | null;
  /** The request that the stepper follows, if it is open. */
  readonly step?: string | undefined;
}

const NO_VIEW_STATE: SavedViewState = { at: null, rateUs: null, page: null };

export interface ParsedScenarioFile extends LoadedRun, SavedViewState {
  /** The Lab experiment query saved with the run, or an empty string if there is none. */
  readonly lab: string;
}

const NO_RUN_MESSAGE =
  'This HTML file contains no run. Only HTML files saved by Redoscope can be opened.';

const SCREEN_IS_NO_RUN_MESSAGE =
  'This saved page shows a tour or a screen that has no run. Open it in a browser.';

export const NO_LINK_IN_FILE_MESSAGE =
  'This file holds no link to a run. An export leaves the link out if the run has your rows, SQL or cluster, unless you add it. Open the run’s link or scenario file instead.';

/** Matches a picture, a video, subtitles, a table, a diagram or a viewer's trace. */
const EXPORTED_FILE =
  /^(.PNG\r\n|(<\?xml[^>]*>\s*)?<svg|WEBVTT|\0{3}.ftyp|\cZE|\{\s*"link": null|.*,Link to this moment \(first row\))|, seed \d+, all times simulated/;

const anyRecordSchema = v.record(v.string(), v.unknown());

/** Version 1 of the file format. Only `format`, `version` and `preset` are required. */
const fileSchema = v.strictObject({
  format: v.literal(SCENARIO_FILE_FORMAT),
  version: v.number(),
  engine: v.optional(v.pipe(v.number(), v.safeInteger()), ENGINE_VERSION),
  preset: v.string(),
  about: v.optional(anyRecordSchema),
  seed: v.optional(v.number(), 1),
  config: v.optional(anyRecordSchema),
  interventions: v.optional(v.array(v.looseObject({ at: v.string() })), []),
  lab: v.optional(v.pipe(v.string(), v.maxLength(MAX_UI_VALUE_LENGTH)), ''),
  at: v.optional(v.string()),
  rateUs: v.optional(v.pipe(v.number(), v.minValue(1), v.maxValue(1e9))),
  step: v.optional(v.pipe(v.string(), v.maxLength(MAX_UI_VALUE_LENGTH))),
  page: v.optional(v.pipe(v.string(), v.regex(/^https?:\/\//))),
});

/**
 * Serializes a run as human-editable JSON that holds its differences from a preset, and its
 * interventions.
 */
export function serializeScenarioFile(
  run: Run,
  lab = '',
  { at, rateUs, page, step } = NO_VIEW_STATE,
): string {
  const { scenario, seed } = run;
  const base = basePresetOf(scenario);
  // JSON leaves out the fields that are undefined.
  const file: Record<keyof v.InferInput<typeof fileSchema>, unknown> = {
    format: SCENARIO_FILE_FORMAT,
    version: FORMAT_VERSION,
    engine: scenario.config.engine,
    preset: base.id,
    about: deepDiff(scenarioMetadata(base), scenarioMetadata(scenario)),
    seed,
    config: configDiffFromPreset(base, scenario.config),
    interventions: allActsOf(run).map(({ at, act, reason }) => ({
      at: formatPosition(at),
      ...act,
      leftOut: reason,
    })),
    lab: lab || undefined,
    at: at ? formatPosition(at) : undefined,
    rateUs: rateUs ?? undefined,
    page: page ?? undefined,
    step,
  };
  const text = JSON.stringify(file, null, 2);
  // Indenting a run with many rows would multiply its size.
  return `${text.length < MAX_PRETTY_CHARACTERS ? text : JSON.stringify(file)}\n`;
}

/**
 * Parses a run from a scenario file, a standalone HTML page, an export or any text with a link.
 * Every entry point reads text through this function, so that they all accept the same files. The
 * input is untrusted, and any problem is returned as an error message.
 */
export function parseScenarioFile(input: string): Result<ParsedScenarioFile> {
  const isHtml = input.trimStart().startsWith('<');
  const text = isHtml ? extractScenarioFromHtml(input) : input.replace(/^\ufeff/, '');
  if (!namesScenarioFormat(text) && namesTourFormat(text)) return err(TOUR_IS_NO_RUN_MESSAGE);
  if (isHtml && text === '' && extractScreenFromHtml(input)) return err(SCREEN_IS_NO_RUN_MESSAGE);
  const exported = namesScenarioFormat(text) ? null : parseExportedRun(input);
  if (exported) return exported;
  if (!namesScenarioFormat(text) && EXPORTED_FILE.test(input)) return err(NO_LINK_IN_FILE_MESSAGE);
  if (isHtml && text === '') return err(NO_RUN_MESSAGE);
  return parseScenarioJson(text);
}

/** True if the text is meant to be a scenario file. A link in its comments is then not its run. */
export const namesScenarioFormat = (text: string): boolean =>
  text.includes(`"${SCENARIO_FILE_FORMAT}"`);

/** True if a binary file, given as one character per byte, is an export or holds a link. */
export const isExportedFile = (raw: string): boolean =>
  !namesScenarioFormat(raw) && (EXPORTED_FILE.test(raw) || /#v\d+\.[a-z]\.|#tour=/.test(raw));

/** Returns how many bytes to read of a file that begins with `text`. Reaching it means that the file is too large. */
export const maxBytesToRead = (text: string): number =>
  namesScenarioFormat(text) ? MAX_SCENARIO_BYTES + 1 : MAX_FILE_BYTES;

/**
 * Reads the run from a trace's header, or else from the first link in the text. Returns null if
 * there is neither.
 */
function parseExportedRun(text: string): Result<ParsedScenarioFile> | null {
  const traced = parseTraceHeader(text);
  if (traced) return traced.ok ? ok({ ...traced.value, ...NO_VIEW_STATE, lab: '' }) : traced;
  const opened = decodeFirstLink(text);
  if (!opened?.ok) return opened;
  const { link: content, ...metadata } = opened.value;
  const lab = String(content.ui['lab'] ?? '');
  return ok({ ...metadata, ...NO_VIEW_STATE, run: content.run, at: content.at, lab });
}

/** Matches a link and, if the next line holds nothing else, the wrapped end of its position. */
const FIRST_LINK = /(#v\d+\.[a-z]\.(?:&amp;|[^\s"',;<>])+)(\s*\n[> ]*[.\d]+(?:&\S*)?\s*$)?/m;

/**
 * Decodes the first link in the text, or returns null if there is none. A complete link is taken as
 * written, because the next line of an export could pass for its continuation. Any other link may
 * have been wrapped or escaped in transit.
 */
function decodeFirstLink(text: string): Result<DecodedLink> | null {
  const [, link, wrappedEnd] = FIRST_LINK.exec(text) ?? [];
  const asWritten = link === undefined ? null : decodeLink(link);
  const isComplete = asWritten?.ok && asWritten.value.link.at !== null && !wrappedEnd;
  const recovered = isComplete || findLinkInText(text) === '' ? null : decodeLink(text);
  return recovered?.ok ? recovered : asWritten;
}

function parseScenarioJson(text: string): Result<ParsedScenarioFile> {
  if (new TextEncoder().encode(text).length >= maxBytesToRead(text))
    return err('This file is too large to be a scenario.');
  const current = parseFileJson(text);
  if (!current.ok) return current;
  const shape = validateWithSchema(fileSchema, current.value, 'The file');
  if (!shape.ok) return shape;
  const { preset, about, seed, config, engine, interventions, lab, ...viewState } =
    shape.value.value;
  const opensAt = viewState.at === undefined ? ok(null) : parsePosition(viewState.at);
  if (!opensAt.ok) return opensAt;
  const acts: RawIntervention[] = [];
  for (const [index, { at: positionText, leftOut, ...act }] of interventions.entries()) {
    const at = parsePosition(positionText);
    if (!at.ok) return err(`Action ${index + 1}: ${at.problem}`);
    acts.push({ at: at.value, act, reason: leftOut });
  }
  const run = validateRun({
    preset,
    metadata: about,
    changes: config,
    engineVersion: engine,
    seed,
    interventions: acts,
  });
  if (!run.ok) return run;
  const { at, warnings } = findOpening(opensAt.value, run.value.value);
  const adjusted = shape.value.adjustments.concat(run.value.adjustments, warnings);
  const { rateUs = null, page = null, step } = viewState;
  return ok({ run: run.value.value, adjusted, madeWith: engine, lab, at, rateUs, page, step });
}

/**
 * Embeds a run in the standalone HTML template. Returns an error if the resulting page could not be
 * opened again.
 */
export function buildStandalonePage(
  templateHtml: string,
  run: Run,
  viewState: SavedViewState,
): Result<string> {
  const page = embedScenarioInHtml(templateHtml, serializeScenarioFile(run, '', viewState));
  const opened = parseScenarioFile(page);
  return opened.ok ? ok(page) : opened;
}

function parseFileJson(text: string): Result<unknown> {
  const parsed = parseJsonFile(text, SCENARIO_FILE_FORMAT);
  if (!parsed.ok && text.includes(SCENARIO_FILE_FORMAT))
    return err(
      `This scenario file has invalid JSON at ${parsed.problem}. Check the commas and quotes there.`,
    );
  const data = parsed.ok ? parsed.value : null;
  if (!isRecord(data) || data['format'] !== SCENARIO_FILE_FORMAT) {
    return err(
      `This is not a scenario file: it must be JSON with "format": "${SCENARIO_FILE_FORMAT}".`,
    );
  }
  const version = checkFormatVersion('file', Number(data['version']));
  return version.ok ? ok(data) : version;
}
