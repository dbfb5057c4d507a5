import { isRecord } from '../../base/json-values.ts';
import { restoreEngine } from '../../lessons/released/stored-run.ts';
import {
  namesScenarioFormat,
  parseScenarioFile,
  SCENARIO_FILE_FORMAT,
} from '../../scenario/files/file.ts';
import { namesTourFormat } from '../../scenario/files/tour-file.ts';
import { decodeLink, findLinkInText } from '../../scenario/links/link.ts';
import { collectLoadWarnings } from '../../scenario/links/load-warnings.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { DEFAULT_RUN, findPreset, PRESETS } from '../../scenario/presets.ts';
import { formatTruncatedList, quoteValue } from '../../scenario/quote.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import { type RawIntervention, type RawRun, validateRun } from '../../scenario/validate-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { RUN_LIMITS } from '../../sim/aurora/run-limits.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, mapResults, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { parseDestinationArg, parsePositionArg } from './console-arguments.ts';

/** Parses the runs and acts passed to the console API. This module is loaded on first use. */

/**
 * A run parsed from a preset ID, link, file, or object. `at` is the position to open it at, or null
 * if the source has none.
 */
export interface ParsedRunSource {
  readonly run: Run;
  readonly at: Position | null;
  /** Warnings about input that had to be adjusted, one sentence each. */
  readonly remarks: readonly string[];
}

export function parseRunSource(input: unknown): Result<ParsedRunSource> {
  if (typeof input === 'string') return parseRunText(input);
  const source = tryJsonClone(input);
  if (!isRecord(source)) return err(`${quoteValue(input)} is not a preset, link, or scenario.`);
  if (source['format'] === SCENARIO_FILE_FORMAT) {
    return parseRunFile(JSON.stringify(source));
  }
  const raw = toRawRun('scenario' in source ? source : { scenario: source });
  if (!raw.ok) return raw;
  const run = validateRun(raw.value);
  if (!run.ok) return run;
  const { value, adjustments } = run.value;
  return ok({
    run: value,
    at: null,
    remarks: collectLoadWarnings(value, adjustments, raw.value.engineVersion),
  });
}

function parseRunFile(text: string): Result<ParsedRunSource> {
  const file = parseScenarioFile(text);
  if (!file.ok) return file;
  const { run, at, adjusted, madeWith } = file.value;
  return ok({ run, at, remarks: collectLoadWarnings(run, adjusted, madeWith) });
}

/**
 * Returns a deep JSON copy of the value, or null if it cannot be serialized, for example because it
 * is circular.
 */
function tryJsonClone(value: unknown): unknown {
  try {
    return JSON.parse(JSON.stringify(value) ?? 'null');
  } catch {
    return null;
  }
}

