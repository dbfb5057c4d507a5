import * as v from 'valibot';
import {
  type ClusterSettings,
  DEFAULT_CLUSTER_TUNING,
  type FailureDetectionConfig,
} from '../sim/aurora/settings/config.ts';
import { PROTOCOL_MUTATIONS } from '../sim/aurora/settings/mutation-list.ts';
import { MAX_REPLICAS } from '../sim/aurora/volume/topology.ts';
import { MIN_CACHE_PAGES } from '../sim/database/database.ts';
import type { CreateTable } from '../sim/database/statements/definition.ts';
import type { VolumeSpec } from '../sim/database/volume.ts';
import type { WorkloadConfig } from '../sim/database/workload.ts';
import { createTableSchema } from './statements/definition-schema.ts';
import { nameSchema, rowSchema } from './statements/value-schema.ts';

/** A whole number, brought into its range rather than refused. */
const within = (min: number, max: number) =>
  v.pipe(
    v.number(),
    v.transform((input) => Math.min(Math.max(Math.round(input), min), max)),
  );

const ppm = within(0, 1_000_000);

/** How much load the built-in workload makes. */
export const workloadSchema = v.strictObject({
  on: v.boolean(),
  perSecond: within(1, 100_000),
  readPermille: within(0, 1_000),
  skewPermille: within(0, 1_000),
  statementsPerTransaction: within(1, 20),
}) satisfies v.GenericSchema<unknown, WorkloadConfig>;

const listOf = <T>(item: v.GenericSchema<unknown, T>, max: number) =>
  v.pipe(v.array(item), v.maxLength(max));

const tableSpec = v.strictObject({
  create: createTableSchema satisfies v.GenericSchema<unknown, CreateTable>,
  rows: listOf(rowSchema, 2_000),
});

const volumeSchema = v.strictObject({
  databases: listOf(v.strictObject({ name: nameSchema, tables: listOf(tableSpec, 16) }), 8),
}) satisfies v.GenericSchema<unknown, VolumeSpec>;

const micros = within(0, 86_400_000_000);

const detectionSchema = v.strictObject({
  on: v.boolean(),
  heartbeatUs: within(1_000, 60_000_000),
  instanceUs: within(2_000, 600_000_000),
  segmentUs: within(1_000, 600_000_000),
  endpointUs: within(1_000, 600_000_000),
}) satisfies v.GenericSchema<unknown, FailureDetectionConfig>;

/** Settings that older files do not have, with what they meant by leaving them out. */
const SINCE_ENGINE_2 = {
  duplicatePpm: v.optional(ppm, DEFAULT_CLUSTER_TUNING.duplicatePpm),
  latencyPermille: v.optional(within(1, 100_000), DEFAULT_CLUSTER_TUNING.latencyPermille),
  quorumModel: v.optional(
    v.picklist(['4/6', '3/4', '2/3', '6/6', 'full-tail']),
    DEFAULT_CLUSTER_TUNING.quorumModel,
  ),
  detection: v.optional(detectionSchema, DEFAULT_CLUSTER_TUNING.detection),
  maxGroups: v.optional(within(1, 26_215), DEFAULT_CLUSTER_TUNING.maxGroups),
  segmentBytes: v.optional(within(1_000, 1_000_000_000_000), DEFAULT_CLUSTER_TUNING.segmentBytes),
  copyMbps: v.optional(within(1, 1_000_000), DEFAULT_CLUSTER_TUNING.copyMbps),
  backupEveryUs: v.optional(micros, DEFAULT_CLUSTER_TUNING.backupEveryUs),
  scrubEveryUs: v.optional(micros, DEFAULT_CLUSTER_TUNING.scrubEveryUs),
  replicaBehindUs: v.optional(
    within(1_000, 86_400_000_000),
    DEFAULT_CLUSTER_TUNING.replicaBehindUs,
  ),
  mutations: v.optional(
    listOf(v.picklist(PROTOCOL_MUTATIONS.map(({ id }) => id)), PROTOCOL_MUTATIONS.length),
    DEFAULT_CLUSTER_TUNING.mutations,
  ),
};

export const SINCE_ENGINE_5 = {
  repairRoundUs: v.optional(within(2_000, 10_000_000), DEFAULT_CLUSTER_TUNING.repairRoundUs),
  vcpus: v.optional(within(1, 128), DEFAULT_CLUSTER_TUNING.vcpus),
  undoEntries: v.optional(
    within(DEFAULT_CLUSTER_TUNING.undoEntries, 1_024),
    DEFAULT_CLUSTER_TUNING.undoEntries,
  ),
};

/**
 * Every setting of a cluster, with the range it is brought into. Groups: up to the 128 TiB of a volume in
 * steps of 10 GB. Pages a group: what one space map can count. Replicas: as many as Aurora attaches.
 */
export const configSchema = v.strictObject({
  source: v.picklist(['sql', 'records']),
  groups: within(1, 13_108),
  pagesPerGroup: within(8, 31),
  hostsPerZone: within(2, 100),
  replicas: within(0, MAX_REPLICAS),
  connections: within(1, 64),
  cachePages: within(MIN_CACHE_PAGES, 4_096),
  builtPages: within(1, 1_024),
  allocationLimit: within(20, 10_000_000),
  pgclRule: v.picklist(['scl', 'perRecord']),
  lossPpm: ppm,
  tailPpm: ppm,
  tailUs: within(0, 1_000_000),
  ...SINCE_ENGINE_2,
  ...SINCE_ENGINE_5,
  workload: workloadSchema,
  volume: volumeSchema,
}) satisfies v.GenericSchema<unknown, ClusterSettings>;
