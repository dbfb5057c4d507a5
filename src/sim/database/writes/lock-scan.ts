import { formatCount } from '../../../text/format.ts';
import { ok, type Result } from '../../engine/result.ts';
import {
  type Database,
  ensureTransaction,
  sessionOf,
  withPhase,
  withSession,
} from '../database.ts';
import type { Key, Row, SessionId } from '../ids.ts';
import { applySetClause } from '../reads/plan-set.ts';
import { type GetPage, visibleVersion } from '../reads/read-view.ts';
import type { KeyRange, LeafPage, TreePath } from '../reads/tree.ts';
import { isRowSelected, isRowSelectedForWrite } from '../reads/where.ts';
import {
  type ScanPhase,
  type Session,
  type StatementPhase,
  sessionWith,
  transactionWith,
} from '../session.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import {
  addLock,
  addTableLock,
  makeLockExplicit,
  requestLock,
} from '../transactions/lock-ledger.ts';
import { findRowLockConflict, isPurgeable } from '../transactions/locks.ts';
import { continueStep, type StatementStep } from '../transactions/mini-transaction.ts';
import {
  describeAffectedRows,
  failStatement,
  finishStatement,
  interruptStep,
} from '../transactions/outcome.ts';
import { lockGapInLeaf } from '../transactions/refused-waits.ts';
import { pickedRanges } from './pick-rows.ts';
import { isAhead, readLeafAt, startOf } from './scan-cursor.ts';
import { writeRow } from './write-row.ts';

/** The inputs that are constant during one step of a scan. */
interface ScanContext {
  readonly id: SessionId;
  readonly scan: ScanPhase;
  readonly getPage: GetPage;
  readonly range: KeyRange;
  /** True if the range is a single key. */
  readonly isLookup: boolean;
  readonly descending: boolean;
  readonly isRepeatable: boolean;
}

/**
 * Advances the scan of an UPDATE, DELETE or locking read by one row. The scan reads the newest row
 * versions. At REPEATABLE READ, it keeps the lock on every row that it reads. At READ COMMITTED, it
 * keeps only those on matching rows, and those that it had to wait for.
 */
export function runLockingScan(
  before: Database,
  session: Session,
  scan: ScanPhase,
  getPage: GetPage,
): StatementStep {
  const { id } = session;
  const [range] = scan.ranges;
  if (range === undefined || scan.remaining === 0) return finishScan(before, session, scan);
  const { db, txn } = ensureTransaction(before, session, false);
  const isLookup = range.from !== null && range.from === range.to;
  return readNextRow(addTableLock(db, id, scan.table, scan.mode), {
    id,
    scan,
    getPage,
    range,
    isLookup,
    descending: scan.descending && !isLookup,
    isRepeatable: txn.isolation === 'repeatable-read',
  });
}

function finishScan(db: Database, session: Session, scan: ScanPhase): StatementStep {
  const { nextPhase: phase, isBlindWrite } = scan;
  if (phase.kind === 'collect') {
    // The rows are locked. A second scan now changes them in their sorted order.
    return enterPhase(db, session.id, {
      ...scan,
      ranges: pickedRanges(phase),
      cursor: null,
      remaining: null,
      nextPhase: { ...phase.nextPhase, rest: null },
    });
  }
  if (phase.kind === 'lock' || phase.same === 0 || !(isBlindWrite && session.txn?.explicit))
    return enterPhase(db, session.id, phase);
  const { changed, same } = phase;
  const says = `${describeAffectedRows(changed, 'updated')} ${formatCount(same, 'row')} already had these values.`;
  return finishStatement(db, session, { kind: 'done', changed, written: changed + same, says });
}

function readNextRow(before: Database, context: ScanContext): StatementStep {
  const { id, scan, getPage, range, isLookup, descending } = context;
  const found = readLeafAt(
    getPage,
    scan.table,
    scan.cursor ?? startOf(range, descending),
    descending,
  );
  if (found.kind !== 'rows') return interruptStep(before, id, found);
  const { leaf, upperBound } = found.path;
  const row = found.rows.find((each) => !isPurgeable(before, each));
  const crossed = lockGapsTo(before, context, found.path, row?.key);
  const db =
    descending && scan.cursor === null
      ? lockGap(crossed, context, leaf.body.rows[found.rows.length]?.key ?? upperBound)
      : crossed;
  if (isLookup && row?.key !== range.from) return endRangeAt(db, context, row?.key ?? upperBound);
  if (row !== undefined) return lockRow(db, context, leaf, padRowToSchema(row, scan.table.schema));
  if (found.next !== null) return enterPhase(db, id, { ...scan, cursor: found.next });
  return descending ? enterPhase(db, id, atNextRange(scan)) : endRangeAt(db, context, null);
}

/** An ascending scan crosses no gap to reach a row at the very start of its range. */
const lockGapsTo = (
  db: Database,
  { id, scan, range, descending }: ScanContext,
  path: TreePath,
  key?: Key,
): Database =>
  !descending && key === range.from
    ? db
    : lockGapInLeaf(db, id, scan.table.root, path, key ?? null, descending);

/**
 * To find the end of its range, a scan reads and locks one more row. Only an ascending scan at
 * REPEATABLE READ does not: it stops at the range's last key, or locks just the gap after it.
 */
const stopsWithinRange = ({ isRepeatable, descending }: ScanContext): boolean =>
  isRepeatable && !descending;

function isInRange({ range, descending }: ScanContext, key: Key): boolean {
  const end = startOf(range, !descending);
  return end === null || isAhead(end, key, !descending);
}

