import * as v from 'valibot';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { type ClusterConfig, clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { isOp, takesOf } from '../acts/acts.ts';
import { checkRun, type RawIntervention } from '../check-run.ts';
import { difference } from '../plain.ts';
import { DEFAULT_RUN, presetOf } from '../presets.ts';
import { checked } from '../problems.ts';
import type { Run, Scenario } from '../run.ts';

/** Small settings of the page that a link may carry; what they mean is the page's business. */
export type LinkUi = Readonly<Record<string, string | number | boolean | null>>;

/** Everything a link says. */
export interface LinkContent {
  readonly run: Run;
  /** The moment it opens at; null for the beginning. */
  readonly at: Position | null;
  readonly play: boolean;
  /** What the sender calls it, as plain text; '' for nothing. */
  readonly title: string;
  readonly ui: LinkUi;
}

/** In place of n: after every event of that microsecond. */
const AFTER_ALL = -1;
const MAX_UI_SETTINGS = 16;
const LONGEST_TITLE = 60;
/** A question to the laboratory with all its settings fits. */
export const MAX_UI_VALUE_LENGTH = 200;

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const ordinal = v.pipe(v.number(), v.safeInteger(), v.minValue(AFTER_ALL));
const small = v.union([
  v.pipe(v.string(), v.maxLength(MAX_UI_VALUE_LENGTH)),
  v.number(),
  v.boolean(),
  v.null(),
]);
const title = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, LONGEST_TITLE)),
);

/** The payload of a version 1 link. What is `unknown` here is checked against the preset. */
const payloadSchema = v.strictObject({
  sc: v.string(),
  own: v.optional(v.record(v.string(), v.unknown())),
  seed: v.number(),
  cfg: v.optional(v.record(v.string(), v.unknown())),
  iv: v.optional(v.array(v.tupleWithRest([nonNegativeInteger, ordinal, v.string()], v.unknown()))),
  ev: nonNegativeInteger,
  title: v.optional(title),
  ui: v.optional(
    v.pipe(v.record(v.pipe(v.string(), v.maxLength(20)), small), v.maxEntries(MAX_UI_SETTINGS)),
  ),
});

type Payload = v.InferInput<typeof payloadSchema>;
type Row = NonNullable<Payload['iv']>[number];

/** What a payload means, before anybody asks where to open it. */
export interface OpenedPayload {
  readonly run: Run;
  readonly title: string;
  readonly ui: LinkUi;
  readonly adjusted: readonly string[];
  readonly madeWith: number;
}

/** What a scenario says of itself. */
export const aboutOf = ({ config: _, ...about }: Scenario): Omit<Scenario, 'config'> => about;

/** The preset a scenario is told by its differences from. */
export const baseOf = (scenario: Scenario): Scenario =>
  presetOf(scenario.id) ?? DEFAULT_RUN.scenario;

/** What a configuration sets otherwise than a preset. */
export const changesOf = (base: Scenario, config: ClusterConfig): unknown =>
  difference(clusterSettingsOf(base.config), clusterSettingsOf(config));

/** A link as plain data: only what differs from its preset. */
export function toPayload({ run, title, ui }: LinkContent): object {
  const { scenario, seed, interventions } = run;
  const base = baseOf(scenario);
  return {
    sc: base.id,
    own: difference(aboutOf(base), aboutOf(scenario)),
    seed,
    cfg: changesOf(base, scenario.config),
    iv: interventions.length === 0 ? undefined : interventions.map(rowOf),
    ev: scenario.config.engine,
    title: title === '' ? undefined : title,
    ui: Object.keys(ui).length === 0 ? undefined : ui,
  };
}

/** What plain data from outside mean, or the first thing that is wrong with them. */
export function fromPayload(payload: unknown): Result<OpenedPayload> {
  const shape = checked(payloadSchema, payload, 'The link');
  if (!shape.ok) return shape;
  const { sc, own: metadata, seed, cfg, iv = [], ev, title = '', ui = {} } = shape.value.value;
  const acts = iv.map(interventionOf);
  const broken = acts.find((act) => !act.ok);
  if (broken !== undefined && !broken.ok) return broken;
  const interventions = acts.flatMap((act) => (act.ok ? [act.value] : []));
  const run = checkRun({ preset: sc, metadata, seed, changes: cfg, madeWith: ev, interventions });
  if (!run.ok) return run;
  const adjusted = [...shape.value.adjusted, ...run.value.adjusted];
  return ok({ run: run.value.value, title, ui, adjusted, madeWith: ev });
}

/** An intervention as [µs, n, op, …its fields in order]. */
function rowOf({ at, act }: Intervention): Row {
  const n = at.n === endOfInstant(at.timeUs).n ? AFTER_ALL : at.n;
  const fields: Readonly<Record<string, unknown>> = { ...act };
  return [at.timeUs, n, act.op, ...Object.keys(takesOf(act.op)).map((field) => fields[field])];
}

function interventionOf([timeUs, n, op, ...values]: Row, index: number): Result<RawIntervention> {
  const at: Position = n === AFTER_ALL ? endOfInstant(timeUs) : { timeUs, n };
  // An unknown op is refused by name, with all others that are there, when the act is checked.
  if (!isOp(op)) return ok({ at, act: { op } });
  const fields = Object.keys(takesOf(op));
  if (values.length !== fields.length) {
    const takes = formatCount(fields.length, 'value');
    return err(`Action ${index + 1}: "${op}" takes ${takes}, but got ${values.length}.`);
  }
  const named = fields.map((field, i) => [field, values[i]] as const);
  return ok({ at, act: { op, ...Object.fromEntries(named) } });
}
