import type { DatabaseOptions } from '../database/database.ts';
import { PAGE_BYTES } from '../database/pages/page.ts';
import type { ComparisonOptions } from '../database/statements/table.ts';
import type { VolumeSpec } from '../database/volume.ts';
import type { WorkloadConfig } from '../database/workload.ts';
import { type Micros, seconds } from '../engine/time.ts';

/**
 * The configuration of mirrored MySQL: two zones, each with an instance, a block volume and its
 * mirror (SIGMOD'17 §3.1, Figure 2).
 */
export interface BaselineConfig {
  /**
   * The kind of workload: SQL transactions, or raw redo records that bypass statement execution.
   */
  readonly source: 'sql' | 'records';
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly connections: number;
  readonly cachePages: number;
  readonly undoEntries: number;
  /** The maximum number of undo entries. It matches the Aurora cluster's limit. */
  readonly undoLimit: number;
  /** The probability, in parts per million, that a block read or write takes an extra `tailUs`. */
  readonly tailPpm: number;
  readonly tailUs: Micros;
  /** The limits of each volume, in I/Os per second and bytes per second. */
  readonly iops: number;
  readonly bytesPerSecond: number;
  /**
   * The capacity of the redo log, in records. When the log is full, writes wait for a checkpoint.
   */
  readonly logCapacity: number;
  /**
   * The interval between background flushes of dirty pages. Each flush writes at most
   * `flushBatchPages` pages.
   */
  readonly flushEveryUs: Micros;
  readonly flushBatchPages: number;
  /** If true, one flush writes the changes of at most half of `logCapacity` (see `mysql-flush.ts`). */
  readonly flushesGradually: boolean;
  /** The time to replay one record, or null if it takes only the microseconds of a real record. */
  readonly replayRecordUs: Micros | null;
  /**
   * How long a disk of the active instance may be down before the standby takes over. Without
   * `takeover`, the standby also waits this long for a heartbeat or a write, and starts at once.
   */
  readonly failoverTimeoutUs: Micros;
  readonly takeover: TakeoverTimes | null;
  /** If false, a standby that is killed while its server starts skips that start when it returns. */
  readonly repeatsStart: boolean;
  /**
   * How long the active instance waits for the standby's ack before it continues without the
   * standby.
   */
  readonly standbyTimeoutUs: Micros;
  /** Null if failed machines are never replaced. */
  readonly healing: MysqlHealing | null;
  /** The time from a restart until the instance asks for its role. */
  readonly bootUs: Micros;
  /** If false, a commit whose record is already being written waits for some later write. */
  readonly joinsOwnGroup: boolean;
  /**
   * True if a commit's redo only prepares it, and its binlog decides it (as in MySQL's
   * `MYSQL_BIN_LOG::recover`). Otherwise recovery keeps every commit in the redo log.
   */
  readonly hasTwoPhaseCommit: boolean;
  readonly workload: WorkloadConfig;
  /** False if the workload's hot row gets item names. It matches the Aurora cluster's setting. */
  readonly writesPrices: boolean;
  readonly volume: VolumeSpec;
  /** How SQL values are compared. It matches the Aurora cluster's setting. */
  readonly comparing: ComparisonOptions;
  /**
   * True if statements follow the MySQL manual (see `usesMysqlSemantics`). It matches the Aurora
   * cluster's setting.
   */
  readonly mysqlSemantics: boolean;
  /** True if console sessions take InnoDB's row locks. */
  readonly innodbLocking: boolean;
  /** See `refusesInexact`. */
  readonly refusesInexact?: boolean;
  /** True if the binlog's entries are kept, which a replica needs. Otherwise only its writes are simulated. */
  readonly keepsBinlog?: boolean;
}

/** The waits between the primary's crash and the standby's recovery. */
export interface TakeoverTimes {
  readonly heartbeatUs: Micros;
  /** The time from the last heartbeat until the standby takes over. */
  readonly silenceUs: Micros;
  /** The time that its server then needs to start. */
  readonly startUs: Micros;
}

/** How long RDS takes to replace a failed machine (see `monitor/healing.ts`). */
export interface MysqlHealing {
  /** How long a disk must be down before the copy to its replacement starts. */
  readonly diskTimeoutUs: Micros;
  readonly diskCopyUs: Micros;
  readonly hostUs: Micros;
  /** If false, a host is replaced only if MySQL cannot get a primary without it. */
  readonly replacesStandby: boolean;
  /** If false, a replica that has lost both disks waits for one of them to return. */
  readonly recopiesReplica: boolean;
}

/** Defaults for parameters that the papers and product manuals do not specify (protocol choice). */
export const BASELINE_DEFAULTS = {
  // The paper's comparison used volumes with 30,000 provisioned IOPS (SIGMOD'17 §6.1).
  iops: 30_000,
  bytesPerSecond: 500_000_000,
  logCapacity: 4_000,
  flushEveryUs: 100_000,
  flushBatchPages: 32,
  flushesGradually: false,
  replayRecordUs: null,
  failoverTimeoutUs: 30_000_000,
  takeover: null,
  repeatsStart: false,
  standbyTimeoutUs: 5_000_000,
  healing: null,
  bootUs: 0,
  joinsOwnGroup: false,
  hasTwoPhaseCommit: false,
  writesPrices: false,
} as const satisfies Partial<BaselineConfig>;

const HEARTBEATS_PER_TIMEOUT = 10;

export const takeoverTimesOf = ({ takeover, failoverTimeoutUs }: BaselineConfig): TakeoverTimes =>
  takeover ?? {
    heartbeatUs: Math.ceil(failoverTimeoutUs / HEARTBEATS_PER_TIMEOUT),
    silenceUs: failoverTimeoutUs,
    startUs: 0,
  };

/**
 * The default redo log size in RDS before MySQL 8.4, regardless of data size (Amazon RDS User
 * Guide, "Size limits on redo logs").
 */
export const DEFAULT_LOG_MB = 256;
export const BYTES_PER_MB = 1_000_000;
/** The rate at which a recovery replays the redo log (protocol choice). */
export const REPLAY_BYTES_PER_SECOND = 100 * BYTES_PER_MB;
/** The real data size that the simulated pages of one protection group represent. */
export const GROUP_BYTES = 10_000_000_000;
/**
 * The mean size of the three records that an UPDATE writes: undo (116 bytes), row (84) and commit
 * (58).
 */
const MEAN_RECORD_BYTES = 86;

type PageScale = Pick<BaselineConfig, 'pagesPerGroup'>;

/**
 * Returns the amount of real redo that simulated records stand for, on either database. The log is
 * scaled by the same factor as the data, so a record is 1.7 MB if a group has 31 pages.
 */
export const redoBytesOf = (records: number, { pagesPerGroup }: PageScale): number =>
  (records * MEAN_RECORD_BYTES * GROUP_BYTES) / (pagesPerGroup * PAGE_BYTES);

/** Returns the number of records that fit in a redo log of the given real size. */
export const redoLogCapacityFor = (scale: PageScale, logMb = DEFAULT_LOG_MB): number =>
  Math.max(1, Math.round((logMb * BYTES_PER_MB) / redoBytesOf(1, scale)));

export const replayTimeUs = (bytes: number): Micros =>
  Math.round(seconds(1) * (bytes / REPLAY_BYTES_PER_SECOND));

export const databaseOptions = (config: BaselineConfig): DatabaseOptions => ({
  ...config,
  cacheCapacityPages: config.cachePages,
});