/** Evaluates the WHERE clause. It can fail only in an UPDATE or DELETE, by dividing by zero. */
function matches(context: ScanContext, version: Row | null): Result<boolean> {
  const { table, checks, nextPhase } = context.scan;
  if (version === null || version.deleted || !isInRange(context, version.key)) return ok(false);
  const row = padRowToSchema(version, table.schema);
  return nextPhase.kind === 'lock'
    ? ok(isRowSelected(row.values, checks))
    : isRowSelectedForWrite(row, checks);
}

/** Returns the scan's state after it has read `version` of the row with this key. */
function afterRow(context: ScanContext, key: Key, version: Row | null): ScanPhase {
  const { scan, range, isLookup } = context;
  const endsRange = isInRange(context, key)
    ? isLookup || (stopsWithinRange(context) && key === range.to)
    : version?.deleted === false;
  return endsRange ? atNextRange(scan) : { ...scan, cursor: { key, isOpen: true } };
}

function lockRow(db: Database, context: ScanContext, leaf: LeafPage, row: Row): StatementStep {
  const { id, scan, range, descending, isRepeatable } = context;
  const { key } = row;
  if (stopsWithinRange(context) && !isInRange(context, key)) return endRangeAt(db, context, key);
  const skipped = skipLockedRow(db, context, row);
  if (skipped !== null) return skipped;
  const isMatch = matches(context, row);
  // After a wait, the scan resumes at this row, and misses rows that were inserted before it.
  const atRow = inPhase(db, id, { ...scan, cursor: { key, isOpen: false } });
  const locked = requestLock(atRow, id, scan.table, key, {
    mode: scan.mode,
    extent: !isRepeatable || (!descending && key === range.from) ? 'record' : 'next-key',
    keep: isRepeatable || !isMatch.ok || isMatch.value || (scan.keepsUnmatched && !row.deleted),
  });
  if (locked.kind !== 'continue') return locked;
  if (!isMatch.ok) return interruptStep(locked.db, id, isMatch);
  const next = afterRow(context, key, row);
  return isMatch.value
    ? takeRow(locked.db, { ...context, scan: next }, leaf, row)
    : enterPhase(locked.db, id, next);
}

/**
 * The semi-consistent read: skips a row that another transaction has locked if its last committed
 * version does not match. Returns null if the scan must lock the row.
 */
function skipLockedRow(before: Database, context: ScanContext, row: Row): StatementStep | null {
  const { id, scan, getPage, isLookup, isRepeatable } = context;
  if (
    !scan.semiConsistent ||
    isRepeatable ||
    isLookup ||
    !findRowLockConflict(before, id, scan.table, row.key)
  )
    return null;
  const db = makeLockExplicit(before, scan.table, row.key);
  const latest = { lsn: Number.POSITIVE_INFINITY, ownTxn: null, history: db.history };
  const committed = visibleVersion(latest, row, getPage);
  if (committed !== null && 'kind' in committed) return interruptStep(db, id, committed);
  const isMatch = matches(context, committed);
  if (!isMatch.ok) return interruptStep(db, id, isMatch);
  return isMatch.value ? null : enterPhase(db, id, afterRow(context, row.key, committed));
}

/** Collects or changes a matching row that the session has locked. */
function takeRow(
  db: Database,
  { id, scan, getPage }: ScanContext,
  leaf: LeafPage,
  row: Row,
): StatementStep {
  const { table, nextPhase: phase, remaining } = scan;
  const counted = (nextPhase: ScanPhase['nextPhase']): ScanPhase => ({
    ...scan,
    remaining: remaining && remaining - 1,
    nextPhase,
  });
  if (phase.kind !== 'change')
    return enterPhase(db, id, counted({ ...phase, found: [...phase.found, row.values] }));
  const { session, txn } = ensureTransaction(db, sessionOf(db, id), false);
  const values = applySetClause(table, row, phase.set ?? [], phase.set !== null);
  if (!values.ok) return failStatement(db, session, values.problem);
  const change = { table, leaf, before: row, deleted: phase.set === null };
  if (values.value !== null) {
    const nextPhase = counted({ ...phase, changed: phase.changed + 1 });
    return writeRow(db, session, txn, getPage, { ...change, values: values.value, nextPhase });
  }
  const nextPhase = counted({ ...phase, same: phase.same + 1 });
  if (!scan.isBlindWrite) return enterPhase(db, id, nextPhase);
  // Without a binary log, as in Aurora, MySQL writes the row although it is unchanged. The
  // transaction's read view then shows this version. In autocommit mode, only its size is affected.
  if (txn.explicit)
    return writeRow(db, session, txn, getPage, { ...change, values: row.values, nextPhase });
  const grown = sessionWith(session, { txn: transactionWith(txn, { changes: txn.changes + 1 }) });
  return enterPhase(withSession(db, grown), id, nextPhase);
}

/** Counts the lock on the gap before a row, or at the end of the table if `key` is null. */
function lockGap(
  db: Database,
  { id, scan: { table, mode }, isRepeatable }: ScanContext,
  key: Key | null,
): Database {
  if (!isRepeatable) return db;
  return addLock(key === null ? db : makeLockExplicit(db, table, key), id, table, key, mode, 'gap');
}

const endRangeAt = (db: Database, context: ScanContext, key: Key | null): StatementStep =>
  enterPhase(lockGap(db, context, key), context.id, atNextRange(context.scan));

const atNextRange = (scan: ScanPhase): ScanPhase => ({
  ...scan,
  ranges: scan.ranges.slice(1),
  cursor: null,
});

const inPhase = (db: Database, id: SessionId, phase: StatementPhase): Database =>
  withSession(db, withPhase(sessionOf(db, id), phase));

const enterPhase = (db: Database, id: SessionId, phase: StatementPhase): StatementStep =>
  continueStep(inPhase(db, id, phase));
