import { type ClusterConfig, DEFAULT_CLUSTER_TUNING } from '../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import type { SeededRng } from './seeded-rng.ts';

/** The settings that a fault profile overrides in the randomly generated cluster. */
export type ClusterOverrides = Partial<Omit<ClusterConfig, 'workload'>> & {
  readonly detectsFailures?: boolean;
  readonly checksNodes?: boolean;
  readonly endpointUs?: Micros;
  /**
   * True to run the workload continuously, false to write in bursts. Chosen at random if omitted.
   */
  readonly steadyLoad?: boolean;
  readonly perSecond?: number;
  readonly readPermille?: number;
};

/**
 * The share of clusters that write raw redo records instead of SQL. Raw records reach log states
 * that SQL statements rarely do, because statements read before they write.
 */
const RAW_RECORDS_PERMILLE = 300;
/**
 * The share of clusters with a continuous workload. The rest receive writes in bursts, which fill
 * batches.
 */
const STEADY_LOAD_PERMILLE = 500;

/**
 * Generates a small cluster in which edge cases occur quickly. It has small caches, few protection
 * groups, small segments, and failure detection timeouts of tens of milliseconds.
 */
export function randomSmallCluster(rng: SeededRng, overrides: ClusterOverrides): ClusterConfig {
  const {
    detectsFailures = true,
    checksNodes,
    endpointUs,
    steadyLoad,
    perSecond,
    readPermille,
    ...configOverrides
  } = overrides;
  const groups = rng.pick([1, 1, 1, 2, 3]);
  const source = rng.chancePermille(RAW_RECORDS_PERMILLE) ? 'records' : 'sql';
  return {
    engine: ENGINE_VERSION,
    source,
    ...DEFAULT_CLUSTER_TUNING,
    groups,
    pagesPerGroup: groups < 3 ? 31 : 16,
    hostsPerZone: rng.pick([2, 3, 4]),
    replicas: rng.pick([0, 1, 1, 1, 2, 3]),
    connections: rng.between(2, 5),
    cachePages: rng.between(16, 40),
    builtPages: rng.pick([1, 2, 8]),
    allocationLimit: rng.pick([20, 60, 200, 1_000]),
    pgclRule: 'scl',
    lossPpm: 0,
    tailPpm: rng.pick([0, 0, 10_000, 100_000]),
    tailUs: millis(20),
    segmentBytes: rng.pick([100_000, 10_000_000, 50_000_000]),
    backupEveryUs: millis(rng.pick([20, 100])),
    scrubEveryUs: millis(rng.pick([50, 300])),
    replicaBehindUs: rng.pick([millis(20), millis(500)]),
    detection: {
      on: detectsFailures,
      heartbeatUs: millis(5),
      instanceUs: millis(rng.pick([12, 18])),
      segmentUs: millis(rng.pick([15, 40])),
      ...(checksNodes && { checksNodes }),
      endpointUs: endpointUs ?? millis(rng.pick([5, 20])),
    },
    workload: {
      on: steadyLoad ?? rng.chancePermille(STEADY_LOAD_PERMILLE),
      perSecond: perSecond ?? rng.pick(source === 'sql' ? [400, 600, 900] : [800, 1_200]),
      readPermille: readPermille ?? rng.pick([0, 100, 300]),
      skewPermille: rng.below(1_000),
      statementsPerTransaction: rng.pick([1, 1, 2, 3]),
    },
    volume: DEFAULT_VOLUME,
    ...configOverrides,
  };
}
