import * as v from 'valibot';
import { isRecord } from '../base/json-values.ts';
import { MAX_INSTANCE_NUMBER } from '../sim/aurora/control/instance-specs.ts';
import type { Act } from '../sim/aurora/intervention.ts';
import { RUN_LIMITS } from '../sim/aurora/run-limits.ts';
import { type ClusterConfig, clusterSettingsOf } from '../sim/aurora/settings/config.ts';
import {
  FIRST_ENGINE_WITH_DEPLOYMENTS,
  supportedEngineVersion,
} from '../sim/aurora/settings/engine-version.ts';
import { comparisonOptionsFor } from '../sim/aurora/settings/instance-settings.ts';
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
import type { ActTargetType } from './acts/act-definition.ts';
import { ACT_OPS, actFieldSpecs, isActOp } from './acts/acts.ts';
import { type MarkedAct, withMarkedActs } from './acts/left-out.ts';
import { findWorkloadWarnings } from './acts/workload-tables.ts';
import { configSchema } from './config-schema.ts';
import { applyDiff, deepDiff, isNestedTooDeeply } from './json-diff.ts';
import { findPreset, PRESETS } from './presets.ts';
import { formatTruncatedList, quoteValue } from './quote.ts';
import { MAX_INTERVENTIONS, type Run, type Scenario } from './run.ts';
import {
  clampedInteger,
  nestedTooDeeplyMessage,
  type Validated,
  validateWithSchema,
} from './validation.ts';

/**
 * An unvalidated run from a link or file, described as a preset plus its differences from that
 * preset.
 */
export interface RawRun {
  readonly preset: string;
  readonly metadata: unknown;
  readonly changes: unknown;
  /** The engine version that the run was created with. */
  readonly engineVersion: number;
  readonly seed: number;
  readonly interventions: readonly RawIntervention[];
}

export interface LoadedRun {
  readonly run: Run;
  /** Warnings about values that were adjusted or dropped, one message each. */
  readonly adjusted: readonly string[];
  /** The engine version that the run was created with. */
  readonly madeWith: number;
}

export interface RawIntervention {
  readonly at: Position;
  readonly act: unknown;
  /** Why the act is left out, if it is. */
  readonly reason?: unknown;
}

const LEFT_OUT_REASONS = ['chosen', 'opposite', 'inapplicable'] as const;

const truncatedString = (maxLength: number) =>
  v.pipe(
    v.string(),
    v.transform((input) => input.slice(0, maxLength)),
  );

/** A scenario's fields other than its configuration. */
const metadataSchema = v.strictObject({
  id: truncatedString(60),
  title: truncatedString(60),
  says: truncatedString(200),
  lengthUs: clampedInteger(1, RUN_LIMITS.maxUs),
});

/**
 * Validates an untrusted run. Returns the run and any adjustments made to it, or the first error
 * found. Messages refer to an intervention as `actName` if that is given, and otherwise by number,
 * such as "Action 3".
 */
export function validateRun(raw: RawRun, actName?: string): Result<Validated<Run>> {
  if (isNestedTooDeeply(raw)) return err(nestedTooDeeplyMessage('The scenario'));
  const preset = findPreset(raw.preset);
  if (preset === undefined) {
    const presetIds = formatTruncatedList(PRESETS.map(({ id }) => id));
    return err(`Unknown scenario ${quoteValue(raw.preset)}. Available scenarios: ${presetIds}.`);
  }
  const scenario = validateScenario(preset, raw);
  if (!scenario.ok) return scenario;
  const acts = validateInterventions(raw.interventions, scenario.value.value.config, actName);
  if (!acts.ok) return acts;
  if (Number.isNaN(raw.seed)) return err('The seed must be a whole number.');
  const seed = Math.min(Math.max(Math.round(raw.seed), 0), 0xffff_ffff);
  const run = withMarkedActs({ scenario: scenario.value.value, seed }, acts.value.value);
  if (run.leftOut && run.leftOut[0]?.reason !== 'chosen')
    return err('The first action that is left out must have the reason "chosen".');
  const seedAdjustments =
    seed === raw.seed ? [] : [`The seed was adjusted from ${raw.seed} to ${seed}.`];
  const adjustments = [
    ...scenario.value.adjustments,
    ...seedAdjustments,
    ...acts.value.adjustments,
    ...findWorkloadWarnings(run),
  ];
  return ok({ value: run, adjustments });
}

