import type { Database } from '../../database/database.ts';
import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { RecordWithLsn } from '../../database/pages/delta.ts';
import type { Page } from '../../database/pages/page.ts';
import { forEachEntry, type SortedMap } from '../../database/sorted-map.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { BlockKind, VolumeBlock } from '../blocks.ts';

/** A block on its way through the five steps. */
export interface PendingBlockWrite {
  readonly id: number;
  readonly block: VolumeBlock;
  readonly startedUs: Micros;
  /** At the standby: the active instance's number of the same write. */
  readonly activeIoId: number | null;
  /** Steps 1 and 2 are done: when the own volume and its mirror had the block. */
  readonly local: { readonly persistedUs: Micros; readonly mirroredUs: Micros } | null;
}

/** A transaction whose client is answered when its group is on all four volumes. */
export interface WaitingCommit {
  readonly lsn: Lsn;
  readonly txn: TxnId;
  /** Null for bare records, which no connection asked for. */
  readonly session: SessionId | null;
  readonly sinceUs: Micros;
  readonly result: QueryResult | null;
}

/** What is written together: all log there was when the one before was done, and its commits. */
export interface CommitGroup {
  readonly phase: 'redo' | 'metadata' | 'binlog';
  readonly lastLsn: Lsn;
  readonly commits: readonly WaitingCommit[];
  readonly metadataFiles: number;
  readonly binlogBytes: number;
}

/** Dirty pages on their way to the volumes: the double-write first, then each page in its place. */
interface Flush {
  readonly pages: readonly Page[];
  /** The first change among them that is on no page of a volume yet. */
  readonly oldestLsn: Lsn;
  /** Page writes that are not done; null while the double-write is under way. */
  readonly remainingWrites: number | null;
}

/** A page that sessions wait for. */
interface PendingPageRead {
  readonly page: PageNo;
  readonly sessions: readonly (SessionId | null)[];
}

/** The way back from a crash: redo since the last checkpoint, page by page (SIGMOD'17 §4.3 on others). */
export interface RecoveryState {
  readonly startedUs: Micros;
  readonly checkpoint: Lsn;
  readonly records: readonly RecordWithLsn[];
  /** Records applied so far. */
  readonly appliedCount: number;
  readonly pages: SortedMap<PageNo, Page>;
  /** Pages asked for and not here yet. */
  readonly pendingPages: readonly PageNo[];
}

interface IoCount {
  readonly writes: number;
  readonly ios: number;
  readonly bytes: number;
}

export interface BaselineCounters {
  readonly commits: number;
  readonly hits: number;
  readonly misses: number;
  /** Written by the active instance to its volume; the copies below it are not in here. */
  readonly written: Readonly<Partial<Record<BlockKind, IoCount>>>;
}

/** What does not change about an instance. */
interface MysqlSetup {
  readonly id: ActorId;
  readonly peer: ActorId;
  readonly volume: ActorId;
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly cachePages: number;
  readonly undoEntries: number;
  readonly undoLimit: number;
  readonly byManual: boolean;
  readonly logCapacity: number;
  readonly flushEveryUs: Micros;
  readonly flushBatchPages: number;
  readonly failoverTimeoutUs: Micros;
  readonly standbyTimeoutUs: Micros;
  readonly binlog: boolean;
  readonly firstDatabase: string | null;
}

/** One of the two instances. What both parts have is here; what is lost in a crash is `InstanceMemory`. */
export interface MysqlInstance extends InstanceMemory {
  readonly setup: MysqlSetup;
  readonly role: 'active' | 'standby';
  /** Raised at each take-over, so that of two who think they are active the later one is. */
  readonly term: number;
  /** Whether the standby has everything, is being given it, or is written off. Active instance only. */
  readonly standby: 'in sync' | 'resyncing' | 'lost';
  /** Writes sent to a standby that is being given everything, and not confirmed by it yet. */
  readonly unconfirmed: readonly number[];
  readonly nextIo: number;
  readonly counters: BaselineCounters;
}

