/**
 * The configuration of a simulated Aurora cluster. `ClusterConfig` holds the topology, network and
 * failure detection settings, the workload and the initial data. Defaults follow the papers where
 * they give a figure. `instance-settings.ts` derives the subset that a database instance needs.
 * `engine-version.ts` versions the simulator's behavior so that saved runs replay identically, and
 * `mutation-list.ts` lists the protocol rules that can be broken on purpose.
 */
import { UNDO_ENTRIES_PER_PAGE } from '../../database/pages/page.ts';
import type { VolumeSpec } from '../../database/volume.ts';
import type { WorkloadConfig } from '../../database/workload.ts';
import type { Micros } from '../../engine/time.ts';
import type { ApplicationConfig } from './application-config.ts';
import type { DeploymentConfig } from './deployment.ts';
import type { EngineVersion } from './engine-version.ts';
import type { MutationName } from './mutations.ts';

/**
 * How the PGCL is computed: from the segments' SCLs, as the paper defines it, or by counting each
 * record's acks, as its Figure 3 shows (SIGMOD'18).
 */
export type PgclRule = 'scl' | 'perRecord';

/**
 * Determines which sets of segments form a write quorum. `4/6` is Aurora's model. `3/4` applies
 * during the extended loss of an AZ (SIGMOD'18 §4.1), and `full-tail` has three full and three
 * log-only segments (§4.2). The others exist for comparison. The read quorum is the dual of the
 * write quorum.
 */
export type QuorumModelName = '4/6' | '3/4' | '2/3' | '6/6' | 'full-tail';

/**
 * `paired` gives each group the next two hosts, and the same two in every zone, so groups share a few
 * sets of six hosts. `scattered` shuffles each zone's hosts, so nearly every group has its own set
 * (SIGMOD'17 §3.3: high-entropy placement; the shuffle is a protocol choice).
 */
type PlacementName = 'paired' | 'scattered';

/**
 * Settings for automatic failure detection. If `on` is false, failover and repair happen only at
 * the user's request.
 */
export interface FailureDetectionConfig {
  readonly on: boolean;
  /** How often an instance sends a heartbeat to the control plane. */
  readonly heartbeatUs: Micros;
  /** An instance that sends no heartbeat for this long is considered down. */
  readonly instanceUs: Micros;
  /**
   * A segment that leaves writes unacknowledged for this long is suspected of having failed
   * (protocol choice: 1 s).
   */
  readonly segmentUs: Micros;
  /**
   * If true, the control plane checks every storage node, and replaces all segments of one that has
   * been silent for `segmentUs`. Otherwise a segment is suspected only once it has missed a write.
   */
  readonly checksNodes?: boolean;
  /** How long clients cache the address of the cluster endpoint. */
  readonly endpointUs: Micros;
}

export interface ClusterConfig {
  /**
   * The version of the simulator's behavior. It is not a user setting: a run keeps the version that
   * created it.
   */
  readonly engine: EngineVersion;
  /**
   * The kind of workload: SQL statements that run through the whole database, or single raw log
   * records.
   */
  readonly source: 'sql' | 'records';
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly hostsPerZone: number;
  /** How the groups' segments are spread over the hosts. The default is `paired`. */
  readonly placement?: PlacementName;
  readonly replicas: number;
  readonly connections: number;
  /**
   * The number of vCPUs per instance, from 2 for an r3.large to 32 for an r3.8xlarge (SIGMOD'17
   * §6.1.1).
   */
  readonly vcpus: number;
  /** The number of row changes that fit in one undo page. */
  readonly undoEntries: number;
  readonly cachePages: number;
  /**
   * If above 0, a replica evicts a leaf page this long after fetching it. This stands in for other
   * queries that compete for its cache.
   */
  readonly replicaEvictsAfterUs?: Micros;
  /** If true, replicas start with no leaf page in their buffer caches, and read rows from storage. */
  readonly replicasStartCold?: boolean;
  /** The number of reconstructed pages that each segment caches. */
  readonly builtPages: number;
  /**
   * The LSN allocation limit: the writer allocates no LSN more than this far above the VDL
   * (SIGMOD'17 §4.2.1).
   */
  readonly allocationLimit: number;
  readonly pgclRule: PgclRule;
  /** The probability that a message to or from a segment is lost, in parts per million. */
  readonly lossPpm: number;
  /**
   * The probability that a disk write or page read is delayed by `tailUs`, in parts per million.
   */
  readonly tailPpm: number;
  readonly tailUs: Micros;
  /** The probability that a message to or from a segment is duplicated, in parts per million. */
  readonly duplicatePpm: number;
  /**
   * A scale factor for all network, disk and CPU latencies, in thousandths. The normal value is
   * 1,000.
   */
  readonly latencyPermille: number;
  readonly quorumModel: QuorumModelName;
  readonly detection: FailureDetectionConfig;
  /** The maximum number of protection groups that the volume can grow to. */
  readonly maxGroups: number;
  /**
   * The nominal size of a segment, used to compute copy times regardless of its simulated contents.
   * The default is 10 GB (SIGMOD'17 §2.2).
   */
  readonly segmentBytes: number;
  /** The bandwidth for copying a segment, in Mbit/s. The default is 10 Gbit/s (SIGMOD'17 §2.2). */
  readonly copyMbps: number;
  /** How long a repair waits before it retries unanswered requests (protocol choice: 200 ms). */
  readonly repairRoundUs: Micros;
  /**
   * How often a segment backs up its log and pages to the object store, or 0 to disable backups.
   */
  readonly backupEveryUs: Micros;
  /** How often a segment verifies the checksums of its pages, or 0 to disable scrubbing. */
  readonly scrubEveryUs: Micros;
  /**
   * A replica that lags by more than this is restarted (protocol choice: 30 s; no figure is
   * published).
   */
  readonly replicaBehindUs: Micros;
  /** The protocol rules that are deliberately broken in this run. */
  readonly mutations: readonly MutationName[];
  readonly workload: WorkloadConfig;
  readonly volume: VolumeSpec;
  /** Each instance's zone, tier and size, and the timing of a managed failover. */
  readonly deployment?: DeploymentConfig;
  /** An application with connection pools, which runs in addition to `workload`. */
  readonly application?: ApplicationConfig;
}

/** The part of `ClusterConfig` that the user can set. */
export type ClusterSettings = Omit<ClusterConfig, 'engine'>;

export const clusterSettingsOf = ({ engine: _, ...settings }: ClusterConfig): ClusterSettings =>
  settings;

/** The default capacity and failure handling settings, which a scenario can override. */
export const DEFAULT_CLUSTER_TUNING = {
  vcpus: 32,
  undoEntries: UNDO_ENTRIES_PER_PAGE,
  duplicatePpm: 0,
  latencyPermille: 1_000,
  quorumModel: '4/6',
  detection: {
    on: true,
    heartbeatUs: 1_000_000,
    instanceUs: 5_000_000,
    segmentUs: 1_000_000,
    endpointUs: 5_000_000,
  },
  maxGroups: 16,
  segmentBytes: 10_000_000_000,
  copyMbps: 10_000,
  repairRoundUs: 200_000,
  backupEveryUs: 1_000_000,
  scrubEveryUs: 10_000_000,
  replicaBehindUs: 30_000_000,
  mutations: [],
} as const satisfies Partial<ClusterConfig>;
