import { Lazy } from '../engine/lazy.ts';
import { err, ok, type Result } from '../engine/result.ts';
import { type Database, inPhase, withSession, withTransaction } from './database.ts';
import { SYSTEM_TXN } from './ids.ts';
import { goesByManual } from './manual.ts';
import { CATALOG_PAGE } from './pages/layout.ts';
import { catalogBodyOf } from './pages/page.ts';
import type { Circumstances } from './reads/given.ts';
import { findTable } from './reads/plan.ts';
import { planInsert } from './reads/plan-insert.ts';
import { planSet } from './reads/plan-set.ts';
import { lazyQueries, ONLY_INSTANCES, type ReadStatement, startRead } from './reads/read.ts';
import { type GetPage, miss } from './reads/read-view.ts';
import { select } from './reads/selection.ts';
import { type Phase, type Session, sessionWith, transactionWith, type Work } from './session.ts';
import type { Definition } from './statements/definition.ts';
import { levelText } from './statements/print-statement.ts';
import type { IsolationLevel, Statement } from './statements/statement.ts';
import type { Table } from './statements/table.ts';
import { miniTransaction, missed, on, type Step } from './transactions/mini-transaction.ts';
import { failed, messageResult, READ_ONLY } from './transactions/outcome.ts';

/** What the built-in workload never does: definitions, savepoints, changes of rows in an order. */
export const lazyWriteStatements = new Lazy<
  typeof import('./writes/create.ts') &
    typeof import('./writes/alter.ts') &
    typeof import('./writes/drop.ts') &
    typeof import('./writes/pick.ts') &
    typeof import('./writes/lock.ts') &
    typeof import('./transactions/savepoint.ts') &
    typeof import('./transactions/lock-wait.ts')
>();

type Writing = Extract<Statement, { readonly kind: 'insert' | 'update' | 'delete' }>;

/** Takes a statement's first step: names are found and values checked before anything changes. */
export function runStart(
  db: Database,
  session: Session,
  work: Work,
  getPage: GetPage,
  atUs: number,
): Step {
  const { statement } = work;
  switch (statement.kind) {
    case 'begin':
      return begin(db, session, statement);
    case 'savepoint':
    case 'rollback-to':
    case 'release-savepoint':
      return lazyWriteStatements.module.save(db, session, statement);
    case 'set-isolation': {
      const { level } = statement;
      return into(db, sessionWith(session, { isolation: level }), reply(levelSet(level)));
    }
    case 'set-consistency':
    case 'set-read-committed':
      return into(
        db,
        session,
        reply('This setting has no effect on the writer. It applies only to read replicas.'),
      );
    case 'set-lock-wait':
      return lazyWriteStatements.module.setLockWait(db, session, statement.seconds);
    case 'system':
      return failed(db, session, ONLY_INSTANCES);
    case 'commit':
      return into(db, session, { kind: 'commit', onward: reply('Transaction committed.') });
    case 'rollback': {
      const onward = reply('Transaction rolled back.');
      return into(db, session, { kind: 'undo', to: null, whole: true, onward });
    }
    case 'select':
      if (statement.lock)
        return lazyWriteStatements.module.startLock(db, session, statement, getPage);
      return read(db, session, statement, atUs);
    case 'use':
    case 'values':
    case 'explain':
    case 'show-databases':
    case 'show-tables':
    case 'describe':
    case 'show-create-table':
      return read(db, session, statement, atUs);
    case 'create-database':
    case 'create-table':
    case 'alter-table':
    case 'drop-database':
    case 'drop-table':
    case 'truncate-table':
      return define(db, session, statement, getPage, atUs);
    case 'insert':
    case 'update':
    case 'delete': {
      const when = { atUs, lastId: session.lastId, byManual: goesByManual(db, session.id) };
      return write(db, session, statement, getPage, when);
    }
  }
}

/** What is answered when a session has chosen a level. */
export const levelSet = (level: IsolationLevel): string =>
  `Isolation level set to ${levelText(level)}, starting with the next transaction.`;

const reply = (message: string): Phase => ({ kind: 'reply', result: messageResult(message) });

const into = (db: Database, session: Session, phase: Phase): Step =>
  on(withSession(db, inPhase(session, phase)));

/** BEGIN, CREATE, ALTER, DROP and TRUNCATE commit an open transaction first. */
const commitFirst = (db: Database, session: Session): Step =>
  into(db, session, { kind: 'commit', onward: { kind: 'start' } });

