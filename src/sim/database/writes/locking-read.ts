import { type Database, ensureTransaction, sessionOf } from '../database.ts';
import type { Value } from '../ids.ts';
import { usesMysqlSemantics } from '../mysql-semantics.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { catalogBodyOf } from '../pages/page.ts';
import { findTable } from '../reads/catalog-lookup.ts';
import type { GetPage } from '../reads/read-view.ts';
import { buildResult, planResult, scanRowLimit } from '../reads/result-plan.ts';
import { matchesFilters } from '../reads/row-filter.ts';
import { readLeafRows } from '../reads/tree.ts';
import { planWhere } from '../reads/where.ts';
import type { LockPhase, Session } from '../session.ts';
import type { Select } from '../statements/select.ts';
import { waitForRowLock } from '../transactions/deadlock.ts';
import { acquireRowLock, findRowLockConflict, usesInnodbLocking } from '../transactions/locks.ts';
import { enterPhase, pageMissStep, type StatementStep } from '../transactions/mini-transaction.ts';
import {
  failStatement,
  finishStatement,
  interruptStep,
  READ_ONLY_TXN_ERROR,
} from '../transactions/outcome.ts';
import { openTable } from '../transactions/session-read.ts';
import { startLockingScan } from './plan-scan.ts';

/** Starts a SELECT … FOR UPDATE or LOCK IN SHARE MODE. */
export function startLockingRead(
  db: Database,
  session: Session,
  select: Select,
  getPage: GetPage,
): StatementStep {
  if (select.lock === 'update' && session.txn?.readOnly && usesMysqlSemantics(db, session.id))
    return failStatement(db, session, READ_ONLY_TXN_ERROR);
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return pageMissStep(db, CATALOG_PAGE);
  const table = findTable(catalogBodyOf(page), select.table, session.database);
  if (!table.ok) return failStatement(db, session, table.problem);
  const opened = openTable(db, session, table.value);
  if (!opened.ok) return failStatement(db, session, opened.problem);
  const where = planWhere(table.value, select.where);
  if (!where.ok) return failStatement(db, session, where.problem);
  const answer = planResult(table.value, select);
  if (!answer.ok) return failStatement(db, session, answer.problem);
  const { checks, range: rest } = where.value;
  const phase: LockPhase = {
    kind: 'lock',
    table: table.value,
    checks,
    answer: answer.value,
    found: [],
    rest,
  };
  return usesInnodbLocking(db, session.id)
    ? startLockingScan(db, opened.value, select, phase)
    : enterPhase(db, session, phase);
}

/**
 * Advances a locking read by one leaf. Like an UPDATE, it reads the newest row versions and waits
 * for any row in its key range that another transaction has locked.
 */
export function runLockingRead(
  before: Database,
  session: Session,
  phase: LockPhase,
  getPage: GetPage,
): StatementStep {
  const { table, checks, answer, found, rest } = phase;
  const rowLimit = scanRowLimit(answer);
  if (rest === null || found.length === rowLimit) {
    return finishStatement(before, session, buildResult(answer, found));
  }
  const opened = ensureTransaction(before, session, false);
  const { id } = opened.session;
  const leaf = readLeafRows(getPage, table, rest);
  if (leaf.kind !== 'rows') return interruptStep(opened.db, id, leaf);
  let { db } = opened;
  const all: (readonly Value[])[] = [...found];
  for (const { key, values, deleted } of leaf.rows) {
    if (all.length === rowLimit) break;
    const wait = findRowLockConflict(db, id, table, key);
    if (wait !== null) return waitForRowLock(db, id, wait);
    if (deleted || !matchesFilters(values, checks)) continue;
    db = acquireRowLock(db, sessionOf(db, id), table, key);
    all.push(values);
  }
  const next: LockPhase = { ...phase, found: all, rest: leaf.rest };
  return enterPhase(db, sessionOf(db, id), next);
}