/** Matches the start of JSON, of a comment or of an HTML page. */
const FILE_START_PATTERN = /^\s*(?:[{<]|\/[/*])/;

function parseRunText(text: string): Result<ParsedRunSource> {
  const opening = findPresetRun(text);
  if (opening) return ok({ ...opening, remarks: [] });
  const file = parseRunFile(text);
  const isFile =
    namesScenarioFormat(text) ||
    namesTourFormat(text) ||
    (FILE_START_PATTERN.test(text) && findLinkInText(text) === '');
  if (file.ok || isFile) return file;
  // What remains is a URL with an empty fragment, or text that needs a more fitting error message.
  if (!text.includes('#') && findLinkInText(text) === '') {
    const presetIds = formatTruncatedList(PRESETS.map(({ id }) => id));
    return err(`${quoteValue(text)} is not a link or a preset. Available presets: ${presetIds}.`);
  }
  const link = decodeLink(text);
  if (!link.ok) return link;
  const { link: content, adjusted, madeWith } = link.value;
  const { run, at } = content;
  return ok({ run, at, remarks: collectLoadWarnings(run, adjusted, madeWith) });
}

/** Converts the result of `run()`, or a subset of its fields, to a `RawRun` for validation. */
function toRawRun(source: { readonly [key: string]: unknown }): Result<RawRun> {
  const { scenario, seed = DEFAULT_RUN.seed, interventions = [], leftOut = [] } = source;
  if (typeof seed !== 'number') return err(`The seed ${quoteValue(seed)} is not a number.`);
  if (!Array.isArray(interventions)) return err('"interventions" must be an array.');
  const input = isRecord(scenario) ? scenario : { id: scenario };
  const { config, id, ...metadata } = input;
  const { engineVersion, changes } = splitEngineVersion(config, source['engine']);
  const kept = mapResults(interventions, toRawIntervention);
  const acts = kept.ok ? insertLeftOut(kept.value, leftOut) : kept;
  if (!acts.ok) return acts;
  const scenarioId = typeof id === 'string' ? id : '';
  const preset = findPreset(scenarioId);
  return ok({
    preset: preset ? scenarioId : config === undefined ? scenarioId : DEFAULT_RUN.scenario.id,
    metadata: preset ? metadata : { ...metadata, ...(scenarioId === '' ? {} : { id: scenarioId }) },
    changes,
    engineVersion,
    seed,
    interventions: acts.value,
  });
}

/** A trace's header names its engine beside the scenario. */
function splitEngineVersion(
  config: unknown,
  ofHeader: unknown,
): Pick<RawRun, 'engineVersion' | 'changes'> {
  if (!isRecord(config)) return { engineVersion: ENGINE_VERSION, changes: config ?? {} };
  const { engine = ofHeader ?? restoreEngine(config), ...changes } = config;
  return typeof engine === 'number'
    ? { engineVersion: engine, changes }
    : { engineVersion: ENGINE_VERSION, changes: config };
}

function insertLeftOut(
  kept: RawRun['interventions'],
  leftOut: unknown,
): Result<RawRun['interventions']> {
  const problem = err('"leftOut" must be an array of {at, act, reason, index}.');
  if (!Array.isArray(leftOut) || !leftOut.every(isRecord)) return problem;
  const acts = [...kept];
  for (const { index, reason, ...rest } of leftOut) {
    if (typeof index !== 'number' || reason === undefined) return problem;
    const intervention = toRawIntervention(rest);
    if (!intervention.ok) return intervention;
    acts.splice(index, 0, { ...intervention.value, reason });
  }
  return ok(acts);
}

function toRawIntervention(input: unknown): Result<RawIntervention> {
  if (!isRecord(input))
    return err(`${quoteValue(input)} is not a valid intervention. Pass {at, act}.`);
  const position = parsePositionArg(input['at']);
  return position.ok ? ok({ at: position.value, act: input['act'] }) : position;
}

/**
 * Parses a bare act or an `{at, act}` intervention, and validates it against the run's scenario.
 */
export function parseInterventionArg(
  input: unknown,
  run: Run,
  now: Position,
): Result<InterventionRequest> {
  const json = tryJsonClone(input);
  const intervention = isRecord(json) && 'act' in json ? json : { act: json };
  const { act, at } = intervention as { readonly act: unknown; readonly at?: unknown };
  const position = at === undefined ? ok(null) : parseDestinationArg(at);
  if (!position.ok) return position;
  const { scenario, seed } = run;
  // The instances that the run has added by then are valid targets too.
  const earlier = interventionsUpTo(run, position.value ?? now);
  const additions = earlier.map((each) => each.act).filter(({ op }) => op === 'add-instance');
  const interventions = [act, ...additions].map((each) => ({ at: endOfInstant(0), act: each }));
  const raw = toRawRun({ scenario, seed });
  if (!raw.ok) return raw;
  const validated = validateRun({ ...raw.value, interventions }, 'The action');
  if (!validated.ok) return validated;
  const [first] = validated.value.value.interventions;
  if (!first) return err('No action was given.');
  return RUN_LIMITS.countAllowed([...earlier, first]) === earlier.length
    ? err(`The action would exceed the run’s limit of ${RUN_LIMITS.names.interventions}.`)
    : ok({ act: first.act, at: position.value });
}

export interface InterventionRequest {
  readonly act: Act;
  readonly at: Position | null;
}
