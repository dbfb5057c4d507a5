/** Runs a read-only statement in one of the writer's sessions. */

import { ok, type Result } from '../../engine/result.ts';
import { type Database, withPhase, withSession } from '../database.ts';
import type { Lsn } from '../ids.ts';
import { refusesInexact } from '../mysql-semantics.ts';
import { type ReadState, type ReadStatement, startRead, stepRead } from '../reads/read.ts';
import type { GetPage, ReadView } from '../reads/read-view.ts';
import { visibleTable } from '../reads/visible-table.ts';
import type { PhaseOf } from '../session.ts';
import { type Session, sessionWith, transactionWith } from '../session.ts';
import type { Table } from '../statements/table.ts';
import { continueStep, pageMissStep, type StatementStep } from './mini-transaction.ts';
import { failStatement, finishStatement } from './outcome.ts';
import { withTableInUse } from './refused-waits.ts';

/**
 * Starts a read. At REPEATABLE READ, a transaction's first SELECT creates the read view for all
 * later ones. At READ COMMITTED, each SELECT gets its own.
 */
export function startReadStatement(
  db: Database,
  session: Session,
  statement: ReadStatement,
  atUs: number,
): StatementStep {
  const { txn, database, lastId } = session;
  const lsn = txn?.view ?? Math.max(db.vdl, db.readable);
  const view = txn?.isolation === 'repeatable-read' ? lsn : null;
  const updated =
    statement.kind === 'select' && txn
      ? sessionWith(session, { txn: transactionWith(txn, { view, hasRead: true }) })
      : session;
  const read = startRead(statement, database, { atUs, lastId });
  return continueStep(withReadPhase(db, updated, lsn, read));
}

const readViewOf = (db: Database, { id, txn }: Session, lsn: Lsn): ReadView => ({
  lsn,
  ownTxn: txn?.id ?? null,
  history: db.history,
  isInTransaction: txn !== null && refusesInexact(db, id),
});

/** Opens a table for a write or a locking read. Fails if the transaction's snapshot is too old. */
export function openTable(db: Database, session: Session, table: Table): Result<Session> {
  const lsn = refusesInexact(db, session.id) ? (session.txn?.view ?? null) : null;
  const visible = lsn === null ? null : visibleTable(table, readViewOf(db, session, lsn));
  return visible?.ok === false ? visible : ok(withTableInUse(db, session, table));
}

export function runRead(
  db: Database,
  session: Session,
  phase: PhaseOf<'read'>,
  getPage: GetPage,
): StatementStep {
  const progress = stepRead(phase.read, getPage, readViewOf(db, session, phase.lsn));
  switch (progress.kind) {
    case 'continue': {
      const { scan } = progress.work;
      const reader = scan ? withTableInUse(db, session, scan.table) : session;
      return continueStep(withReadPhase(db, reader, phase.lsn, progress.work));
    }
    case 'miss':
      return pageMissStep(withReadPhase(db, session, phase.lsn, progress.work), progress.page);
    case 'failed':
      return failStatement(db, session, progress.problem);
    case 'done': {
      const { statement } = phase.read;
      const database = statement.kind === 'use' ? statement.database : session.database;
      return finishStatement(db, sessionWith(session, { database }), progress.result);
    }
  }
}

const withReadPhase = (db: Database, session: Session, lsn: Lsn, read: ReadState): Database =>
  withSession(db, withPhase(session, { kind: 'read', lsn, read }));
