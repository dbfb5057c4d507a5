import { formatCount, plural } from '../../../text/format.ts';
import { type Database, ensureTransaction, sessionOf } from '../database.ts';
import type { Row } from '../ids.ts';
import { usesMysqlSemantics } from '../mysql-semantics.ts';
import { MAX_LEAF_ROWS } from '../pages/page.ts';
import { applySetClause } from '../reads/plan-set.ts';
import type { GetPage } from '../reads/read-view.ts';
import { descendToLeaf, findRowInLeaf, type TreePath } from '../reads/tree.ts';
import { type Session, type StatementPhase, sessionWith } from '../session.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import { showKey } from '../statements/stored-types.ts';
import { primaryKeyOf } from '../statements/table.ts';
import { waitIfLocked } from '../transactions/deadlock.ts';
import { waitForCommitOf } from '../transactions/durability-wait.ts';
import { acquireRowLock, usesInnodbLocking } from '../transactions/locks.ts';
import {
  continueStep,
  enterPhase,
  pageMissStep,
  type StatementStep,
} from '../transactions/mini-transaction.ts';
import {
  describeAffectedRows,
  describeUnchangedRows,
  failStatement,
  finishStatement,
} from '../transactions/outcome.ts';
import { lockForInsert } from './lock-insert.ts';
import { splitForInsert } from './split.ts';
import { writeRow } from './write-row.ts';

type InsertPhase = Extract<StatementPhase, { readonly kind: 'insert' }>;

/** Advances an INSERT by one row or one page split. */
export function runInsert(
  before: Database,
  session: Session,
  phase: InsertPhase,
  getPage: GetPage,
): StatementStep {
  const values = phase.rows[phase.next];
  if (values === undefined) {
    return finishInsert(before, session, phase);
  }
  const { table } = phase;
  const key = primaryKeyOf(table, values);
  const opened = ensureTransaction(before, session, false).db;
  const checked = usesInnodbLocking(opened, session.id)
    ? lockForInsert(opened, session.id, phase, key, getPage)
    : waitIfLocked(opened, session.id, table, key);
  if (checked.kind !== 'continue') return checked;
  const { db } = checked;
  const txnSession = sessionOf(db, session.id);
  const path = descendToLeaf(getPage, table.root, key);
  if (path.kind === 'miss') return pageMissStep(db, path);
  if (path.kind === 'corruption') return failStatement(db, txnSession, path.problem);
  const row = findRowInLeaf(path.leaf, key) ?? null;
  if (row === null && path.leaf.body.rows.length >= MAX_LEAF_ROWS)
    return splitForInsert(db, txnSession, path, key, getPage);
  if (row !== null && !row.deleted)
    return onDuplicateKey(db, txnSession, phase, path, row, getPage);
  return writeInsertedRow(db, txnSession, phase, path, row, values, getPage);
}

/**
 * Finishes an INSERT. The result reports the row counts and the first AUTO_INCREMENT value
 * generated, if any.
 */
function finishInsert(db: Database, session: Session, phase: InsertPhase): StatementStep {
  const { rows, skipped, updated, firstId, onDuplicate: mode } = phase;
  const count = rows.length - skipped;
  const onlyUpdates = typeof mode !== 'string' && count === updated && rows.length > 0;
  const verb = mode === 'replace' ? 'written' : 'inserted';
  const messages = onlyUpdates ? [] : [describeAffectedRows(count - updated, verb)];
  if (onlyUpdates || updated > 0) messages.push(describeAffectedRows(updated, 'updated'));
  if (mode !== 'ignore') messages.push(...describeUnchangedRows(skipped));
  else if (skipped > 0) messages.push(`${formatCount(skipped, 'row')} skipped: duplicate key.`);
  if (firstId !== null)
    messages.push(`AUTO_INCREMENT assigned ${describeAssignedIds(firstId, rows.length)}.`);
  const nextSession = sessionWith(session, { lastId: firstId ?? session.lastId });
  return finishStatement(db, nextSession, {
    kind: 'done',
    changed: count,
    says: messages.join(' '),
  });
}

const describeAssignedIds = (first: number, rows: number): string =>
  plural(rows, String(first), `values starting at ${first}`);

function writeInsertedRow(
  db: Database,
  session: Session,
  phase: InsertPhase,
  { leaf }: TreePath,
  row: Row | null,
  values: Row['values'],
  getPage: GetPage,
): StatementStep {
  const { table } = phase;
  const next = acquireRowLock(db, session, table, primaryKeyOf(table, values));
  const txnSession = sessionOf(next, session.id);
  if (txnSession.txn === null) return continueStep(next);
  const nextPhase = advanceToNextRow(phase, phase.skipped);
  const change = { table, leaf, before: row, values, deleted: false, nextPhase };
  return writeRow(next, txnSession, txnSession.txn, getPage, change);
}

const advanceToNextRow = (
  { kind, table, rows, onDuplicate: setters, next, updated, firstId }: InsertPhase,
  skipped: number,
): InsertPhase => ({
  kind,
  table,
  rows,
  onDuplicate: setters,
  next: next + 1,
  skipped,
  updated,
  firstId,
});

function onDuplicateKey(
  db: Database,
  session: Session,
  phase: InsertPhase,
  path: TreePath,
  row: Row,
  getPage: GetPage,
): StatementStep {
  const { table, onDuplicate: setters } = phase;
  const newValues = phase.rows[phase.next] ?? [];
  if (setters === 'ignore') {
    return enterPhase(db, session, advanceToNextRow(phase, phase.skipped + 1));
  }
  if (setters === 'replace')
    return writeInsertedRow(db, session, phase, path, row, newValues, getPage);
  if (setters.length === 0) {
    const wait = waitForCommitOf(db, session.id, row.txn);
    if (wait !== null) return wait;
    const name = table.columns[table.key]?.name ?? 'key';
    return failStatement(
      db,
      session,
      `Table ${table.name} already has a row with ${name} ${showKey(row.key, row.values, table)}: use a different key, or UPDATE that row.`,
      'duplicate-key',
    );
  }
  const mysqlSemantics = usesMysqlSemantics(db, session.id);
  const values = applySetClause(
    table,
    padRowToSchema(row, table.schema),
    setters,
    mysqlSemantics,
    newValues,
  );
  if (!values.ok) return failStatement(db, session, values.problem);
  if (values.value === null) {
    const next = acquireRowLock(db, session, table, row.key);
    const nextPhase = advanceToNextRow(phase, phase.skipped + 1);
    return enterPhase(next, sessionOf(next, session.id), nextPhase);
  }
  const counted = mysqlSemantics ? { ...phase, updated: phase.updated + 1 } : phase;
  return writeInsertedRow(db, session, counted, path, row, values.value, getPage);
}
