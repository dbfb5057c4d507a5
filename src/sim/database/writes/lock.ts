import { type Database, inPhase, sessionOf, withSession, withTransaction } from '../database.ts';
import type { Value } from '../ids.ts';
import { goesByManual } from '../manual.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { catalogBodyOf } from '../pages/page.ts';
import { buildResult, enoughRows, planResult } from '../reads/answer.ts';
import { satisfies } from '../reads/check.ts';
import { findTable } from '../reads/plan.ts';
import { type GetPage, miss } from '../reads/read-view.ts';
import { rowsFrom } from '../reads/tree.ts';
import { planWhere } from '../reads/where.ts';
import type { Phase, Session } from '../session.ts';
import type { Select } from '../statements/select.ts';
import { waitsFor } from '../transactions/deadlock.ts';
import { findRowLockConflict, locked } from '../transactions/locks.ts';
import { missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed, finished, READ_ONLY } from '../transactions/outcome.ts';

type Lock = Extract<Phase, { readonly kind: 'lock' }>;

/** Begins a SELECT that locks what it finds. */
export function startLock(db: Database, session: Session, select: Select, getPage: GetPage): Step {
  if (select.lock === 'update' && session.txn?.readOnly && goesByManual(db, session.id))
    return failed(db, session, READ_ONLY);
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return missed(db, miss(CATALOG_PAGE));
  const table = findTable(catalogBodyOf(page), select.table, session.database);
  if (!table.ok) return failed(db, session, table.problem);
  const where = planWhere(table.value, select.where);
  if (!where.ok) return failed(db, session, where.problem);
  const answer = planResult(table.value, select);
  if (!answer.ok) return failed(db, session, answer.problem);
  const { checks, range: rest } = where.value;
  const phase: Lock = {
    kind: 'lock',
    table: table.value,
    checks,
    answer: answer.value,
    found: [],
    rest,
  };
  return on(withSession(db, inPhase(session, phase)));
}

/**
 * Takes it one leaf further. Like a change it reads the newest versions, and waits for the lock of any row in its
 * range that another transaction holds.
 */
export function runLock(before: Database, session: Session, phase: Lock, getPage: GetPage): Step {
  const { table, checks, answer, found, rest } = phase;
  const enough = enoughRows(answer);
  if (rest === null || found.length === enough) {
    return finished(before, session, buildResult(answer, found));
  }
  const opened = withTransaction(before, session, false);
  const { id } = opened.session;
  const leaf = rowsFrom(getPage, table, rest);
  if (leaf.kind === 'miss') return missed(opened.db, leaf);
  if (leaf.kind === 'damage') return failed(opened.db, opened.session, leaf.problem);
  let { db } = opened;
  const all: (readonly Value[])[] = [...found];
  for (const { key, values, deleted } of leaf.rows) {
    if (all.length === enough) break;
    const wait = findRowLockConflict(db, id, table, key);
    if (wait !== null) return waitsFor(db, id, wait);
    if (deleted || !satisfies(values, checks)) continue;
    db = locked(db, sessionOf(db, id), table, key);
    all.push(values);
  }
  const next: Lock = { ...phase, found: all, rest: leaf.rest };
  return on(withSession(db, inPhase(sessionOf(db, id), next)));
}
