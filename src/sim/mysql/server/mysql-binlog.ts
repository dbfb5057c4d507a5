/** The primary's side of replication: it collects each transaction's changes, and sends them on. */

import { sessionOf } from '../../database/database.ts';
import { type Lsn, type Row, type SessionId, SYSTEM_TXN, type TxnId } from '../../database/ids.ts';
import type { DraftRecord } from '../../database/pages/delta.ts';
import { get, put, remove } from '../../database/sorted-map.ts';
import type { TableName } from '../../database/statements/table.ts';
import { type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { type BinlogEntry, entriesAfter, type RowChange, withEntries } from '../binlog/entry.ts';
import type { BinlogMessage, BinlogRequest, SnapshotRequest } from '../messages.ts';
import { REPLICA_IDS } from '../topology.ts';
import type { MysqlRule } from './mysql.ts';
import { cloneInstance, type MysqlInstance } from './mysql.ts';

/**
 * Tracks the row changes of a session's mini-transaction, which is about to be logged. If it
 * commits any change, returns the transaction's entry.
 */
export function trackChanges(
  mysql: Mutable<MysqlInstance>,
  session: SessionId,
  drafts: readonly DraftRecord[],
  atUs: Micros,
): BinlogEntry | undefined {
  const { work, database } = sessionOf(mysql.db, session);
  const last = drafts.at(-1);
  if (!mysql.config.keepsBinlog || !work || !last || last.txn === SYSTEM_TXN) return undefined;
  const { kind, txn, delta } = last;
  const { statement } = work;
  if (kind === 'data' && delta.kind === 'put-row' && 'table' in statement) {
    const table = { database: statement.table.database ?? database, table: statement.table.table };
    addChange(mysql, table, delta.row);
  }
  if (kind === 'clr') revertChange(mysql, txn);
  if (kind !== 'commit') return undefined;
  const rows = takeChanges(mysql, txn);
  const definition = delta.kind === 'end' ? null : { statement, database, nowUs: atUs };
  if (rows.length === 0 && !definition) return undefined;
  return {
    lsn: mysql.nextLsn + drafts.length - 1,
    txn,
    session,
    committedUs: atUs,
    rows,
    definition,
  };
}

function addChange(mysql: Mutable<MysqlInstance>, table: TableName, row: Row): void {
  const change = { table, key: row.key, row: row.deleted ? null : row };
  const earlier = get(mysql.uncommitted, row.txn);
  mysql.uncommitted = put(mysql.uncommitted, row.txn, { change, earlier });
}

/** A compensation record reverts the latest change that remains. */
function revertChange(mysql: Mutable<MysqlInstance>, txn: TxnId): void {
  const rest = get(mysql.uncommitted, txn)?.earlier;
  mysql.uncommitted = rest ? put(mysql.uncommitted, txn, rest) : remove(mysql.uncommitted, txn);
}

function takeChanges(mysql: Mutable<MysqlInstance>, txn: TxnId): readonly RowChange[] {
  const rows: RowChange[] = [];
  for (let each = get(mysql.uncommitted, txn); each; each = each.earlier) rows.push(each.change);
  mysql.uncommitted = remove(mysql.uncommitted, txn);
  return rows.reverse();
}

/** Adds a finished group's entries to the binlog, and sends them to the replica without waiting. */
export function publishEntries(
  mysql: Mutable<MysqlInstance>,
  entries: readonly BinlogEntry[],
  committedUs: Micros,
  effects: Effect[],
): void {
  mysql.binlog = withEntries(
    mysql.binlog,
    entries.map((entry) => ({ ...entry, committedUs })),
  );
  if (mysql.sentLsn !== null) sendEntries(mysql, mysql.sentLsn, effects);
}

function sendEntries(mysql: Mutable<MysqlInstance>, afterLsn: Lsn, effects: Effect[]): void {
  const entries = entriesAfter(mysql.binlog, afterLsn);
  mysql.sentLsn = entries.at(-1)?.lsn ?? afterLsn;
  const message: BinlogMessage = { type: 'BINLOG', afterLsn, entries };
  if (entries.length > 0) effects.push(send(REPLICA_IDS.instance, message));
}

/** Resumes the stream at the replica's position. A crash often leaves commits that were never sent. */
export const onBinlogRequest: MysqlRule<BinlogRequest> = (mysql, { message }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  sendEntries(next, message.afterLsn, effects);
  return [next, effects];
};

/** Has the disk send its data, as of an LSN that a failover cannot take back. */
export function onSnapshotRequest(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const lsn = mysql.group?.isPrepare ? mysql.committedLsn : mysql.loggedLsn;
  const request: SnapshotRequest = { type: 'READ_SNAPSHOT', lsn };
  return [mysql, [send(mysql.setup.volume, request)]];
}
