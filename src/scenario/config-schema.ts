import * as v from 'valibot';
import {
  type ClusterSettings,
  DEFAULT_CLUSTER_TUNING,
  type FailureDetectionConfig,
} from '../sim/aurora/settings/config.ts';
import { MUTATION_NAMES } from '../sim/aurora/settings/mutation-names.ts';
import { MAX_REPLICAS } from '../sim/aurora/volume/topology.ts';
import { MIN_CACHE_PAGES } from '../sim/database/database.ts';
import type { CreateTable } from '../sim/database/statements/definition.ts';
import type { VolumeSpec } from '../sim/database/volume.ts';
import type { WorkloadConfig } from '../sim/database/workload.ts';
import { applicationSchema, deploymentSchema } from './deployment-schema.ts';
import { createTableSchema } from './statements/definition-schema.ts';
import { boundedArray, identifierSchema, rowSchema } from './statements/value-schema.ts';
import { clampedInteger } from './validation.ts';

const ppm = clampedInteger(0, 1_000_000);

export const workloadSchema = v.strictObject({
  on: v.boolean(),
  perSecond: clampedInteger(1, 100_000),
  readPermille: clampedInteger(0, 1_000),
  skewPermille: clampedInteger(0, 1_000),
  statementsPerTransaction: clampedInteger(1, 20),
  hotRowId: v.exactOptional(clampedInteger(0, 1_000_000)),
  tables: v.exactOptional(
    boundedArray(
      v.strictObject({
        database: identifierSchema,
        table: identifierSchema,
        rows: clampedInteger(2, 2_000),
      }),
      16,
    ),
  ),
}) satisfies v.GenericSchema<unknown, WorkloadConfig>;

const tableSchema = v.strictObject({
  create: createTableSchema satisfies v.GenericSchema<unknown, CreateTable>,
  rows: boundedArray(rowSchema, 2_000),
});

const volumeSchema = v.strictObject({
  databases: boundedArray(
    v.strictObject({ name: identifierSchema, tables: boundedArray(tableSchema, 16) }),
    8,
  ),
}) satisfies v.GenericSchema<unknown, VolumeSpec>;

const micros = clampedInteger(0, 86_400_000_000);

const detectionSchema = v.strictObject({
  on: v.boolean(),
  heartbeatUs: clampedInteger(1_000, 60_000_000),
  instanceUs: clampedInteger(2_000, 600_000_000),
  segmentUs: clampedInteger(1_000, 600_000_000),
  checksNodes: v.exactOptional(v.boolean()),
  endpointUs: clampedInteger(1_000, 600_000_000),
}) satisfies v.GenericSchema<unknown, FailureDetectionConfig>;

const defaults = DEFAULT_CLUSTER_TUNING;

/** Settings that older files lack. Each defaults to the behavior that those files assumed. */
const FIELDS_SINCE_ENGINE_2 = {
  duplicatePpm: v.optional(ppm, defaults.duplicatePpm),
  latencyPermille: v.optional(clampedInteger(1, 100_000), defaults.latencyPermille),
  quorumModel: v.optional(
    v.picklist(['4/6', '3/4', '2/3', '6/6', 'full-tail']),
    defaults.quorumModel,
  ),
  detection: v.optional(detectionSchema, defaults.detection),
  maxGroups: v.optional(clampedInteger(1, 26_215), defaults.maxGroups),
  segmentBytes: v.optional(clampedInteger(1_000, 1_000_000_000_000), defaults.segmentBytes),
  copyMbps: v.optional(clampedInteger(1, 1_000_000), defaults.copyMbps),
  backupEveryUs: v.optional(micros, defaults.backupEveryUs),
  scrubEveryUs: v.optional(micros, defaults.scrubEveryUs),
  replicaBehindUs: v.optional(clampedInteger(1_000, 86_400_000_000), defaults.replicaBehindUs),
  mutations: v.optional(
    boundedArray(v.picklist(MUTATION_NAMES), MUTATION_NAMES.length),
    defaults.mutations,
  ),
};

const FIELDS_SINCE_ENGINE_5 = {
  repairRoundUs: v.optional(clampedInteger(2_000, 10_000_000), defaults.repairRoundUs),
  vcpus: v.optional(clampedInteger(1, 128), defaults.vcpus),
  undoEntries: v.optional(clampedInteger(defaults.undoEntries, 1_024), defaults.undoEntries),
};

/**
 * The schema of all cluster settings, with the ranges that they are clamped to. Three of the upper
 * limits have a specific source:
 *
 * - `groups`: a 128 TiB volume in 10 GB steps.
 * - `pagesPerGroup`: the number of pages that one space map can track.
 * - `replicas`: Aurora's maximum.
 */
export const configSchema = v.strictObject({
  source: v.picklist(['sql', 'records']),
  groups: clampedInteger(1, 13_108),
  pagesPerGroup: clampedInteger(8, 31),
  hostsPerZone: clampedInteger(2, 100),
  placement: v.exactOptional(v.picklist(['paired', 'scattered'])),
  replicas: clampedInteger(0, MAX_REPLICAS),
  connections: clampedInteger(1, 64),
  cachePages: clampedInteger(MIN_CACHE_PAGES, 4_096),
  builtPages: clampedInteger(1, 1_024),
  allocationLimit: clampedInteger(20, 10_000_000),
  pgclRule: v.picklist(['scl', 'perRecord']),
  lossPpm: ppm,
  tailPpm: ppm,
  tailUs: clampedInteger(0, 1_000_000),
  ...FIELDS_SINCE_ENGINE_2,
  ...FIELDS_SINCE_ENGINE_5,
  replicaEvictsAfterUs: v.exactOptional(clampedInteger(0, 600_000_000)),
  replicasStartCold: v.exactOptional(v.boolean()),
  workload: workloadSchema,
  volume: volumeSchema,
  deployment: v.exactOptional(deploymentSchema),
  application: v.exactOptional(applicationSchema),
}) satisfies v.GenericSchema<unknown, ClusterSettings>;
