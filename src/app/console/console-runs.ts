import { type RawRun, validateRun } from '../../scenario/check-run.ts';
import { FIELDS_SINCE_ENGINE_5 } from '../../scenario/config-schema.ts';
import { parseScenarioFile, SCENARIO_FILE_FORMAT } from '../../scenario/files/file.ts';
import { decodeLink, findLinkInText } from '../../scenario/links/link.ts';
import { collectLoadWarnings } from '../../scenario/links/remarks.ts';
import { findPresetRun } from '../../scenario/openings.ts';
import { isRecord } from '../../scenario/plain.ts';
import { DEFAULT_RUN, findPreset, PRESETS } from '../../scenario/presets.ts';
import { formatTruncatedList, quoteValue } from '../../scenario/quoted.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { readPosition } from './console-arguments.ts';

/** Runs and acts as people give them to the developer console. Loaded when the first one is given. */

/** A run opened by preset, link, file or value; with the moment a link names. */
export interface Opened {
  readonly run: Run;
  readonly at: Position | null;
  /** What could not be taken as it was, one sentence each. */
  readonly remarks: readonly string[];
}

export function readRun(input: unknown): Result<Opened> {
  if (typeof input === 'string') return fromText(input);
  const source = tryJsonClone(input);
  if (!isRecord(source)) return err(`${quoteValue(input)} is not a preset, link, or scenario.`);
  if (source['format'] === SCENARIO_FILE_FORMAT) {
    return fromFile(JSON.stringify(source));
  }
  const raw = rawRun('scenario' in source ? source : { scenario: source });
  const run = raw.ok ? validateRun(raw.value) : raw;
  return run.ok ? ok({ run: run.value.value, at: null, remarks: run.value.adjustments }) : run;
}

function fromFile(text: string): Result<Opened> {
  const file = parseScenarioFile(text);
  if (!file.ok) return file;
  const { run, at, adjusted, madeWith } = file.value;
  return ok({ run, at, remarks: collectLoadWarnings(adjusted, madeWith) });
}

/** A value as data of its own; null for what is none, like an object that has itself in it. */
function tryJsonClone(value: unknown): unknown {
  try {
    return JSON.parse(JSON.stringify(value) ?? 'null');
  } catch {
    return null;
  }
}

/** The text of a scenario file, or of a page with one in it, whatever an editor has put before it. */
const IS_FILE = /^\s*(?:\{|<!doctype)/i;

function fromText(text: string): Result<Opened> {
  const opening = findPresetRun(text);
  if (opening) return ok({ ...opening, remarks: [] });
  if (IS_FILE.test(text)) {
    const file = fromFile(text.trimStart());
    // A link may stand in data of somebody else's.
    if (file.ok || findLinkInText(text) === '') return file;
  }
  if (!text.includes('#') && findLinkInText(text) === '') {
    const presetIds = formatTruncatedList(PRESETS.map(({ id }) => id));
    return err(`${quoteValue(text)} is not a link or a preset. Available presets: ${presetIds}.`);
  }
  const link = decodeLink(text);
  if (!link.ok) return link;
  const { run, at } = link.value.link;
  return ok({ run, at, remarks: collectLoadWarnings(link.value.adjusted, link.value.madeWith) });
}

/** A run as `run()` gives it, or parts of one, as a description to be checked. */
function rawRun(source: { readonly [key: string]: unknown }): Result<RawRun> {
  const { scenario, seed = DEFAULT_RUN.seed, interventions = [] } = source;
  if (typeof seed !== 'number') return err(`The seed ${quoteValue(seed)} is not a number.`);
  if (!Array.isArray(interventions)) return err('"interventions" must be an array.');
  const input = isRecord(scenario) ? scenario : { id: scenario };
  const { config, id, ...about } = input;
  const { engineVersion, changes } = engineAndChanges(config);
  const acts = rawInterventions(interventions);
  if (!acts.ok) return acts;
  const named = typeof id === 'string' ? id : '';
  const preset = findPreset(named);
  return ok({
    preset: preset ? named : config === undefined ? named : DEFAULT_RUN.scenario.id,
    metadata: preset ? about : { ...about, ...(named === '' ? {} : { id: named }) },
    changes,
    engineVersion,
    seed,
    interventions: acts.value,
  });
}

/** A configuration that says no engine although it is whole is what `run()` gave when there was no choice of them. */
function engineAndChanges(config: unknown): Pick<RawRun, 'engineVersion' | 'changes'> {
  if (!isRecord(config)) return { engineVersion: ENGINE_VERSION, changes: config ?? {} };
  const { engine, ...changes } = config;
  if (typeof engine === 'number') return { engineVersion: engine, changes };
  const isComplete = Object.keys(clusterSettingsOf(DEFAULT_RUN.scenario.config)).every(
    (name) => name in config || name in FIELDS_SINCE_ENGINE_5,
  );
  return { engineVersion: isComplete ? 2 : ENGINE_VERSION, changes: config };
}

function rawInterventions(input: readonly unknown[]): Result<RawRun['interventions']> {
  const acts: RawRun['interventions'][number][] = [];
  for (const act of input) {
    const placed = rawIntervention(act);
    if (!placed.ok) return placed;
    acts.push(placed.value);
  }
  return ok(acts);
}

function rawIntervention(input: unknown): Result<RawRun['interventions'][number]> {
  if (!isRecord(input))
    return err(`${quoteValue(input)} is not a valid intervention. Pass {at, act}.`);
  const position = readPosition(input['at']);
  return position.ok ? ok({ at: position.value, act: input['act'] }) : position;
}

/** One act, or an intervention with its place, for the run at hand. */
export function readIntervention(input: unknown, run: Run): Result<Intervening> {
  const json = tryJsonClone(input);
  const placed = isRecord(json) && 'act' in json ? json : { act: json };
  const { act, at } = placed as { readonly act: unknown; readonly at?: unknown };
  const position = at === undefined ? ok(null) : readPosition(at);
  if (!position.ok) return position;
  const { scenario, seed } = run;
  const interventions = [{ at: endOfInstant(0), act }];
  const raw = rawRun({ scenario, seed });
  if (!raw.ok) return raw;
  const validated = validateRun({ ...raw.value, interventions }, 'The action');
  if (!validated.ok) return validated;
  const [first] = validated.value.value.interventions;
  return first ? ok({ act: first.act, at: position.value }) : err('No action was given.');
}

export interface Intervening {
  readonly act: Act;
  readonly at: Position | null;
}