/** What is in an instance's memory only. */
export interface InstanceMemory {
  readonly db: Database;
  readonly nextLsn: Lsn;
  /** Redo that no write has taken along yet: the log buffer. */
  readonly logBuffer: readonly RecordWithLsn[];
  /** On all volumes up to here, binary log included: new read views stand here. */
  readonly committedLsn: Lsn;
  readonly loggedLsn: Lsn;
  readonly commits: readonly WaitingCommit[];
  readonly group: CommitGroup | null;
  readonly pendingWrites: SortedMap<number, PendingBlockWrite>;
  readonly pendingReads: readonly PendingPageRead[];
  /** By page, its first change that is not on the volumes: what a checkpoint may not pass. */
  readonly dirty: SortedMap<PageNo, Lsn>;
  readonly flush: Flush | null;
  /** Whether a look at dirty pages is due. */
  readonly isFlushScheduled: boolean;
  readonly isPurgeScheduled: boolean;
  readonly checkpoint: Lsn;
  /** Sessions that wait for room in the redo log. */
  readonly stalledSessions: readonly SessionId[];
  readonly recovery: RecoveryState | null;
}

/** The memory of an instance whose volume is complete up to `lsn`. */
export const createInstanceMemory = (db: Database, lsn: Lsn): InstanceMemory => ({
  db,
  nextLsn: lsn + 1,
  logBuffer: [],
  committedLsn: lsn,
  loggedLsn: lsn,
  commits: [],
  group: null,
  pendingWrites: null,
  pendingReads: [],
  dirty: null,
  flush: null,
  isFlushScheduled: false,
  isPurgeScheduled: false,
  checkpoint: lsn,
  stalledSessions: [],
  recovery: null,
});

/** A copy to change. Written out: a spread costs V8 twenty times as much. */
export function cloneInstance(mysql: MysqlInstance): Mutable<MysqlInstance> {
  return {
    setup: mysql.setup,
    role: mysql.role,
    term: mysql.term,
    standby: mysql.standby,
    unconfirmed: mysql.unconfirmed,
    nextIo: mysql.nextIo,
    counters: mysql.counters,
    db: mysql.db,
    nextLsn: mysql.nextLsn,
    logBuffer: mysql.logBuffer,
    committedLsn: mysql.committedLsn,
    loggedLsn: mysql.loggedLsn,
    commits: mysql.commits,
    group: mysql.group,
    pendingWrites: mysql.pendingWrites,
    pendingReads: mysql.pendingReads,
    dirty: mysql.dirty,
    flush: mysql.flush,
    isFlushScheduled: mysql.isFlushScheduled,
    isPurgeScheduled: mysql.isPurgeScheduled,
    checkpoint: mysql.checkpoint,
    stalledSessions: mysql.stalledSessions,
    recovery: mysql.recovery,
  };
}

/** The instance with a new memory, as after a crash. */
export const withInstanceMemory = (
  mysql: MysqlInstance,
  memory: InstanceMemory,
): Mutable<MysqlInstance> => ({
  ...cloneInstance(mysql),
  ...memory,
});

export const ZERO_COUNTERS: BaselineCounters = { commits: 0, hits: 0, misses: 0, written: {} };

/** Counts commits, hits or misses. */
export function incrementCounter(
  mysql: Mutable<MysqlInstance>,
  counter: 'commits' | 'hits' | 'misses',
  amount: number,
): void {
  const { commits, hits, misses, written } = mysql.counters;
  const counters: Mutable<BaselineCounters> = { commits, hits, misses, written };
  counters[counter] += amount;
  mysql.counters = counters;
}

/** The first change that is on no page of a volume yet; what recovery would have to begin with. */
export function oldestUnflushedLsn({ dirty, flush, nextLsn }: InstanceMemory): Lsn {
  let oldest = nextLsn;
  forEachEntry(dirty, (_, dirtyLsn) => {
    oldest = Math.min(oldest, dirtyLsn);
  });
  return Math.min(oldest, flush?.oldestLsn ?? oldest);
}
