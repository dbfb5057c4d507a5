import * as v from 'valibot';
import { deepEqual } from '../../base/json-values.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { type ClusterConfig, clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { err, mapResults, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { isOptionalField } from '../acts/act-definition.ts';
import { actFieldSpecs, isActOp } from '../acts/acts.ts';
import { allActsOf } from '../acts/left-out.ts';
import { applyDiff, deepDiff } from '../json-diff.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';
import type { Run, Scenario } from '../run.ts';
import { nonNegativeInteger } from '../statements/value-schema.ts';
import { type LoadedRun, type RawIntervention, validateRun } from '../validate-run.ts';
import { validateWithSchema } from '../validation.ts';

/** Small UI settings stored in a link. They are opaque here and are interpreted by the app. */
export type LinkUiSettings = Readonly<Record<string, string | number | boolean | null>>;

/** The content of a link: a run, plus how to present it. */
export interface LinkContent {
  readonly run: Run;
  /** The position to open at, or null for the beginning. */
  readonly at: Position | null;
  readonly play: boolean;
  /** A plain-text title chosen by the sender, or '' for none. */
  readonly title: string;
  readonly ui: LinkUiSettings;
}

/** Sentinel for a position's `n` that means "after every event in that microsecond". */
const AFTER_ALL = -1;
export const MAX_UI_SETTINGS = 16;
const MAX_TITLE_LENGTH = 60;
/** Large enough to hold a Lab experiment with all of its settings. */
export const MAX_UI_VALUE_LENGTH = 200;

const ordinalSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(AFTER_ALL));
const uiValueSchema = v.union([
  v.pipe(v.string(), v.maxLength(MAX_UI_VALUE_LENGTH)),
  v.number(),
  v.boolean(),
  v.null(),
]);
const titleSchema = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, MAX_TITLE_LENGTH)),
);

/**
 * The payload of a version 1 link. The `unknown` fields are validated later, against the preset.
 */
const payloadSchema = v.strictObject({
  sc: v.string(),
  own: v.optional(v.record(v.string(), v.unknown())),
  seed: v.number(),
  cfg: v.optional(v.record(v.string(), v.unknown())),
  iv: v.optional(
    v.array(v.tupleWithRest([nonNegativeInteger, ordinalSchema, v.string()], v.unknown())),
  ),
  out: v.optional(v.array(v.strictTuple([nonNegativeInteger, v.string()]))),
  ev: nonNegativeInteger,
  title: v.optional(titleSchema),
  ui: v.optional(
    v.pipe(
      v.record(v.pipe(v.string(), v.maxLength(20)), uiValueSchema),
      v.maxEntries(MAX_UI_SETTINGS),
    ),
  ),
});

type Payload = v.InferInput<typeof payloadSchema>;
type InterventionTuple = NonNullable<Payload['iv']>[number];

/** A validated payload. It excludes the playback position, which is a separate URL parameter. */
type ParsedLinkPayload = LoadedRun & Pick<LinkContent, 'title' | 'ui'>;

export const scenarioMetadata = ({ config: _, ...about }: Scenario): Omit<Scenario, 'config'> =>
  about;

/**
 * Returns the preset that a scenario is encoded relative to: the one with the same ID, or else the
 * default. A diff cannot remove a setting, so the scenario must have all of that preset's settings.
 */
export function basePresetOf({ id, config }: Scenario): Scenario {
  const preset = findPreset(id);
  const hasAllSettings = preset && deepEqual(applyDiff(preset.config, config), config);
  return hasAllSettings ? preset : DEFAULT_RUN.scenario;
}

export const configDiffFromPreset = (base: Scenario, config: ClusterConfig): unknown =>
  deepDiff(clusterSettingsOf(base.config), clusterSettingsOf(config));

