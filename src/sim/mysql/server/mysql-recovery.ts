import { hasActiveStatement, openDatabase } from '../../database/database.ts';
import type { Lsn, PageNo } from '../../database/ids.ts';
import { applyDelta, type RecordWithLsn } from '../../database/pages/delta.ts';
import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import { listUndoPages, recoverOpenTransactions } from '../../database/recovery.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { forEachEntry, get, put, valuesOf } from '../../database/sorted-map.ts';
import { arm, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { entriesOf, withEntries } from '../binlog/entry.ts';
import type { VolumeBlock } from '../blocks.ts';
import { databaseOptions, takeoverTimesOf } from '../config.ts';
import type { LogReadReply, PageReadReply, QueryMessage, WriteBlockAck } from '../messages.ts';
import { noteEffect } from '../notes.ts';
import { sendError, sendRefusal } from '../reply.ts';
import { REPLICA_IDS } from '../topology.ts';
import type { MysqlRule } from './mysql.ts';
import {
  cloneInstance,
  createInstanceMemory,
  isAwaitingReply,
  type MysqlInstance,
  type RecoveryState,
  withInstanceMemory,
} from './mysql.ts';
import { completePageWrite, writeFlushPages } from './mysql-flush.ts';
import { completeLocalWrite, writeBlock } from './mysql-io.ts';
import { requestVolumeRead } from './mysql-reads.ts';
import { heartbeatEffects, resendPendingIo } from './mysql-standby.ts';
import { restartResync } from './mysql-writes.ts';

/**
 * The number of redo records replayed per batch, unless each takes `replayRecordUs`. The pages that
 * a batch needs are read in parallel.
 */
const REPLAY_BATCH_RECORDS = 64;

const CONNECTION_LOST_MESSAGE =
  'The connection to MySQL was lost. If a commit was in progress, its outcome is unknown.';

/**
 * Discards the instance's in-memory state, and sends a connection-lost error to each client that
 * was waiting for a reply.
 */
export function crashInstance(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const effects: Effect[] = [disarm('*')];
  forEachEntry(mysql.db.sessions, (session) => {
    if (session > 0 && isAwaitingReply(mysql, session))
      effects.push(sendError(mysql, session, CONNECTION_LOST_MESSAGE, true));
  });
  return [withInstanceMemory(mysql, createInstanceMemory(emptyDatabase(mysql, 0), 0)), effects];
}

const emptyDatabase = ({ config }: MysqlInstance, lsn: number, pages: readonly Page[] = []) =>
  openDatabase(databaseOptions(config), { nextTxn: lsn + 1, vdl: lsn, pages });

/**
 * Rejects a query because this instance is not open, and directs the client to the other instance.
 */
export const rejectQuery: MysqlRule<QueryMessage> = (mysql, { message }) => [
  mysql,
  [sendRefusal(message.session)],
];

/**
 * Starts crash recovery, after the server's start if it must start first. Unlike Aurora, MySQL serves
 * no queries until the log has been replayed (SIGMOD'17 §4.3).
 */
export const startRecovery: MysqlRule = (mysql, delivery) => {
  const startUs = mysql.mustStart ? takeoverTimesOf(mysql.config).startUs : 0;
  const [next, effects] =
    startUs > 0 ? startServer(mysql, delivery.atUs, startUs) : startReplay(mysql, delivery);
  return [next, [...effects, ...heartbeatEffects(mysql)]];
};

function withNewRecovery(mysql: MysqlInstance, atUs: Micros, isStarting: boolean): MysqlInstance {
  const next = cloneInstance(mysql);
  next.standby = 'lost';
  next.mustStart = isStarting && mysql.config.repeatsStart;
  next.recovery = {
    isStarting,
    startedUs: atUs,
    checkpoint: 0,
    records: [],
    rolledBack: [],
    appliedCount: 0,
    pages: null,
    pendingPages: [],
  };
  return next;
}

const phaseNote = ({ setup }: MysqlInstance, phase: 'starting' | 'replaying'): Effect =>
  noteEffect({ type: 'recovery-phase', instance: setup.id, phase });

const startServer = (
  mysql: MysqlInstance,
  atUs: Micros,
  startUs: Micros,
): RuleResult<MysqlInstance> => [
  withNewRecovery(mysql, atUs, true),
  [arm('start', startUs, signal('SERVER_STARTED')), phaseNote(mysql, 'starting')],
];

/** Reads the redo log from the last checkpoint. */
export const startReplay: MysqlRule = (mysql, { atUs }) => {
  // Notes are hashed, so older engines must not emit this one.
  const notes = mysql.config.replayRecordUs === null ? [] : [phaseNote(mysql, 'replaying')];
  return [withNewRecovery(mysql, atUs, false), [requestLog(mysql), ...notes]];
};

const requestLog = (mysql: MysqlInstance): Effect =>
  requestVolumeRead(mysql, { kind: 'log', nextIo: mysql.nextIo });

/**
 * Stores the redo log that was read from the volume and starts replaying it in batches. It leaves out
 * a last group whose binlog is missing. That group's transactions are then unfinished, so undo
 * reverts their earlier changes.
 */
export const onLogRead: MysqlRule<LogReadReply> = (mysql, { message }) => {
  const { checkpoint, keptLsn } = message;
  const { recovery } = mysql;
  if (recovery === null || recovery.checkpoint > 0) return [mysql, []];
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  const records = message.records.filter(({ lsn }) => lsn <= keptLsn);
  next.recovery = {
    ...recovery,
    checkpoint,
    records,
    rolledBack: message.records.slice(records.length),
  };
  next.binlog = withEntries(message.binlog, entriesOf(records));
  continueReplay(next, effects);
  return [next, effects];
};

/**
 * Requests the pages that the next batch of records needs. If they are all loaded, arms a timer for
 * the time it takes to apply the batch.
 */
function continueReplay(mysql: Mutable<MysqlInstance>, effects: Effect[]): void {
  const { recovery } = mysql;
  if (recovery === null) return;
  const batch = nextReplayBatch(mysql, recovery);
  const needed =
    batch.length > 0 ? batch.map(({ page }) => page) : requiredUndoPages(mysql, recovery);
  const missing = [...new Set(needed)].filter((no) => get(recovery.pages, no) === undefined);
  mysql.recovery = { ...recovery, pendingPages: missing };
  for (const page of missing) effects.push(requestVolumeRead(mysql, { kind: 'page', page }));
  if (missing.length > 0) return;
  const { replayRecordUs } = mysql.config;
  const delay =
    replayRecordUs === null
      ? { table: 'applyRecord', permille: 1_000 * batch.length }
      : replayRecordUs * batch.length;
  effects.push(arm('replay', delay, signal('REPLAY')));
}

function nextReplayBatch(
  { config }: MysqlInstance,
  { records, appliedCount }: RecoveryState,
): readonly RecordWithLsn[] {
  const size = config.replayRecordUs === null ? REPLAY_BATCH_RECORDS : 1;
  return records.slice(appliedCount, appliedCount + size);
}

/**
 * Returns the pages needed after replay to find the interrupted transactions: the catalog page if
 * it is not loaded yet, and otherwise the undo pages.
 */
function requiredUndoPages({ config }: MysqlInstance, { pages }: RecoveryState): readonly PageNo[] {
  const catalog = get(pages, CATALOG_PAGE);
  return catalog === undefined ? [CATALOG_PAGE] : listUndoPages(config, catalog);
}

/** Stores a page read for replay, and continues once all pages of the batch have arrived. */
export const onReplayPageRead: MysqlRule<PageReadReply> = (mysql, { message }) => {
  const { recovery } = mysql;
  const { page } = message;
  if (recovery === null || !recovery.pendingPages.includes(page.no)) return [mysql, []];
  const pendingPages = recovery.pendingPages.filter((no) => no !== page.no);
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  next.recovery = { ...recovery, pendingPages, pages: put(recovery.pages, page.no, page) };
  if (pendingPages.length === 0) continueReplay(next, effects);
  return [next, effects];
};

/**
 * Applies one batch of redo records, skipping those that a page already contains. After the last
 * batch, writes the pages back.
 */
export const replayRedoBatch: MysqlRule<Signal<'REPLAY'>> = (mysql, { atUs }) => {
  const { recovery } = mysql;
  if (recovery === null) return [mysql, []];
  const batch = nextReplayBatch(mysql, recovery);
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  if (batch.length === 0) {
    if (requiredUndoPages(mysql, recovery).some((no) => get(recovery.pages, no) === undefined))
      continueReplay(next, effects);
    else writeBackReplayedPages(next, recovery, atUs, effects);
    return [next, effects];
  }
  let { pages } = recovery;
  for (const { page, lsn, delta } of batch) {
    const before = get(pages, page);
    if (before === undefined || before.lsn < lsn)
      pages = put(pages, page, applyDelta(before, page, lsn, delta));
  }
  next.recovery = { ...recovery, pages, appliedCount: recovery.appliedCount + batch.length };
  continueReplay(next, effects);
  return [next, effects];
};

/**
 * Writes the replayed pages back to the volume, so that a later recovery does not repeat the replay
 * (protocol choice).
 */
function writeBackReplayedPages(
  mysql: Mutable<MysqlInstance>,
  recovery: RecoveryState,
  atUs: Micros,
  effects: Effect[],
): void {
  const changed = new Set(recovery.records.map(({ page }) => page));
  const pages = valuesOf(recovery.pages).filter(({ no }) => changed.has(no));
  if (pages.length === 0) {
    writeBlock(mysql, finalCheckpoint(recovery), atUs, effects);
    return;
  }
  mysql.flush = { pages, oldestLsn: lastLsn(recovery), remainingWrites: null };
  writeBlock(mysql, { kind: 'double-write', pages }, atUs, effects);
}

/** The LSNs of rolled-back records are not used again. */
const lastLsn = ({ records, rolledBack, checkpoint }: RecoveryState): Lsn =>
  (rolledBack.at(-1) ?? records.at(-1))?.lsn ?? checkpoint;

const finalCheckpoint = (recovery: RecoveryState): VolumeBlock => ({
  kind: 'checkpoint',
  lsn: lastLsn(recovery),
  keptLsn: recovery.records.at(-1)?.lsn ?? recovery.checkpoint,
});

/**
 * Advances the last phase of recovery as each write completes: the double-write, the pages, then a
 * checkpoint at the end of the log. After the checkpoint, the instance opens.
 */
export const onRecoveryWriteAck: MysqlRule<WriteBlockAck> = (mysql, { message, atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  const io = completeLocalWrite(next, message, atUs, effects);
  const { recovery } = mysql;
  if (io === null || recovery === null) return [next, effects];
  if (io.block.kind === 'double-write') writeFlushPages(next, atUs, effects);
  if (io.block.kind === 'page' && completePageWrite(next))
    writeBlock(next, finalCheckpoint(recovery), atUs, effects);
  if (io.block.kind === 'checkpoint') effects.push(arm('open', 0, signal('OPEN')));
  return [next, effects];
};

/**
 * Opens the instance after recovery. Transactions that the crash interrupted are rolled back
 * concurrently with new work.
 */
export const finishRecovery: MysqlRule<Signal<'OPEN'>> = (mysql, { atUs }) => {
  const { recovery, setup } = mysql;
  const effects: Effect[] = [];
  if (recovery === null) return [mysql, effects];
  const lsn = lastLsn(recovery);
  const pages = valuesOf(recovery.pages);
  const catalog = pages.find(({ no }) => no === CATALOG_PAGE);
  const start = emptyDatabase(mysql, lsn, pages);
  const undo = pages.filter(({ body }) => body.kind === 'undo');
  const reopened =
    catalog === undefined
      ? { db: start, sessions: [] }
      : recoverOpenTransactions(start, catalog, undo);
  const next = withInstanceMemory(mysql, createInstanceMemory(reopened.db, lsn));
  next.binlog = mysql.binlog;
  next.sinceUs = atUs;
  if (mysql.config.keepsBinlog) effects.push(send(REPLICA_IDS.instance, signal('PRIMARY_OPEN')));
  for (const session of reopened.sessions)
    if (hasActiveStatement(reopened.db, session)) effects.push(scheduleSession(session));
  for (const { txn, session } of entriesOf(recovery.rolledBack))
    effects.push(noteEffect({ type: 'commit-rolled-back', txn, session }));
  effects.push(
    noteEffect({
      type: 'recovered',
      instance: setup.id,
      records: recovery.records.length,
      pages: pages.length,
      cutOff: reopened.sessions.length,
      tookUs: atUs - recovery.startedUs,
    }),
  );
  restartResync(next, atUs, effects);
  return [next, effects];
};

/** Resends all outstanding reads and writes when the volume restarts during recovery. */
export function retryRecoveryIo(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const { recovery } = mysql;
  const [, writes] = resendPendingIo(mysql);
  if (recovery === null || recovery.isStarting) return [mysql, writes];
  const reads = recovery.pendingPages.map((page) =>
    requestVolumeRead(mysql, { kind: 'page', page }),
  );
  const log = recovery.checkpoint === 0 ? [requestLog(mysql)] : [];
  return [mysql, [...writes, ...reads, ...log]];
}
