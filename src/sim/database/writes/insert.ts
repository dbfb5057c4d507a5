import { formatCount, plural } from '../../../text/format.ts';
import { Lazy } from '../../engine/lazy.ts';
import { type Database, inPhase, sessionOf, withSession, withTransaction } from '../database.ts';
import type { Row } from '../ids.ts';
import { goesByManual } from '../manual.ts';
import { LEAF_ROWS } from '../pages/page.ts';
import { afterSet } from '../reads/plan-set.ts';
import type { GetPage } from '../reads/read-view.ts';
import { descend, type Path, rowIn } from '../reads/tree.ts';
import { type Phase, type Session, sessionWith } from '../session.ts';
import { widened } from '../statements/schema.ts';
import { keyOf } from '../statements/table.ts';
import { waitsFor } from '../transactions/deadlock.ts';
import { findRowLockConflict, locked } from '../transactions/locks.ts';
import { missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed, finished, rowsText, unchanged } from '../transactions/outcome.ts';
import { changeRow } from './change-row.ts';

/** The built-in workload fills no leaf of the default volume. */
export const lazyPageSplit = new Lazy<typeof import('./split.ts')>();

type Insert = Extract<Phase, { readonly kind: 'insert' }>;

/** Takes an INSERT one row, or one split, further. */
export function runInsert(
  before: Database,
  session: Session,
  phase: Insert,
  getPage: GetPage,
): Step {
  const values = phase.rows[phase.next];
  if (values === undefined) {
    return inserted(before, session, phase);
  }
  const { db, session: txnSession } = withTransaction(before, session, false);
  const { table } = phase;
  const key = keyOf(table, values);
  const wait = findRowLockConflict(db, txnSession.id, table, key);
  if (wait !== null) return waitsFor(db, txnSession.id, wait);
  const path = descend(getPage, table.root, key);
  if (path.kind === 'miss') return missed(db, path);
  if (path.kind === 'damage') return failed(db, txnSession, path.problem);
  const row = rowIn(path.leaf, key) ?? null;
  if (row === null && path.leaf.body.rows.length >= LEAF_ROWS)
    return lazyPageSplit.module.splitForInsert(db, txnSession, path, key, getPage);
  if (row !== null && !row.deleted) return onDuplicate(db, txnSession, phase, path, row, getPage);
  return write(db, txnSession, phase, path, row, values, getPage);
}

/** The answer, with the number that AUTO_INCREMENT gave: the first one, when there are several. */
function inserted(db: Database, session: Session, phase: Insert): Step {
  const { rows, skipped, updated, firstId, onDuplicate: mode } = phase;
  const count = rows.length - skipped;
  const onlyUpdates = typeof mode !== 'string' && count === updated && rows.length > 0;
  const verb = mode === 'replace' ? 'written' : 'inserted';
  const messages = onlyUpdates ? [] : [rowsText(count - updated, verb)];
  if (onlyUpdates || updated > 0) messages.push(rowsText(updated, 'updated'));
  if (mode !== 'ignore') messages.push(...unchanged(skipped));
  else if (skipped > 0) messages.push(`${formatCount(skipped, 'row')} skipped: duplicate key.`);
  if (firstId !== null)
    messages.push(`AUTO_INCREMENT assigned ${numbersFrom(firstId, rows.length)}.`);
  const nextSession = sessionWith(session, { lastId: firstId ?? session.lastId });
  return finished(db, nextSession, { kind: 'done', changed: count, says: messages.join(' ') });
}

const numbersFrom = (first: number, rows: number): string =>
  plural(rows, String(first), `values starting at ${first}`);

function write(
  db: Database,
  session: Session,
  phase: Insert,
  { leaf }: Path,
  row: Row | null,
  values: Row['values'],
  getPage: GetPage,
): Step {
  const { table } = phase;
  const next = locked(db, session, table, keyOf(table, values));
  const txnSession = sessionOf(next, session.id);
  if (txnSession.txn === null) return on(next);
  const onward = withNext(phase, phase.skipped);
  const change = { table, leaf, before: row, values, deleted: false, onward };
  return changeRow(next, txnSession, txnSession.txn, getPage, change);
}

const withNext = (
  { kind, table, rows, onDuplicate: setters, next, updated, firstId }: Insert,
  skipped: number,
): Insert => ({
  kind,
  table,
  rows,
  onDuplicate: setters,
  next: next + 1,
  skipped,
  updated,
  firstId,
});

function onDuplicate(
  db: Database,
  session: Session,
  phase: Insert,
  path: Path,
  row: Row,
  getPage: GetPage,
): Step {
  const { table, onDuplicate: setters } = phase;
  const newValues = phase.rows[phase.next] ?? [];
  if (setters === 'ignore') {
    return on(withSession(db, inPhase(session, withNext(phase, phase.skipped + 1))));
  }
  if (setters === 'replace') return write(db, session, phase, path, row, newValues, getPage);
  if (setters.length === 0) {
    const name = table.columns[table.key]?.name ?? 'key';
    return failed(
      db,
      session,
      `Table ${table.name} already has a row with ${name} ${row.key}: use a different key, or UPDATE that row.`,
    );
  }
  const byManual = goesByManual(db, session.id);
  const values = afterSet(table, widened(row, table.schema), setters, byManual, newValues);
  if (!values.ok) return failed(db, session, values.problem);
  if (values.value === null) {
    const next = locked(db, session, table, row.key);
    const onward = withNext(phase, phase.skipped + 1);
    return on(withSession(next, inPhase(sessionOf(next, session.id), onward)));
  }
  const counted = byManual ? { ...phase, updated: phase.updated + 1 } : phase;
  return write(db, session, counted, path, row, values.value, getPage);
}
