import * as v from 'valibot';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { type ClusterConfig, clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { actFieldSpecs, isActOp } from '../acts/acts.ts';
import { deepDiff } from '../json-values.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';
import type { Run, Scenario } from '../run.ts';
import { type RawIntervention, validateRun } from '../validate-run.ts';
import { validateWithSchema } from '../validation.ts';

/** Small settings of the page that a link may carry; what they mean is the page's business. */
export type LinkUiSettings = Readonly<Record<string, string | number | boolean | null>>;

/** Everything a link says. */
export interface LinkContent {
  readonly run: Run;
  /** The moment it opens at; null for the beginning. */
  readonly at: Position | null;
  readonly play: boolean;
  /** What the sender calls it, as plain text; '' for nothing. */
  readonly title: string;
  readonly ui: LinkUiSettings;
}

/** In place of n: after every event of that microsecond. */
const AFTER_ALL = -1;
const MAX_UI_SETTINGS = 16;
const MAX_TITLE_LENGTH = 60;
/** A question to the laboratory with all its settings fits. */
export const MAX_UI_VALUE_LENGTH = 200;

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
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

/** The payload of a version 1 link. What is `unknown` here is checked against the preset. */
const payloadSchema = v.strictObject({
  sc: v.string(),
  own: v.optional(v.record(v.string(), v.unknown())),
  seed: v.number(),
  cfg: v.optional(v.record(v.string(), v.unknown())),
  iv: v.optional(
    v.array(v.tupleWithRest([nonNegativeInteger, ordinalSchema, v.string()], v.unknown())),
  ),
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

/** What a payload means, before anybody asks where to open it. */
export interface ParsedLinkPayload {
  readonly run: Run;
  readonly title: string;
  readonly ui: LinkUiSettings;
  readonly adjusted: readonly string[];
  readonly madeWith: number;
}

/** What a scenario says of itself. */
export const scenarioMetadata = ({ config: _, ...about }: Scenario): Omit<Scenario, 'config'> =>
  about;

/** The preset a scenario is told by its differences from. */
export const basePresetOf = (scenario: Scenario): Scenario =>
  findPreset(scenario.id) ?? DEFAULT_RUN.scenario;

/** What a configuration sets otherwise than a preset. */
export const configDiffFromPreset = (base: Scenario, config: ClusterConfig): unknown =>
  deepDiff(clusterSettingsOf(base.config), clusterSettingsOf(config));

/** A link as plain data: only what differs from its preset. */
export function toLinkPayload({ run, title, ui }: LinkContent): object {
  const { scenario, seed, interventions } = run;
  const base = basePresetOf(scenario);
  return {
    sc: base.id,
    own: deepDiff(scenarioMetadata(base), scenarioMetadata(scenario)),
    seed,
    cfg: configDiffFromPreset(base, scenario.config),
    iv: interventions.length === 0 ? undefined : interventions.map(toInterventionTuple),
    ev: scenario.config.engine,
    title: title === '' ? undefined : title,
    ui: Object.keys(ui).length === 0 ? undefined : ui,
  };
}

/** What plain data from outside mean, or the first thing that is wrong with them. */
export function parseLinkPayload(payload: unknown): Result<ParsedLinkPayload> {
  const shape = validateWithSchema(payloadSchema, payload, 'The link');
  if (!shape.ok) return shape;
  const { sc, own: metadata, seed, cfg, iv = [], ev, title = '', ui = {} } = shape.value.value;
  const acts = iv.map(parseInterventionTuple);
  const invalid = acts.find((act) => !act.ok);
  if (invalid !== undefined && !invalid.ok) return invalid;
  const interventions = acts.flatMap((act) => (act.ok ? [act.value] : []));
  const run = validateRun({
    preset: sc,
    metadata,
    seed,
    changes: cfg,
    engineVersion: ev,
    interventions,
  });
  if (!run.ok) return run;
  const adjusted = [...shape.value.adjustments, ...run.value.adjustments];
  return ok({ run: run.value.value, title, ui, adjusted, madeWith: ev });
}

/** An intervention as [µs, n, op, …its fields in order]. */
function toInterventionTuple({ at, act }: Intervention): InterventionTuple {
  const n = at.n === endOfInstant(at.timeUs).n ? AFTER_ALL : at.n;
  const fields: Readonly<Record<string, unknown>> = { ...act };
  return [
    at.timeUs,
    n,
    act.op,
    ...Object.keys(actFieldSpecs(act.op)).map((field) => fields[field]),
  ];
}

function parseInterventionTuple(
  [timeUs, n, op, ...values]: InterventionTuple,
  index: number,
): Result<RawIntervention> {
  const at: Position = n === AFTER_ALL ? endOfInstant(timeUs) : { timeUs, n };
  // An unknown op is refused by name, with all others that are there, when the act is checked.
  if (!isActOp(op)) return ok({ at, act: { op } });
  const fields = Object.keys(actFieldSpecs(op));
  if (values.length !== fields.length) {
    const expected = formatCount(fields.length, 'value');
    return err(`Action ${index + 1}: "${op}" takes ${expected}, but got ${values.length}.`);
  }
  const named = fields.map((field, i) => [field, values[i]] as const);
  return ok({ at, act: { op, ...Object.fromEntries(named) } });
}