function validateScenario(
  preset: Scenario,
  { metadata, changes, engineVersion }: RawRun,
): Result<Validated<Scenario>> {
  const { config: base, ...rest } = preset;
  const validMetadata = validateWithSchema(
    metadataSchema,
    applyDiff(rest, metadata),
    'The scenario',
  );
  if (!validMetadata.ok) return validMetadata;
  const settings = validateWithSchema(
    configSchema,
    applyDiff(clusterSettingsOf(base), changes),
    'The configuration',
  );
  if (!settings.ok) return settings;
  const config = reusePresetVolume(base, {
    ...settings.value.value,
    engine: supportedEngineVersion(engineVersion),
  });
  const message = findEngineError(config) ?? findVolumeError(base, config);
  if (message !== null) return err(message);
  return ok({
    value: { ...validMetadata.value.value, config },
    adjustments: [
      ...validMetadata.value.adjustments,
      ...settings.value.adjustments,
      ...describeUnusedInstances(config),
    ],
  });
}

/** `replicas` decides how many instances exist, which is easy to overlook when listing them. */
function describeUnusedInstances({ deployment, replicas }: ClusterConfig): readonly string[] {
  const listed = deployment?.instances.length ?? 0;
  if (listed <= replicas + 1) return [];
  return [
    `The deployment lists ${listed} instances, but "replicas" is ${replicas}. Set it to ${listed - 1} to use them all.`,
  ];
}

function findEngineError({ engine, deployment, application }: ClusterConfig): string | null {
  if (engine >= FIRST_ENGINE_WITH_DEPLOYMENTS || !(deployment ?? application)) return null;
  return `"${deployment ? 'deployment' : 'application'}" needs engine version ${FIRST_ENGINE_WITH_DEPLOYMENTS} or later, but the run uses version ${engine}.`;
}

/**
 * Reuses the preset's volume object if the two volumes are equal, because a volume's initial
 * contents are cached by object identity.
 */
const reusePresetVolume = (preset: ClusterConfig, config: ClusterConfig): ClusterConfig =>
  deepDiff(preset.volume, config.volume) === undefined
    ? { ...config, volume: preset.volume }
    : config;

/**
 * Returns an error message if the tables are invalid or do not fit in the volume. Checking this
 * requires building the volume, so it is skipped if the volume is the same as the preset's.
 */
function findVolumeError(preset: ClusterConfig, config: ClusterConfig): string | null {
  const keys = ['volume', 'groups', 'pagesPerGroup'] as const;
  if (keys.every((key) => deepDiff(preset[key], config[key]) === undefined)) return null;
  try {
    bootstrapVolume(config.volume, config, comparisonOptionsFor(config.engine));
    return null;
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    return 'The volume cannot be built: its tables are invalid or do not fit. Check them, or increase "groups" or "pagesPerGroup".';
  }
}

function validateInterventions(
  raw: readonly RawIntervention[],
  config: ClusterConfig,
  actName: string | undefined,
): Result<Validated<readonly MarkedAct[]>> {
  if (raw.length > MAX_INTERVENTIONS) {
    return err(
      `The run has ${formatNumber(raw.length)} actions, and the limit is ${formatNumber(MAX_INTERVENTIONS)}.`,
    );
  }
  const interventions: MarkedAct[] = [];
  const adjustments: string[] = [];
  // Which replicas `add-instance` creates is known only at run time, so accept every possible
  // replica ID as a target.
  const addsInstances = raw.some(({ act }) => isRecord(act) && act['op'] === 'add-instance');
  const maxReplicaNumber = config.deployment ? MAX_INSTANCE_NUMBER : MAX_REPLICAS;
  const maxConfig = addsInstances ? { ...config, replicas: maxReplicaNumber } : config;
  for (const [index, { at, act, reason: rawReason }] of raw.entries()) {
    const label = actName ?? `Action ${index + 1}`;
    const result = validateAct(act, maxConfig, label);
    if (!result.ok) return result;
    if (at.timeUs > RUN_LIMITS.maxUs)
      return err(`${label} is scheduled after the one-day limit of a run.`);
    const reason = LEFT_OUT_REASONS.find((each) => each === rawReason);
    if (reason !== rawReason)
      return err(
        `${label} is left out for an unknown reason, ${quoteValue(rawReason)}. Valid reasons: ${LEFT_OUT_REASONS.join(', ')}.`,
      );
    interventions.push({ at, act: result.value.value, ...(reason && { reason }) });
    adjustments.push(...result.value.adjustments);
  }
  // The sort is stable, so interventions at the same position keep their original order.
  const value = interventions.toSorted((a, b) => comparePositions(a.at, b.at));
  return ok({ value, adjustments });
}

