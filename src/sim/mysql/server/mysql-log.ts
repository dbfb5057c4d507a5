import { applyMtr } from '../../database/apply-mtr.ts';
import type { Database } from '../../database/database.ts';
import type { PageNo } from '../../database/ids.ts';
import type { DraftRecord, RecordWithLsn } from '../../database/pages/delta.ts';
import { deltaBytes } from '../../database/pages/describe-delta.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import type { WaitingCommit } from '../../database/session.ts';
import { get, put } from '../../database/sorted-map.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { type BinlogEntry, entriesOf, type LoggedRecord } from '../binlog/entry.ts';
import type { VolumeBlock } from '../blocks.ts';
import { redoLogCapacityFor } from '../config.ts';
import type { LogSizeMessage } from '../messages.ts';
import { noteEffect } from '../notes.ts';
import { sendResult } from '../reply.ts';
import { isReplicaActor } from '../topology.ts';
import type { CommitGroup, MysqlInstance, MysqlRule } from './mysql.ts';
import { publishEntries } from './mysql-binlog.ts';
import { writeBlock } from './mysql-io.ts';

/**
 * The binlog overhead per transaction, in addition to its rows: the begin, table map and commit
 * events.
 */
const BINLOG_TRANSACTION_BYTES = 180;

/**
 * Assigns LSNs to the records of one mini-transaction, appends them to the log buffer, and applies
 * them to the pages of `db`, which become dirty. A commit record, which comes last, is stored with
 * its `entry` of the binlog.
 */
export function logAndApply(
  mysql: Mutable<MysqlInstance>,
  db: Database,
  drafts: readonly DraftRecord[],
  entry?: BinlogEntry,
): void {
  const records: Mutable<LoggedRecord>[] = drafts.map(({ page, kind, txn, delta }, i) => ({
    lsn: mysql.nextLsn + i,
    page,
    kind,
    txn,
    delta,
  }));
  const last = records.at(-1);
  if (entry && last) last.entry = entry;
  mysql.nextLsn += records.length;
  mysql.logBuffer = [...mysql.logBuffer, ...records];
  for (const { page, lsn } of records) markDirty(mysql, page, lsn);
  mysql.db = applyMtr(db, records);
  if (mysql.config.flushesGradually) keepVersions(mysql, records);
}

function keepVersions(mysql: Mutable<MysqlInstance>, records: readonly RecordWithLsn[]): void {
  for (const record of records) {
    const isFirst = records.find(({ page }) => page === record.page) === record;
    const page = isFirst && peekPage(mysql.db.cache, record.page);
    if (page) mysql.versions = mysql.versions.push({ firstLsn: record.lsn, page });
  }
}

export function markDirty(mysql: Mutable<MysqlInstance>, page: PageNo, lsn: number): void {
  if (get(mysql.dirty, page) === undefined) mysql.dirty = put(mysql.dirty, page, lsn);
}

/**
 * True if the redo log has space for `records` more records. An empty log accepts any number, even
 * beyond its capacity.
 */
export const hasLogSpace = (
  { nextLsn, checkpoint, config }: MysqlInstance,
  records: number,
): boolean => nextLsn + records - 1 - checkpoint <= Math.max(records, config.logCapacity);

/** Resizes the redo log while the server runs, as `innodb_redo_log_capacity` does. */
export const setLogSize: MysqlRule<LogSizeMessage> = (mysql, { message }) => {
  const logCapacity = redoLogCapacityFor(mysql.config, message.logMb);
  return [{ ...mysql, config: { ...mysql.config, logCapacity } }, []];
};

/**
 * Adds a commit to the group that writes its record. If that is the next group, starts it
 * immediately unless another is being written.
 */
export function enqueueCommit(
  mysql: Mutable<MysqlInstance>,
  commit: WaitingCommit,
  atUs: Micros,
  effects: Effect[],
): void {
  const { group } = mysql;
  // A flush or another commit may just have started to write this commit's record.
  if (mysql.config.joinsOwnGroup && group?.phase === 'redo' && commit.lsn <= group.lastLsn) {
    const binlogBytes = group.binlogBytes + BINLOG_TRANSACTION_BYTES;
    mysql.group = { ...group, commits: [...group.commits, commit], binlogBytes };
    return;
  }
  mysql.commits = [...mysql.commits, commit];
  startGroupCommit(mysql, atUs, effects);
}

