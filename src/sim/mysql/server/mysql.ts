/**
 * The state of one instance of mirrored MySQL (SIGMOD'17 §3.1). It executes SQL with the same
 * database code as the Aurora model, but writes its own redo log, binlog and pages to a block
 * volume.
 *
 * `mysql-chart.ts` is the state machine. Its rules run statements (`mysql-sessions.ts`), group
 * commits (`mysql-log.ts`), page flushes and checkpoints (`mysql-flush.ts`), crash recovery
 * (`mysql-recovery.ts`), and heartbeats and standby resync (`mysql-standby.ts`). Every block goes
 * through the five-step mirrored write in `mysql-io.ts`.
 */

import { runnableSessions } from '../../database/advance.ts';
import { type Database, hasActiveStatement } from '../../database/database.ts';
import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import type { WaitingCommit } from '../../database/session.ts';
import { forEachEntry, type SortedMap } from '../../database/sorted-map.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { ActorId, Delivery, Effect, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { BinlogEntry, LoggedRecord, RowChange } from '../binlog/entry.ts';
import type { VolumeBlock } from '../blocks.ts';
import type { BaselineConfig } from '../config.ts';

export interface PendingBlockWrite {
  readonly id: number;
  readonly block: VolumeBlock;
  readonly startedUs: Micros;
  /** On the standby, the active instance's ID for the same write. Null on the active instance. */
  readonly activeIoId: number | null;
  /**
   * The times at which the local volume and its mirror stored the block, or null until steps 1 and
   * 2 are done.
   */
  readonly local: { readonly persistedUs: Micros; readonly mirroredUs: Micros } | null;
}

/**
 * A group commit in progress. It covers the redo and commits that accumulated while the previous
 * group was being written.
 */
export interface CommitGroup {
  readonly phase: 'redo' | 'metadata' | 'binlog';
  readonly lastLsn: Lsn;
  /** True if its redo prepares a commit, which its binlog must then decide. */
  readonly isPrepare: boolean;
  readonly commits: readonly WaitingCommit[];
  readonly metadataFiles: number;
  readonly binlogBytes: number;
  readonly entries: readonly BinlogEntry[];
}

/** An open transaction's row changes, as a linked list from the latest. */
interface ChangeList {
  readonly change: RowChange;
  readonly earlier: ChangeList | undefined;
}

/**
 * A batch of dirty pages being flushed: first to the double-write buffer, then each page in place.
 */
interface Flush {
  readonly pages: readonly Page[];
  /**
   * The oldest unflushed LSN when the flush started. The checkpoint cannot reach it until the flush
   * completes.
   */
  readonly oldestLsn: Lsn;
  /**
   * The number of outstanding in-place page writes, or null while the double-write is in progress.
   */
  readonly remainingWrites: number | null;
  /** Set if the double-write is done, but a page has a commit that is only prepared. */
  readonly awaitsBinlog?: true;
}

/** A page as one mini-transaction left it. */
interface PageVersion {
  /** The LSN of that mini-transaction's first record for the page. */
  readonly firstLsn: Lsn;
  readonly page: Page;
}

interface PendingPageRead {
  readonly page: PageNo;
  readonly sessions: readonly (SessionId | null)[];
}

/**
 * The progress of crash recovery, which replays the redo log from the last checkpoint. SIGMOD'17
 * §4.3 describes this traditional approach.
 */
export interface RecoveryState {
  /** True while the server of a promoted standby starts. It reads the log only after that. */
  readonly isStarting: boolean;
  /** When the current phase began: the server's start, or the replay. */
  readonly startedUs: Micros;
  readonly checkpoint: Lsn;
  readonly records: readonly LoggedRecord[];
  /** The end of the log that is not replayed, because its commits never reached the binlog. */
  readonly rolledBack: readonly LoggedRecord[];
  /** The number of records replayed so far. */
  readonly appliedCount: number;
  readonly pages: SortedMap<PageNo, Page>;
  /** Pages that have been requested from the volume but have not arrived. */
  readonly pendingPages: readonly PageNo[];
}

/** The IDs of an instance, of the other instance, and of its own volume. */
interface MysqlSetup {
  readonly id: ActorId;
  readonly peer: ActorId;
  readonly volume: ActorId;
}

/**
 * The state of an active or standby instance. The fields declared here survive a crash; those of
 * `InstanceMemory` do not.
 */
export interface MysqlInstance extends InstanceMemory {
  readonly setup: MysqlSetup;
  readonly config: BaselineConfig;
  readonly role: 'active' | 'standby';
  /** Incremented at each failover. If both instances claim to be active, the higher term wins. */
  readonly term: number;
  /** True from a standby's promotion until its server has started. */
  readonly mustStart: boolean;
  /** The standby's replication status. Meaningful only on the active instance. */
  readonly standby: 'in sync' | 'resyncing' | 'lost';
  /**
   * The IDs of writes that were forwarded to the standby during a resync and are not yet
   * acknowledged.
   */
  readonly unconfirmed: readonly number[];
  /** Counts the resyncs that either instance has started. */
  readonly resyncRound: number;
  readonly nextIo: number;
  /** When the instance last opened or stopped. */
  readonly sinceUs: Micros;
}