function validateAct(act: unknown, config: ClusterConfig, label: string): Result<Validated<Act>> {
  const op = isRecord(act) ? act['op'] : undefined;
  if (!isActOp(op)) {
    const reason = op === undefined ? 'is missing "op"' : `has an unknown op, ${quoteValue(op)}`;
    return err(`${label} ${reason}. Valid ops: ${ACT_OPS.join(', ')}.`);
  }
  const result = validateWithSchema(actSchema(op), act, label);
  if (!result.ok) return result;
  const message =
    findDeploymentError(result.value.value, config) ?? findTargetError(result.value.value, config);
  return message === null ? result : err(`${label}: ${message}`);
}

function findDeploymentError(act: Act, { deployment }: ClusterConfig): string | null {
  const isAboutDeployment = act.op === 'remove-instance' || 'tier' in act || 'size' in act;
  return isAboutDeployment && deployment === undefined
    ? 'deleting an instance, or setting its tier or size, needs a "deployment" in the configuration.'
    : null;
}

const instanceIds = ({ replicas }: ClusterConfig): readonly string[] => [
  'W',
  ...Array.from({ length: replicas }, (_, i) => `R${i + 1}`),
];

/**
 * Matches the ID of a writer that a failover creates. Whether it exists is known only at run time.
 */
const REPLACEMENT_WRITER_PATTERN = /^W([2-9]|[1-9]\d)$/;

function findTargetError(act: Act, config: ClusterConfig): string | null {
  if (act.op === 'records') return findRawRecordsError(act.groups, config);
  const fields: Readonly<Record<string, unknown>> = { ...act };
  for (const [field, fieldType] of Object.entries(actFieldSpecs(act.op))) {
    const target = fields[field];
    if (!Array.isArray(fieldType) || typeof target !== 'string') continue;
    const message = findNameError(target, fieldType, config);
    if (message !== null) return message;
  }
  return null;
}

function findNameError(
  target: string,
  targetKinds: readonly ActTargetType[],
  config: ClusterConfig,
): string | null {
  if (targetKinds.includes('segment') && isSegmentName(target, config)) return null;
  const hosts = targetKinds.includes('host') ? hostIds(config.hostsPerZone) : [];
  const zones = targetKinds.includes('zone') ? AZS : [];
  const endpoints = targetKinds.includes('endpoint')
    ? [CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID]
    : [];
  const instances = targetKinds.includes('instance') ? instanceIds(config) : [];
  const validNames = [...instances, ...endpoints, ...hosts, ...zones];
  if (validNames.includes(target)) return null;
  if (targetKinds.includes('instance') && REPLACEMENT_WRITER_PATTERN.test(target)) return null;
  if (validNames.length === 0)
    return `${quoteValue(target)} is not a segment of this cluster. Segments have names like 0/c.`;
  return `${quoteValue(target)} is not in this cluster. Valid targets: ${formatTruncatedList(validNames)}.`;
}

/**
 * Raw redo records would overwrite the database's own pages, so they are allowed only in runs
 * without SQL.
 */
function findRawRecordsError(groups: readonly number[], config: ClusterConfig): string | null {
  if (config.source !== 'records')
    return 'raw redo records can be written only when "source" is "records".';
  const unknown = groups.find((group) => group >= config.groups);
  return unknown === undefined
    ? null
    : `protection group ${unknown} is not in this cluster, which has ${config.groups}, numbered from 0.`;
}

/**
 * True if `target` could name a segment. Initial segments have names like `0/c`, and replacements
 * like `0/g@B4`. The group may be one that is added later, when the volume grows.
 */
function isSegmentName(target: string, config: ClusterConfig): boolean {
  const [, group, host] = /^(\d{1,6})\/(?:[a-f]|[a-z]\d{0,3}@([ABC]\d{1,3}))$/.exec(target) ?? [];
  if (group === undefined) return false;
  if (host !== undefined && !hostIds(config.hostsPerZone).includes(host)) return false;
  return Number(group) < Math.max(config.groups, config.maxGroups);
}
