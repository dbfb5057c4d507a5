import * as v from 'valibot';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { type ClusterConfig, clusterSettingsOf } from '../sim/aurora/settings/config.ts';
import { supportedEngineVersion } from '../sim/aurora/settings/engine-version.ts';
import {
  AZS,
  CLUSTER_ENDPOINT,
  hostIds,
  MAX_REPLICAS,
  RESTORED_INSTANCE_ID,
} from '../sim/aurora/volume/topology.ts';
import { bootstrapVolume } from '../sim/database/volume.ts';
import { InvariantError } from '../sim/engine/assert.ts';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { comparePositions, type Position } from '../sim/engine/time.ts';
import { formatNumber } from '../text/format.ts';
import { actSchema } from './act-schema.ts';
import type { Aim } from './acts/act-kind.ts';
import { isOp, OPS, takesOf } from './acts/acts.ts';
import { configSchema } from './config-schema.ts';
import { difference, isRecord, isTooDeep, withChanges } from './plain.ts';
import { PRESETS, presetOf } from './presets.ts';
import { type Checked, checked, tooDeep } from './problems.ts';
import { quoted, shortList } from './quoted.ts';
import './load-all-modules.ts';
import { MAX_INTERVENTIONS, type Run, type Scenario } from './run.ts';

/** A run as somebody outside describes it: a preset, and what is different from it. */
export interface RawRun {
  readonly preset: string;
  readonly metadata: unknown;
  readonly changes: unknown;
  /** The version of the engine that made it. */
  readonly madeWith: number;
  readonly seed: number;
  readonly interventions: readonly RawIntervention[];
}

export interface RawIntervention {
  readonly at: Position;
  readonly act: unknown;
}

/** One day of simulated time. */
const LONGEST_US = 86_400_000_000;

const text = (longest: number) =>
  v.pipe(
    v.string(),
    v.transform((input) => input.slice(0, longest)),
  );

/** What a scenario says of itself, beside its configuration. */
const aboutSchema = v.strictObject({
  id: text(60),
  title: text(60),
  says: text(200),
  lengthUs: v.pipe(
    v.number(),
    v.transform((input) => Math.min(Math.max(Math.round(input), 1), LONGEST_US)),
  ),
});

/** The run that a description means, or the first thing that is wrong with it. */
export function checkRun(raw: RawRun, actName?: string): Result<Checked<Run>> {
  if (isTooDeep(raw)) return err(tooDeep('The scenario'));
  const preset = presetOf(raw.preset);
  if (preset === undefined) {
    const presetIds = shortList(PRESETS.map(({ id }) => id));
    return err(`Unknown scenario ${quoted(raw.preset)}. Available scenarios: ${presetIds}.`);
  }
  const scenario = checkScenario(preset, raw);
  if (!scenario.ok) return scenario;
  const acts = checkInterventions(raw.interventions, scenario.value.value.config, actName);
  if (!acts.ok) return acts;
  if (Number.isNaN(raw.seed)) return err('The seed must be a whole number.');
  const seed = Math.min(Math.max(Math.round(raw.seed), 0), 0xffff_ffff);
  const run: Run = { scenario: scenario.value.value, seed, interventions: acts.value.value };
  const reseeded = seed === raw.seed ? [] : [`The seed was adjusted from ${raw.seed} to ${seed}.`];
  const adjusted = [...scenario.value.adjusted, ...reseeded, ...acts.value.adjusted];
  return ok({ value: run, adjusted });
}

function checkScenario(
  preset: Scenario,
  { metadata, changes, madeWith }: RawRun,
): Result<Checked<Scenario>> {
  const { config: base, ...rest } = preset;
  const about = checked(aboutSchema, withChanges(rest, metadata), 'The scenario');
  if (!about.ok) return about;
  const read = checked(
    configSchema,
    withChanges(clusterSettingsOf(base), changes),
    'The configuration',
  );
  if (!read.ok) return read;
  const config = reusePresetVolume(base, {
    ...read.value.value,
    engine: supportedEngineVersion(madeWith),
  });
  const problem = problemOfVolume(base, config);
  if (problem !== null) return err(problem);
  return ok({
    value: { ...about.value.value, config },
    adjusted: [...about.value.adjusted, ...read.value.adjusted],
  });
}

/** The preset's very volume where it says the same: what it begins with is known by that. */
const reusePresetVolume = (preset: ClusterConfig, config: ClusterConfig): ClusterConfig =>
  difference(preset.volume, config.volume) === undefined
    ? { ...config, volume: preset.volume }
    : config;

/** Whether the data fit: the only way to know is to build the volume, so only a changed one is. */
function problemOfVolume(preset: ClusterConfig, config: ClusterConfig): string | null {
  const shape = ({ volume, groups, pagesPerGroup }: ClusterConfig) =>
    ({ volume, groups, pagesPerGroup }) as const;
  if (difference(shape(preset), shape(config)) === undefined) return null;
  try {
    bootstrapVolume(config.volume, config);
    return null;
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    return 'The volume cannot be built: its tables are invalid or do not fit. Check them, or increase "groups" or "pagesPerGroup".';
  }
}