export type MysqlRule<M extends Message = Message> = Rule<MysqlInstance, Delivery<M>>;

/** The in-memory state of an instance, which is lost in a crash. */
export interface InstanceMemory {
  readonly db: Database;
  readonly nextLsn: Lsn;
  /** Redo records that are not yet part of a log write. */
  readonly logBuffer: readonly LoggedRecord[];
  /**
   * The LSN up to which both the redo log and the binlog are on all volumes. New read views use
   * this LSN.
   */
  readonly committedLsn: Lsn;
  readonly loggedLsn: Lsn;
  readonly commits: readonly WaitingCommit[];
  readonly group: CommitGroup | null;
  readonly pendingWrites: SortedMap<number, PendingBlockWrite>;
  readonly pendingReads: readonly PendingPageRead[];
  /**
   * Maps each dirty page to the LSN of its oldest unflushed change. The checkpoint must stay below
   * all of these.
   */
  readonly dirty: SortedMap<PageNo, Lsn>;
  /** The unflushed versions of those pages, oldest first. Kept only if `flushesGradually` is set. */
  readonly versions: AppendLog<PageVersion>;
  readonly flush: Flush | null;
  /** True if the flush timer is armed. */
  readonly isFlushScheduled: boolean;
  readonly isPurgeScheduled: boolean;
  readonly checkpoint: Lsn;
  /** Sessions waiting for space in the redo log. */
  readonly stalledSessions: readonly SessionId[];
  readonly recovery: RecoveryState | null;
  readonly uncommitted: SortedMap<TxnId, ChangeList>;
  /** The entries of all finished commits. A recovery reads them from the volume. */
  readonly binlog: AppendLog<BinlogEntry>;
  /** The position up to which the binlog has been sent, or null until a replica asks for it. */
  readonly sentLsn: Lsn | null;
  /** True while a resync waits for the read of this instance's whole volume. */
  readonly isReadingCopy: boolean;
  /** The connection of each session whose client has abandoned an earlier one. */
  readonly connections: SortedMap<SessionId, number>;
}

/** Returns the initial in-memory state of an instance whose volume is complete up to `lsn`. */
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
  versions: AppendLog.empty(),
  flush: null,
  isFlushScheduled: false,
  isPurgeScheduled: false,
  checkpoint: lsn,
  stalledSessions: [],
  recovery: null,
  uncommitted: null,
  binlog: AppendLog.empty(),
  sentLsn: null,
  isReadingCopy: false,
  connections: null,
});

/**
 * Returns a mutable shallow copy. The fields are listed explicitly because an object spread is
 * twenty times slower in V8.
 */
export function cloneInstance(mysql: MysqlInstance): Mutable<MysqlInstance> {
  return {
    setup: mysql.setup,
    config: mysql.config,
    role: mysql.role,
    term: mysql.term,
    mustStart: mysql.mustStart,
    standby: mysql.standby,
    unconfirmed: mysql.unconfirmed,
    resyncRound: mysql.resyncRound,
    nextIo: mysql.nextIo,
    sinceUs: mysql.sinceUs,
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
    versions: mysql.versions,
    flush: mysql.flush,
    isFlushScheduled: mysql.isFlushScheduled,
    isPurgeScheduled: mysql.isPurgeScheduled,
    checkpoint: mysql.checkpoint,
    stalledSessions: mysql.stalledSessions,
    recovery: mysql.recovery,
    uncommitted: mysql.uncommitted,
    binlog: mysql.binlog,
    sentLsn: mysql.sentLsn,
    isReadingCopy: mysql.isReadingCopy,
    connections: mysql.connections,
  };
}

/** True if the session's statement is running, or waits for its commit. */
export const isAwaitingReply = ({ db, commits, group }: InstanceMemory, id: SessionId): boolean =>
  hasActiveStatement(db, id) ||
  [...commits, ...(group?.commits ?? [])].some(({ session }) => session === id);

/** Returns a copy of the instance with its in-memory state replaced, as after a crash. */
export const withInstanceMemory = (
  mysql: MysqlInstance,
  memory: InstanceMemory,
): Mutable<MysqlInstance> => ({
  ...cloneInstance(mysql),
  ...memory,
});

/**
 * Returns the LSN of the oldest change that has not been flushed to its page, or `nextLsn` if there
 * is none. Recovery would have to replay from this LSN.
 */
export function oldestUnflushedLsn({ dirty, flush, nextLsn }: InstanceMemory): Lsn {
  let oldest = nextLsn;
  forEachEntry(dirty, (_, dirtyLsn) => {
    oldest = Math.min(oldest, dirtyLsn);
  });
  return Math.min(oldest, flush?.oldestLsn ?? oldest);
}

/** Schedules the sessions that are no longer blocked. */
export function wakeSessions({ db, checkpoint }: MysqlInstance, effects: Effect[]): void {
  for (const session of runnableSessions(db, checkpoint)) effects.push(scheduleSession(session));
}
