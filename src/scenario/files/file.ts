import * as v from 'valibot';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { checkRun, type RawIntervention } from '../check-run.ts';
import { decodeLink } from '../links/link.ts';
import { aboutOf, baseOf, changesOf, MAX_UI_VALUE_LENGTH } from '../links/payload.ts';
import { FILE, upgraded } from '../links/versions.ts';
import { difference, isRecord } from '../plain.ts';
import { parsePosition, printPosition } from '../position.ts';
import { checked } from '../problems.ts';
import type { Run } from '../run.ts';
import { lenientJson } from './lenient-json.ts';
import { fileInPage, pageWith } from './run-page.ts';
import { tracedRun } from './traced-run.ts';

/** What a scenario file calls itself. */
export const FILE_FORMAT = 'redoscope-scenario';
const MAX_FILE_CHARACTERS = 1024 * 1024;

/** How somebody saw a run who saved it. */
export interface SavedViewState {
  /** The moment that it opens at; null for the beginning. */
  readonly at: Position | null;
  /** Simulated microseconds a second; null for the usual speed. */
  readonly rateUs: Micros | null;
  /** The address where Redoscope is published; null for none. */
  readonly page: string | null;
}

const NO_VIEW_STATE: SavedViewState = { at: null, rateUs: null, page: null };

/** A run as read from a file. */
export interface OpenedFile extends SavedViewState {
  readonly run: Run;
  readonly adjusted: readonly string[];
  /** The engine it was made with. */
  readonly madeWith: number;
  /** What the laboratory is asked about the run; '' for nothing. */
  readonly lab: string;
}

const NO_RUN = 'This HTML file contains no run. Only HTML files saved by Redoscope can be opened.';

const anything = v.record(v.string(), v.unknown());

/** Version 1. Only `format`, `version` and `preset` have to be there. */
const fileSchema = v.strictObject({
  format: v.literal(FILE_FORMAT),
  version: v.number(),
  engine: v.optional(v.pipe(v.number(), v.safeInteger()), ENGINE_VERSION),
  preset: v.string(),
  about: v.optional(anything),
  seed: v.optional(v.number(), 1),
  config: v.optional(anything),
  interventions: v.optional(v.array(v.looseObject({ at: v.string() })), []),
  lab: v.optional(v.pipe(v.string(), v.maxLength(MAX_UI_VALUE_LENGTH)), ''),
  at: v.optional(v.string()),
  rateUs: v.optional(v.pipe(v.number(), v.minValue(1), v.maxValue(1e9))),
  page: v.optional(v.pipe(v.string(), v.regex(/^https?:\/\//))),
});

/** A run as a file that a person can read and change: what differs from a preset, and what was done. */
export function printFile(
  { scenario, seed, interventions }: Run,
  lab = '',
  { at, rateUs, page } = NO_VIEW_STATE,
): string {
  const base = baseOf(scenario);
  const file: v.InferInput<typeof fileSchema> = {
    format: FILE_FORMAT,
    version: FILE.version,
    engine: scenario.config.engine,
    preset: base.id,
    ...present('about', difference(aboutOf(base), aboutOf(scenario))),
    seed,
    ...present('config', changesOf(base, scenario.config)),
    interventions: interventions.map(({ at, act }) => ({ at: printPosition(at), ...act })),
    ...(lab === '' ? {} : { lab }),
    ...(at === null ? {} : { at: printPosition(at) }),
    ...(rateUs === null ? {} : { rateUs }),
    ...(page === null ? {} : { page }),
  };
  const text = JSON.stringify(file, null, 2);
  // Many rows with every value on a line of its own may be more than opens again.
  return `${text.length < MAX_FILE_CHARACTERS ? text : JSON.stringify(file)}\n`;
}

const present = (name: string, value: unknown): object =>
  value === undefined ? {} : { [name]: value };

/** Reads a scenario file, the one in a page, or the run of an export. Nothing in it is trusted; what is wrong is said in a sentence. */
export function parseFile(input: string): Result<OpenedFile> {
  const isPage = input.trimStart().startsWith('<');
  const text = isPage ? fileInPage(input) : input;
  const exported = text.includes(FILE_FORMAT) ? null : fromExport(input);
  if (exported) return exported;
  if (isPage && text === '') return err(NO_RUN);
  return fromScenario(text);
}

/** The run that a trace begins with, or that of the link in any other file; null where there is neither. */
function fromExport(text: string): Result<OpenedFile> | null {
  const traced = tracedRun(text);
  if (traced) return traced.ok ? ok({ ...traced.value, ...NO_VIEW_STATE, lab: '' }) : traced;
  const [link] = /#v\d+\.[a-z]\.(?:&amp;|[^\s"',;<>])+/.exec(text) ?? [];
  if (link === undefined) return null;
  const opened = decodeLink(link);
  if (!opened.ok) return opened;
  const { link: content, ...remarks } = opened.value;
  const lab = String(content.ui['lab'] ?? '');
  return ok({ ...remarks, ...NO_VIEW_STATE, run: content.run, at: content.at, lab });
}

function fromScenario(text: string): Result<OpenedFile> {
  if (text.length > MAX_FILE_CHARACTERS) return err('This file is too large to be a scenario.');
  const current = presentVersion(text);
  if (!current.ok) return current;
  const shape = checked(fileSchema, current.value, 'The file');
  if (!shape.ok) return shape;
  const { preset, about, seed, config, engine, interventions, lab, ...viewState } =
    shape.value.value;
  const opensAt = viewState.at === undefined ? ok(null) : parsePosition(viewState.at);
  if (!opensAt.ok) return opensAt;
  const acts: RawIntervention[] = [];
  for (const [index, { at: moment, ...act }] of interventions.entries()) {
    const at = parsePosition(moment);
    if (!at.ok) return err(`Action ${index + 1}: ${at.problem}`);
    acts.push({ at: at.value, act });
  }
  const run = checkRun({
    preset,
    metadata: about,
    changes: config,
    madeWith: engine,
    seed,
    interventions: acts,
  });
  if (!run.ok) return run;
  const adjusted = [...shape.value.adjusted, ...run.value.adjusted];
  const { rateUs = null, page = null } = viewState;
  const at = opensAt.value;
  return ok({ run: run.value.value, adjusted, madeWith: engine, lab, at, rateUs, page });
}

/** An empty page with a run in it; or why it could not open that run again. */
export function printPage(empty: string, run: Run, viewState: SavedViewState): Result<string> {
  const page = pageWith(empty, printFile(run, '', viewState));
  const opened = parseFile(page);
  return opened.ok ? ok(page) : opened;
}

/** The file's data as the present version has them. */
function presentVersion(text: string): Result<unknown> {
  const read = lenientJson(text);
  if (!read.ok && text.includes(FILE_FORMAT))
    return err(
      `This scenario file has invalid JSON at ${read.problem}. Check the commas and quotes there.`,
    );
  const data = read.ok ? read.value : null;
  if (!isRecord(data) || data['format'] !== FILE_FORMAT) {
    return err(`This is not a scenario file: it must be JSON with "format": "${FILE_FORMAT}".`);
  }
  return upgraded(FILE, Number(data['version']), data);
}