/** Converts link content to a JSON payload that holds only the differences from its preset. */
export function toLinkPayload({ run, title, ui }: LinkContent): object {
  const { scenario, seed, leftOut } = run;
  const interventions = allActsOf(run);
  const base = basePresetOf(scenario);
  return {
    sc: base.id,
    own: deepDiff(scenarioMetadata(base), scenarioMetadata(scenario)),
    seed,
    cfg: configDiffFromPreset(base, scenario.config),
    iv: interventions.length === 0 ? undefined : interventions.map(toInterventionTuple),
    out: leftOut?.map(({ index, reason }) => [index, reason]),
    ev: scenario.config.engine,
    title: title === '' ? undefined : title,
    ui: Object.keys(ui).length === 0 ? undefined : ui,
  };
}

/** Validates an untrusted payload and returns its content, or the first error found. */
export function parseLinkPayload(payload: unknown): Result<ParsedLinkPayload> {
  const shape = validateWithSchema(payloadSchema, payload, 'The link');
  if (!shape.ok) return shape;
  const { sc, own, seed, cfg, iv = [], out = [], ev, title = '', ui = {} } = shape.value.value;
  const acts = mapResults(iv, parseInterventionTuple);
  if (!acts.ok) return acts;
  if (out.some(([index]) => index >= iv.length))
    return err('The link leaves out an action that it does not contain.');
  const reasons = new Map(out);
  const interventions = acts.value.map((act, index) => ({ ...act, reason: reasons.get(index) }));
  const run = validateRun({
    preset: sc,
    metadata: own,
    seed,
    changes: cfg,
    engineVersion: ev,
    interventions,
  });
  if (!run.ok) return run;
  const adjusted = [...shape.value.adjustments, ...run.value.adjustments];
  return ok({ run: run.value.value, title, ui, adjusted, madeWith: ev });
}

/**
 * Encodes an intervention as `[timeUs, n, op, ...fields]`, with the act's fields in a fixed order.
 * An optional field that is absent is encoded as null, or left out if it is an appended one.
 */
function toInterventionTuple({ at, act }: Intervention): InterventionTuple {
  const n = at.n === endOfInstant(at.timeUs).n ? AFTER_ALL : at.n;
  const fields: Readonly<Record<string, unknown>> = { ...act };
  const values = Object.keys(actFieldSpecs(act.op)).map((field) => fields[field] ?? null);
  const count = Math.max(
    requiredValueCount(act.op),
    values.findLastIndex((each) => each !== null) + 1,
  );
  return [at.timeUs, n, act.op, ...values.slice(0, count)];
}

/** Optional fields that were added to a released act, and that its earlier links therefore lack. */
const APPENDED_FIELDS: Partial<Record<Act['op'], readonly string[]>> = {
  'add-instance': ['launchUs', 'mysqlReplica'],
  write: ['perSecond', 'appliers', 'logMb'],
  grow: ['count'],
};

const requiredValueCount = (op: Act['op']): number =>
  Object.keys(actFieldSpecs(op)).filter((field) => !APPENDED_FIELDS[op]?.includes(field)).length;

function parseInterventionTuple(
  [timeUs, n, op, ...values]: InterventionTuple,
  index: number,
): Result<RawIntervention> {
  const at: Position = n === AFTER_ALL ? endOfInstant(timeUs) : { timeUs, n };
  // Pass an unknown op through. Act validation rejects it later with a message that lists the valid
  // ops.
  if (!isActOp(op)) return ok({ at, act: { op } });
  const fields = Object.entries(actFieldSpecs(op));
  if (values.length < requiredValueCount(op) || values.length > fields.length) {
    const expected = formatCount(fields.length, 'value');
    return err(`Action ${index + 1}: "${op}" takes ${expected}, but got ${values.length}.`);
  }
  const named = fields.flatMap(([field, spec], i) =>
    (values[i] ?? null) === null && isOptionalField(spec) ? [] : [[field, values[i]] as const],
  );
  return ok({ at, act: { op, ...Object.fromEntries(named) } });
}
