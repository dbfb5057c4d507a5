import { type ClusterConfig, DEFAULT_CLUSTER_TUNING } from '../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { DEFAULT_LAYOUT, DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';

/**
 * A workload of one transaction every 2.5 ms of simulated time. At the default playback speed, the
 * user sees one every 2.5 seconds.
 */
export const LIGHT_WORKLOAD: WorkloadConfig = {
  on: true,
  perSecond: 400,
  readPermille: 100,
  skewPermille: 200,
  statementsPerTransaction: 1,
};

export const BASE_CONFIG: ClusterConfig = {
  engine: ENGINE_VERSION,
  source: 'sql',
  ...DEFAULT_LAYOUT,
  hostsPerZone: 4,
  replicas: 2,
  connections: 4,
  cachePages: 24,
  builtPages: 8,
  allocationLimit: 1_000,
  ...DEFAULT_CLUSTER_TUNING,
  pgclRule: 'scl',
  lossPpm: 0,
  tailPpm: 0,
  tailUs: 0,
  workload: LIGHT_WORKLOAD,
  volume: DEFAULT_VOLUME,
};

/** The base configuration with the workload turned off. */
export const IDLE_CONFIG: ClusterConfig = {
  ...BASE_CONFIG,
  workload: { ...LIGHT_WORKLOAD, on: false },
};