function begin(
  db: Database,
  session: Session,
  { readOnly, snapshot }: Extract<Statement, { readonly kind: 'begin' }>,
): Step {
  if (session.txn !== null) return commitFirst(db, session);
  const { db: next, session: updated, txn } = withTransaction(db, session, true);
  const view =
    snapshot && txn.isolation === 'repeatable-read' ? Math.max(db.vdl, db.readable) : null;
  const opened = sessionWith(updated, {
    txn: transactionWith(txn, { readOnly: readOnly === true, view }),
  });
  return into(next, opened, reply('Transaction started.'));
}

/**
 * At REPEATABLE READ the first SELECT of a transaction takes the read view of all of them; at READ
 * COMMITTED each takes its own.
 */
function read(db: Database, session: Session, statement: ReadStatement, atUs: number): Step {
  const { txn, database, lastId } = session;
  const lsn = txn?.view ?? Math.max(db.vdl, db.readable);
  const updated =
    statement.kind === 'select' && txn?.isolation === 'repeatable-read'
      ? sessionWith(session, { txn: transactionWith(txn, { view: lsn }) })
      : session;
  return into(db, updated, {
    kind: 'read',
    lsn,
    read: startRead(statement, database, { atUs, lastId }),
  });
}

function define(
  db: Database,
  session: Session,
  statement: Definition,
  getPage: GetPage,
  atUs: number,
): Step {
  if (session.txn?.explicit) return commitFirst(db, session);
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return missed(db, miss(CATALOG_PAGE));
  const catalog = catalogBodyOf(page);
  const { createDatabase, createTable, alterTable, removeTables } = lazyWriteStatements.module;
  switch (statement.kind) {
    case 'create-database':
      return createDatabase(db, session, catalog, statement);
    case 'create-table':
      return createTable(db, session, catalog, statement, getPage);
    case 'alter-table':
      return alterTable(db, session, catalog, statement, atUs);
    default:
      return removeTables(db, session, catalog, statement, getPage);
  }
}

function write(
  db: Database,
  session: Session,
  statement: Writing,
  getPage: GetPage,
  when: Circumstances,
): Step {
  if (session.txn?.readOnly) return failed(db, session, READ_ONLY);
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return missed(db, miss(CATALOG_PAGE));
  const catalog = catalogBodyOf(page);
  const table = findTable(catalog, statement.table, session.database);
  if (!table.ok) return failed(db, session, table.problem);
  if (statement.kind === 'insert') return insert(db, session, table.value, statement, when);
  const phase = planChange(table.value, statement, when);
  return phase.ok ? into(db, session, phase.value) : failed(db, session, phase.problem);
}

/**
 * An INSERT that takes numbers of AUTO_INCREMENT first writes down how far they have come: outside of its
 * transaction, so that what is taken back leaves a gap, and a restart gives no number twice.
 */
function insert(
  db: Database,
  session: Session,
  table: Table,
  statement: Extract<Statement, { readonly kind: 'insert' }>,
  when: Circumstances,
): Step {
  const planned = planInsert(table, statement.columns, statement.rows, when);
  if (!planned.ok) return failed(db, session, planned.problem);
  const { onDuplicate: mode } = statement;
  const setters = typeof mode === 'string' ? ok(mode) : planSet(table, mode, when);
  if (!setters.ok) return failed(db, session, setters.problem);
  const { rows, next, firstId } = planned.value;
  const onDuplicate = setters.value;
  const inserting = withSession(
    db,
    inPhase(session, {
      kind: 'insert',
      table,
      rows,
      onDuplicate,
      next: 0,
      skipped: 0,
      updated: 0,
      firstId,
    }),
  );
  if (next === undefined || next === table.next) return on(inserting);
  const delta = { kind: 'count-to', root: table.root, next } as const;
  return miniTransaction(db, inserting, session, [
    { page: CATALOG_PAGE, kind: 'data', txn: SYSTEM_TXN, delta },
  ]);
}

function planChange(
  table: Table,
  statement: Exclude<Writing, { readonly kind: 'insert' }>,
  when: Circumstances,
): Result<Phase> {
  const where = select(table, statement.where);
  if (!where.ok) return where;
  const { checks, range: rest } = where.value;
  const set = statement.kind === 'delete' ? ok(null) : planSet(table, statement.set, when);
  if (!set.ok) return set;
  if (set.value?.length === 0) return err('SET is empty: name a column and its new value.');
  const change = {
    kind: 'change',
    table,
    checks,
    set: set.value,
    rest,
    changed: 0,
    same: 0,
  } as const;
  const { order: by = [], limit = null } = statement;
  if (by.length === 0 && limit === null) return ok(change);
  const order = lazyQueries.module.planOrder(table, by);
  if (!order.ok) return order;
  return ok({ kind: 'pick', order: order.value, limit, found: [], rest, onward: change });
}