function checkInterventions(
  raw: readonly RawIntervention[],
  config: ClusterConfig,
  actName: string | undefined,
): Result<Checked<readonly Intervention[]>> {
  if (raw.length > MAX_INTERVENTIONS) {
    return err(
      `The run has ${formatNumber(raw.length)} actions, and the limit is ${formatNumber(MAX_INTERVENTIONS)}.`,
    );
  }
  const interventions: Intervention[] = [];
  const adjusted: string[] = [];
  // Only the run can tell which replicas these interventions create.
  const addsInstances = raw.some(({ act }) => isRecord(act) && act['op'] === 'add-instance');
  const grown = addsInstances ? { ...config, replicas: MAX_REPLICAS } : config;
  for (const [index, { at, act }] of raw.entries()) {
    const where = actName ?? `Action ${index + 1}`;
    const one = checkAct(act, grown, where);
    if (!one.ok) return one;
    if (at.timeUs > LONGEST_US)
      return err(`${where} is scheduled after the one-day limit of a run.`);
    interventions.push({ at, act: one.value.value });
    adjusted.push(...one.value.adjusted);
  }
  // Stable, so that those at one position stay in the order in which they were written.
  const value = interventions.toSorted((a, b) => comparePositions(a.at, b.at));
  return ok({ value, adjusted });
}

function checkAct(act: unknown, config: ClusterConfig, where: string): Result<Checked<Act>> {
  const op = isRecord(act) ? act['op'] : undefined;
  if (!isOp(op)) {
    const what = op === undefined ? 'is missing "op"' : `has an unknown op, ${quoted(op)}`;
    return err(`${where} ${what}. Valid ops: ${OPS.join(', ')}.`);
  }
  const result = checked(actSchema(op), act, where);
  if (!result.ok) return result;
  const problem = problemOfTarget(result.value.value, config);
  return problem === null ? result : err(`${where}: ${problem}`);
}

const instancesOf = ({ replicas }: ClusterConfig): readonly string[] => [
  'W',
  ...Array.from({ length: replicas }, (_, i) => `R${i + 1}`),
];

/** An instance that a failover makes: whether, only the run can tell. */
const LATER_WRITER = /^W[2-9]\d?$/;

function problemOfTarget(act: Act, config: ClusterConfig): string | null {
  if (act.op === 'records') return problemOfRecords(act.groups, config);
  const fields: Readonly<Record<string, unknown>> = { ...act };
  for (const [field, holds] of Object.entries(takesOf(act.op))) {
    const target = fields[field];
    if (!Array.isArray(holds) || typeof target !== 'string') continue;
    const problem = problemOfName(target, holds, config);
    if (problem !== null) return problem;
  }
  return null;
}

function problemOfName(
  target: string,
  among: readonly Aim[],
  config: ClusterConfig,
): string | null {
  if (among.includes('segment') && isSegmentName(target, config)) return null;
  const hosts = among.includes('host') ? hostIds(config.hostsPerZone) : [];
  const zones = among.includes('zone') ? AZS : [];
  const endpoints = among.includes('endpoint') ? [CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID] : [];
  const instances = among.includes('instance') ? instancesOf(config) : [];
  const validNames = [...instances, ...endpoints, ...hosts, ...zones];
  if (validNames.includes(target)) return null;
  if (among.includes('instance') && LATER_WRITER.test(target)) return null;
  if (validNames.length === 0)
    return `${quoted(target)} is not a segment of this cluster. Segments have names like 0/c.`;
  return `${quoted(target)} is not in this cluster. Valid targets: ${shortList(validNames)}.`;
}

/** Bare records overwrite what the database keeps in their place. */
function problemOfRecords(groups: readonly number[], config: ClusterConfig): string | null {
  if (config.source !== 'records')
    return 'raw redo records can be written only when "source" is "records".';
  const unknown = groups.find((group) => group >= config.groups);
  return unknown === undefined
    ? null
    : `protection group ${unknown} is not in this cluster, which has ${config.groups}, numbered from 0.`;
}

/** Members a group starts with are `0/c`, later ones `0/g@B4`; groups may come while the volume grows. */
function isSegmentName(target: string, config: ClusterConfig): boolean {
  const [, group, host] = /^(\d{1,6})\/(?:[a-f]|[a-z]\d{0,3}@([ABC]\d{1,3}))$/.exec(target) ?? [];
  if (group === undefined) return false;
  if (host !== undefined && !hostIds(config.hostsPerZone).includes(host)) return false;
  return Number(group) < Math.max(config.groups, config.maxGroups);
}
