import { PAGE_BYTES } from '../database/pages/page.ts';
import type { ComparisonOptions } from '../database/statements/table.ts';
import type { VolumeSpec } from '../database/volume.ts';
import type { WorkloadConfig } from '../database/workload.ts';
import type { Micros } from '../engine/time.ts';

/** MySQL on two mirrored block volumes, one pair in each of two zones (SIGMOD'17 §3.1, Figure 2). */
export interface BaselineConfig {
  /** What the workload is made of: SQL through the whole database, or bare log writes. */
  readonly source: 'sql' | 'records';
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly connections: number;
  readonly cachePages: number;
  readonly undoEntries: number;
  /** How far undo may grow, in entries: as far as the cluster's. */
  readonly undoLimit: number;
  /** Chance that one block write or read takes `tailUs` longer, in parts per million. */
  readonly tailPpm: number;
  readonly tailUs: Micros;
  /** What one volume carries: I/Os and bytes a second. */
  readonly iops: number;
  readonly bytesPerSecond: number;
  /** Records the redo log files hold; when they are full, changes wait for a checkpoint. */
  readonly logCapacity: number;
  /** How often dirty pages are written in the background, and how many at a time. */
  readonly flushEveryUs: Micros;
  readonly flushBatchPages: number;
  /** A standby that hears nothing for so long takes over. */
  readonly failoverTimeoutUs: Micros;
  /** A standby that has not confirmed a write for so long is given up, and writes go on without it. */
  readonly standbyTimeoutUs: Micros;
  readonly workload: WorkloadConfig;
  readonly volume: VolumeSpec;
  /** Values are compared as the cluster beside it does it. */
  readonly comparing: ComparisonOptions;
  /** Statements do what they do there. */
  readonly byManual: boolean;
}

/** What the papers and the products' manuals leave open, chosen (protocol choice). */
export const BASELINE_DEFAULTS = {
  // The paper's comparison ran on volumes with 30,000 provisioned I/Os a second (SIGMOD'17 §6.1).
  iops: 30_000,
  bytesPerSecond: 500_000_000,
  logCapacity: 4_000,
  flushEveryUs: 100_000,
  flushBatchPages: 32,
  failoverTimeoutUs: 30_000_000,
  standbyTimeoutUs: 5_000_000,
} as const satisfies Partial<BaselineConfig>;

/** The service's default before MySQL 8.4, whatever the data (Amazon RDS User Guide, "Size limits on redo logs"). */
const REDO_LOG_BYTES = 256_000_000;
/** What the pages of one group stand for. */
const GROUP_BYTES = 10_000_000_000;
/** The mean of what an UPDATE writes: undo (116 bytes), the row (84) and the commit (58). */
const MEAN_RECORD_BYTES = 86;

/** That log, made smaller by as much as the data is. */
export const redoLogCapacityFor = (pagesPerGroup: number): number =>
  Math.round((REDO_LOG_BYTES * pagesPerGroup * PAGE_BYTES) / GROUP_BYTES / MEAN_RECORD_BYTES);
