import { err, ok, type Result } from '../engine/result.ts';
import { type Database, databaseWith, ensureTransaction } from './database.ts';
import { usesMysqlSemantics } from './mysql-semantics.ts';
import { CATALOG_PAGE } from './pages/layout.ts';
import { catalogBodyOf } from './pages/page.ts';
import { findTable } from './reads/catalog-lookup.ts';
import { planSetClause } from './reads/plan-set.ts';
import type { GetPage } from './reads/read-view.ts';
import { planOrderBy } from './reads/result-plan.ts';
import type { EvalContext } from './reads/value-expr.ts';
import { planRowSelection } from './reads/where.ts';
import {
  type ActiveStatement,
  type ScanPhase,
  type Session,
  sessionWith,
  transactionWith,
} from './session.ts';
import { printIsolationLevel } from './statements/print-statement.ts';
import {
  INSTANCE_ONLY_ERROR,
  type IsolationLevel,
  type Statement,
} from './statements/statement.ts';
import type { Table } from './statements/table.ts';
import { setLockWaitTimeout } from './transactions/lock-wait.ts';
import { usesInnodbLocking } from './transactions/locks.ts';
import {
  continueStep,
  enterPhase,
  pageMissStep,
  type StatementStep,
} from './transactions/mini-transaction.ts';
import { failStatement, READ_ONLY_TXN_ERROR, replyPhase } from './transactions/outcome.ts';
import { runSavepointStatement } from './transactions/savepoint.ts';
import { openTable, startReadStatement } from './transactions/session-read.ts';
import { startLockingRead } from './writes/locking-read.ts';
import { startLockingScan } from './writes/plan-scan.ts';
import { startDdl } from './writes/start-ddl.ts';
import { startInsert } from './writes/start-insert.ts';

type WriteStatement = Extract<Statement, { readonly kind: 'insert' | 'update' | 'delete' }>;

/**
 * Runs a statement's first phase, which resolves names and validates values before anything is
 * changed.
 */
export function runStartPhase(
  db: Database,
  session: Session,
  work: ActiveStatement,
  getPage: GetPage,
  atUs: number,
): StatementStep {
  const { statement } = work;
  switch (statement.kind) {
    case 'begin':
      return startTransaction(db, session, statement);
    case 'savepoint':
    case 'rollback-to':
    case 'release-savepoint':
      return runSavepointStatement(db, session, statement);
    case 'set-isolation': {
      const { level } = statement;
      return enterPhase(
        db,
        sessionWith(session, { isolation: level }),
        replyPhase(isolationSetMessage(level)),
      );
    }
    case 'set-consistency':
    case 'set-read-committed':
      return enterPhase(
        db,
        session,
        replyPhase('This setting has no effect on the writer. It applies only to read replicas.'),
      );
    case 'set-lock-wait':
      return setLockWaitTimeout(db, session, statement.seconds);
    case 'set-foreign-key-checks': {
      const { on, isImport } = statement;
      const checks = on ? 'all' : isImport ? 'import' : 'no-foreign-keys';
      const reply = replyPhase(`Foreign key checks are ${on ? 'on' : 'off'} for this session.`);
      return enterPhase(db, sessionWith(session, { checks }), reply);
    }
    case 'system':
      return failStatement(db, session, INSTANCE_ONLY_ERROR);
    case 'commit':
      return enterPhase(db, session, {
        kind: 'commit',
        nextPhase: replyPhase('Transaction committed.'),
      });
    case 'rollback': {
      const nextPhase = replyPhase('Transaction rolled back.');
      return enterPhase(db, session, { kind: 'undo', to: null, endsTransaction: true, nextPhase });
    }
    case 'select':
      if (statement.lock) return startLockingRead(db, session, statement, getPage);
      return startReadStatement(db, session, statement, atUs);
    case 'use':
    case 'values':
    case 'explain':
    case 'show-databases':
    case 'show-tables':
    case 'describe':
    case 'show-create-table':
      return startReadStatement(db, session, statement, atUs);
    case 'create-database':
    case 'create-table':
    case 'alter-table':
    case 'drop-database':
    case 'drop-table':
    case 'truncate-table':
      if (session.txn?.explicit) return commitFirst(db, session);
      return startDdl(db, session, statement, getPage, atUs);
    case 'insert':
    case 'update':
    case 'delete': {
      const context = {
        atUs,
        lastId: session.lastId,
        mysqlSemantics: usesMysqlSemantics(db, session.id),
        isImport: session.checks === 'import',
      };
      return startWrite(db, session, statement, getPage, context);
    }
  }
}

export const isolationSetMessage = (level: IsolationLevel): string =>
  `Isolation level set to ${printIsolationLevel(level)}, starting with the next transaction.`;

/** BEGIN, CREATE, ALTER, DROP and TRUNCATE commit an open transaction first. */
const commitFirst = (db: Database, session: Session): StatementStep =>
  enterPhase(db, session, { kind: 'commit', nextPhase: { kind: 'start' } });

function startTransaction(
  db: Database,
  session: Session,
  { readOnly, snapshot }: Extract<Statement, { readonly kind: 'begin' }>,
): StatementStep {
  if (session.txn !== null) return commitFirst(db, session);
  const { db: next, session: updated, txn } = ensureTransaction(db, session, true);
  const view =
    snapshot && txn.isolation === 'repeatable-read' ? Math.max(db.vdl, db.readable) : null;
  const opened = sessionWith(updated, {
    txn: transactionWith(txn, { readOnly: readOnly === true, view, hasRead: snapshot === true }),
  });
  return enterPhase(next, opened, replyPhase('Transaction started.'));
}

function startWrite(
  db: Database,
  session: Session,
  statement: WriteStatement,
  getPage: GetPage,
  context: EvalContext,
): StatementStep {
  if (session.txn?.readOnly) return failStatement(db, session, READ_ONLY_TXN_ERROR);
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return pageMissStep(db, CATALOG_PAGE);
  const catalog = catalogBodyOf(page);
  if (
    !db.hasConstraints &&
    catalog.databases.some(({ tables }) =>
      tables.some((each) => each.constraints || each.hasOddKeys),
    )
  )
    return continueStep(databaseWith(db, { hasConstraints: true }));
  const table = findTable(catalog, statement.table, session.database);
  if (!table.ok) return failStatement(db, session, table.problem);
  const opened = openTable(db, session, table.value);
  if (!opened.ok) return failStatement(db, session, opened.problem);
  if (statement.kind === 'insert')
    return startInsert(db, opened.value, table.value, statement, context);
  const phase = planChange(table.value, statement, context);
  if (!phase.ok) return failStatement(db, session, phase.problem);
  return usesInnodbLocking(db, session.id)
    ? startLockingScan(db, opened.value, statement, phase.value)
    : enterPhase(db, session, phase.value);
}

function planChange(
  table: Table,
  statement: Exclude<WriteStatement, { readonly kind: 'insert' }>,
  context: EvalContext,
): Result<ScanPhase['nextPhase']> {
  const where = planRowSelection(table, statement.where);
  if (!where.ok) return where;
  const { checks, range: rest } = where.value;
  const set = statement.kind === 'delete' ? ok(null) : planSetClause(table, statement.set, context);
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
  const { order: orderBy = [], limit = null } = statement;
  if (orderBy.length === 0 && limit === null) return ok(change);
  const order = planOrderBy(table, orderBy);
  if (!order.ok) return order;
  return ok({ kind: 'collect', order: order.value, limit, found: [], rest, nextPhase: change });
}
