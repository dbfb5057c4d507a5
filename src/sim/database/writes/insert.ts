import { formatCount, plural } from '../../../text/format.ts';
import { checkRow, rejectRow, type Verdict } from '../constraints/check-row.ts';
import { storageKeyViolation } from '../constraints/requirements.ts';
import { type Database, ensureTransaction, sessionOf, withSession } from '../database.ts';
import type { Key, Row, SessionId } from '../ids.ts';
import { usesMysqlSemantics } from '../mysql-semantics.ts';
import { MAX_LEAF_ROWS } from '../pages/page.ts';
import { applySetClause } from '../reads/plan-set.ts';
import type { GetPage } from '../reads/read-view.ts';
import { descendToLeaf, findRowInLeaf, type TreePath } from '../reads/tree.ts';
import type { PhaseOf } from '../session.ts';
import { type Session, sessionWith, type Violation } from '../session.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import { primaryKeyOf } from '../statements/table.ts';
import { waitIfLocked } from '../transactions/deadlock.ts';
import { waitForCommitOf } from '../transactions/durability-wait.ts';
import { requestLock } from '../transactions/lock-ledger.ts';
import { acquireRowLock, isPurgeable, usesInnodbLocking } from '../transactions/locks.ts';
import { continueStep, enterPhase, type StatementStep } from '../transactions/mini-transaction.ts';
import {
  describeAffectedRows,
  describeUnchangedRows,
  failStatement,
  finishStatement,
  interruptStep,
} from '../transactions/outcome.ts';
import { refuseLockedGap } from '../transactions/refused-waits.ts';
import { assignKey, idsAfterRow, raiseCounter } from './auto-increment.ts';
import { lockForInsert } from './lock-insert.ts';
import { splitForInsert } from './split.ts';
import { writeRow } from './write-row.ts';

/** Advances an INSERT by one row or one page split. */
export function runInsert(
  before: Database,
  session: Session,
  phase: PhaseOf<'insert'>,
  getPage: GetPage,
): StatementStep {
  const values = phase.rows[phase.next];
  if (values === undefined) {
    return finishInsert(before, session, phase);
  }
  const { table } = phase;
  const key = primaryKeyOf(table, values);
  const opened = ensureTransaction(before, session, false).db;
  if (phase.ids && key === 0) {
    // A row that fails a CHECK uses up no value.
    const verdict = checkRow(opened, session.id, getPage, table, null, values, true);
    if (verdict.kind !== 'verdict') return verdict;
    return verdict.violation
      ? onViolation(verdict, verdict.violation, session.id, phase, values, getPage)
      : assignKey(opened, sessionOf(opened, session.id), { ...phase, ids: phase.ids }, getPage);
  }
  const checked = usesInnodbLocking(opened, session.id)
    ? lockForInsert(opened, session.id, phase, key, getPage)
    : waitIfLocked(opened, session.id, table, key);
  if (checked.kind !== 'continue') return checked;
  return insertAt(checked.db, session.id, phase, key, values, getPage);
}

/** Inserts the row at `key`, or handles the duplicate that is there. */
function insertAt(
  before: Database,
  id: SessionId,
  phase: PhaseOf<'insert'>,
  key: Key,
  values: Row['values'],
  getPage: GetPage,
): StatementStep {
  const { table } = phase;
  const path = descendToLeaf(getPage, table.root, key);
  if (path.kind !== 'path') return interruptStep(before, id, path);
  const row = findRowInLeaf(path.leaf, key) ?? null;
  const refusal = (!row || isPurgeable(before, row)) && refuseLockedGap(before, id, table, key);
  if (refusal) return failStatement(before, sessionOf(before, id), refusal);
  const isDuplicate = row !== null && !row.deleted;
  // As in MySQL, a CHECK comes before the primary key, and the other keys after it.
  const verdict = checkRow(before, id, getPage, table, null, values, isDuplicate);
  if (verdict.kind !== 'verdict') return verdict;
  if (verdict.violation) return onViolation(verdict, verdict.violation, id, phase, values, getPage);
  const { db } = verdict;
  const session = sessionOf(db, id);
  if (isDuplicate) return onDuplicateKey(db, session, phase, path, row, getPage);
  if (row === null && path.leaf.body.rows.length >= MAX_LEAF_ROWS)
    return splitForInsert(db, session, path, key, getPage);
  return writeInsertedRow(db, session, phase, path, row, values, getPage);
}

function onViolation(
  { db, key }: Verdict,
  violation: Violation,
  id: SessionId,
  phase: PhaseOf<'insert'>,
  values: Row['values'],
  getPage: GetPage,
): StatementStep {
  const { table, onDuplicate } = phase;
  if (onDuplicate === 'ignore' && violation.error) return skipRow(db, sessionOf(db, id), phase);
  if (violation.error !== 1062 || onDuplicate.length === 0 || key === undefined)
    return rejectRow(db, id, violation);
  const locked = requestLock(db, id, table, key, { mode: 'X', extent: 'record', keep: true });
  return locked.kind === 'continue' ? insertAt(locked.db, id, phase, key, values, getPage) : locked;
}