/**
 * Starts a group commit, which writes the whole log buffer as one block shared by all waiting
 * commits. Records and commits that arrive during the write form the next group.
 */
export function startGroupCommit(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const { logBuffer, commits, group } = mysql;
  const hasWork = logBuffer.length > 0 || (mysql.config.joinsOwnGroup && commits.length > 0);
  if (group !== null || !hasWork) return;
  const lastLsn = logBuffer.at(-1)?.lsn ?? mysql.loggedLsn;
  effects.push(
    noteEffect({
      type: 'group-begun',
      commits: commits.length,
      records: logBuffer.length,
      last: lastLsn,
    }),
  );
  const isPrepare =
    mysql.config.hasTwoPhaseCommit &&
    writesBinlog(mysql) &&
    logBuffer.some(({ kind }) => kind === 'commit');
  mysql.group = {
    phase: 'redo',
    lastLsn,
    isPrepare,
    commits,
    entries: mysql.config.keepsBinlog ? entriesOf(logBuffer) : [],
    ...metadataAndBinlogSizes(logBuffer, commits.length),
  };
  mysql.logBuffer = [];
  mysql.commits = [];
  // A statement that commits first, such as a CREATE, can end long after its record was written.
  if (logBuffer.length === 0) advanceGroupCommit(mysql, atUs, effects);
  else writeBlock(mysql, { kind: 'redo', records: logBuffer, isPrepare }, atUs, effects);
}

const writesBinlog = ({ config, setup }: MysqlInstance): boolean =>
  config.source === 'sql' && !isReplicaActor(setup.id);

function metadataAndBinlogSizes(
  records: readonly RecordWithLsn[],
  transactions: number,
): Pick<CommitGroup, 'metadataFiles' | 'binlogBytes'> {
  let binlogBytes = transactions * BINLOG_TRANSACTION_BYTES;
  let metadataFiles = 0;
  for (const { kind, delta } of records) {
    if (kind === 'data') binlogBytes += deltaBytes(delta);
    if (delta.kind === 'add-table' || delta.kind === 'add-columns' || delta.kind === 'add-database')
      metadataFiles++;
  }
  return { metadataFiles, binlogBytes };
}

/**
 * Starts the group's next write after the previous one completes. The order is redo, metadata,
 * binlog. After the last write, replies to the clients.
 */
export function advanceGroupCommit(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const { group } = mysql;
  if (group === null) return;
  mysql.loggedLsn = group.lastLsn;
  const { metadataFiles, commits, binlogBytes, lastLsn, isPrepare, entries } = group;
  const transactions = commits.length;
  let block: VolumeBlock;
  if (group.phase === 'redo' && metadataFiles > 0)
    block = { kind: 'metadata', files: metadataFiles };
  else if (group.phase !== 'binlog' && writesBinlog(mysql) && (isPrepare || transactions > 0))
    block = { kind: 'binlog', transactions, bytes: binlogBytes, lastLsn };
  else {
    finishGroupCommit(mysql, group, atUs, effects);
    return;
  }
  const phase = block.kind;
  mysql.group = { phase, lastLsn, isPrepare, commits, metadataFiles, binlogBytes, entries };
  writeBlock(mysql, block, atUs, effects);
}

function finishGroupCommit(
  mysql: Mutable<MysqlInstance>,
  { lastLsn, commits, entries }: CommitGroup,
  atUs: Micros,
  effects: Effect[],
): void {
  mysql.group = null;
  mysql.committedLsn = lastLsn;
  for (const { txn, lsn, session, sinceUs, result } of commits) {
    effects.push(
      noteEffect({ type: 'commit-returned', txn, lsn, session, waitedUs: atUs - sinceUs }),
    );
    if (session !== null && result !== null) effects.push(sendResult(mysql, session, result));
  }
  if (entries.length > 0) publishEntries(mysql, entries, atUs, effects);
  if (mysql.commits.length > 0) startGroupCommit(mysql, atUs, effects);
}