/** LAST_INSERT_ID() is the first generated value of a row that was inserted. */
function skipRow(db: Database, session: Session, phase: PhaseOf<'insert'>): StatementStep {
  const { table, rows, next, firstId, skipped } = phase;
  const isFirst = !phase.ids && firstId !== null && rows[next]?.[table.key] === firstId;
  const moved = isFirst ? { ...phase, firstId: firstId + 1 } : phase;
  return enterPhase(db, session, advanceToNextRow(moved, skipped + 1, false));
}

/**
 * Finishes an INSERT. The result reports the row counts and the first AUTO_INCREMENT value
 * generated, if any.
 */
function finishInsert(db: Database, session: Session, phase: PhaseOf<'insert'>): StatementStep {
  const { rows, skipped, updated, onDuplicate: mode } = phase;
  const count = rows.length - skipped;
  const firstId = count > updated ? phase.firstId : null;
  const onlyUpdates = typeof mode !== 'string' && count === updated && rows.length > 0;
  const verb = mode === 'replace' ? 'written' : 'inserted';
  const messages = onlyUpdates ? [] : [describeAffectedRows(count - updated, verb)];
  if (onlyUpdates || updated > 0) messages.push(describeAffectedRows(updated, 'updated'));
  if (mode !== 'ignore') messages.push(...describeUnchangedRows(skipped));
  else if (skipped > 0)
    messages.push(
      `${formatCount(skipped, 'row')} skipped: duplicate key${db.hasConstraints ? ' or failed constraint' : ''}.`,
    );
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
  phase: PhaseOf<'insert'>,
  { leaf }: TreePath,
  row: Row | null,
  values: Row['values'],
  getPage: GetPage,
): StatementStep {
  const { table } = phase;
  const isInserted = values === phase.rows[phase.next];
  const raised = isInserted && raiseCounter(db, session, phase, getPage);
  if (raised) return raised;
  const next = acquireRowLock(db, session, table, primaryKeyOf(table, values));
  const txnSession = sessionOf(next, session.id);
  if (txnSession.txn === null) return continueStep(next);
  const nextPhase = advanceToNextRow(phase, phase.skipped, isInserted);
  const change = { table, leaf, before: row, values, deleted: false, nextPhase };
  // LAST_INSERT_ID() keeps this value even if a later row fails the statement.
  const lastId = (phase.ids && nextPhase.firstId) ?? txnSession.lastId;
  const step = writeRow(next, txnSession, txnSession.txn, getPage, change);
  return step.kind === 'mtr' && lastId !== txnSession.lastId
    ? { ...step, db: withSession(step.db, sessionWith(sessionOf(step.db, session.id), { lastId })) }
    : step;
}

const advanceToNextRow = (
  phase: PhaseOf<'insert'>,
  skipped: number,
  isInserted: boolean,
): PhaseOf<'insert'> => ({
  ...phase,
  next: phase.next + 1,
  skipped,
  ...idsAfterRow(phase, isInserted),
});

function replaceRow(
  before: Database,
  session: Session,
  phase: PhaseOf<'insert'>,
  path: TreePath,
  row: Row,
  getPage: GetPage,
): StatementStep {
  const { table } = phase;
  const { values } = padRowToSchema(row, table.schema);
  // For its children, the old row is deleted even if the new one has the same key.
  const verdict = checkRow(before, session.id, getPage, table, values, null);
  if (verdict.kind !== 'verdict') return verdict;
  if (verdict.violation) return rejectRow(verdict.db, session.id, verdict.violation);
  const db = acquireRowLock(verdict.db, sessionOf(verdict.db, session.id), table, row.key);
  const locked = sessionOf(db, session.id);
  if (!locked.txn || !table.constraints?.some(({ kind }) => kind !== 'check' && kind !== 'index'))
    return writeInsertedRow(db, locked, phase, path, row, phase.rows[phase.next] ?? [], getPage);
  // The new row may have several duplicates. The phase runs again after each is deleted.
  const change = { table, leaf: path.leaf, before: row, values, deleted: true, nextPhase: phase };
  return writeRow(db, locked, locked.txn, getPage, change);
}

function onDuplicateKey(
  db: Database,
  session: Session,
  phase: PhaseOf<'insert'>,
  path: TreePath,
  row: Row,
  getPage: GetPage,
): StatementStep {
  const { table, onDuplicate: setters } = phase;
  const newValues = phase.rows[phase.next] ?? [];
  const violation = () => storageKeyViolation(table, row.values, newValues);
  if (table.constraints && !violation().error) return rejectRow(db, session.id, violation());
  if (setters === 'ignore') return skipRow(db, session, phase);
  if (setters === 'replace') return replaceRow(db, session, phase, path, row, getPage);
  if (setters.length === 0) {
    const wait = waitForCommitOf(db, session.id, row.txn);
    if (wait !== null) return wait;
    return failStatement(db, session, violation().problem, 'duplicate-key');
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
    return skipRow(next, sessionOf(next, session.id), phase);
  }
  const counted = mysqlSemantics ? { ...phase, updated: phase.updated + 1 } : phase;
  return writeInsertedRow(db, session, counted, path, row, values.value, getPage);
}
