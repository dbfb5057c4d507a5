/**
 * Enforces UNIQUE, CHECK and FOREIGN KEY for one row, before it is written. There are no secondary
 * indexes. A write locks the entries that InnoDB would lock in one, and then scans the table.
 */

import { toSortKey } from '../collation/sort-keys.ts';
import { type Database, sessionOf } from '../database.ts';
import { canSeekKey } from '../exact/keys.ts';
import type { Key, Row, SessionId } from '../ids.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { catalogBodyOf } from '../pages/page.ts';
import type { GetPage } from '../reads/read-view.ts';
import { rangeOfKey } from '../reads/tree.ts';
import type { PhaseOf } from '../session.ts';
import { type Lookup, type Session, sessionWith, type Violation } from '../session.ts';
import { primaryKeyOf, type Table } from '../statements/table.ts';
import { waitForRowLock } from '../transactions/deadlock.ts';
import { waitForEarlierCommits } from '../transactions/durability-wait.ts';
import { requestLock } from '../transactions/lock-ledger.ts';
import { findRowLockConflict } from '../transactions/locks.ts';
import { enterPhase, pageMissStep, type StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, interruptStep } from '../transactions/outcome.ts';
import { readForLookup } from '../transactions/scanned-rows.ts';
import {
  findFailedCheck,
  hasEntry,
  listLookups,
  listTables,
  prefixesOf,
  type Values,
} from './requirements.ts';

export interface Verdict {
  readonly kind: 'verdict';
  /** The state with the locks that the check has taken. */
  readonly db: Database;
  readonly violation?: Violation | undefined;
  /** The row that a lookup found. */
  readonly key?: Key | undefined;
}

/** ALTER TABLE locks this key while it checks the existing rows. */
export const WHOLE_TABLE = toSortKey('(all)');

/**
 * Returns the rows that a lookup finds: the first with its entry, or all if it has no columns. If
 * it has not run yet, returns the step that starts it. `key` narrows it to one row.
 */
export function lookUp(
  db: Database,
  id: SessionId,
  lookup: Lookup,
  key: Key | null,
): readonly Row[] | StatementStep {
  const session = sessionOf(db, id);
  const { table, columns, values, prefixLengths, except } = lookup;
  if (except !== undefined && 'isDistinct' in (session.work?.statement ?? {})) return [];
  const name = JSON.stringify([table.root, columns, values, prefixLengths, except]);
  return (
    session.lookups?.[name] ??
    enterPhase(db, session, {
      ...lookup,
      kind: 'lookup',
      name,
      found: [],
      rest: rangeOfKey(key),
      nextPhase: session.work?.phase ?? { kind: 'start' },
    })
  );
}

/**
 * Checks a change from `before` to `after`. If the result is not a verdict, the caller returns it.
 * Its phase then runs again, and the lookups that have ended are not repeated.
 */
export function checkRow(
  db: Database,
  id: SessionId,
  getPage: GetPage,
  { root }: Table,
  before: Values | null,
  after: Values | null,
  onlyChecks = false,
): Verdict | StatementStep {
  const { checks } = sessionOf(db, id);
  if (!db.hasConstraints || checks === 'none') return { kind: 'verdict', db };
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return pageMissStep(db, CATALOG_PAGE);
  const tables = listTables(catalogBodyOf(page));
  const table = tables.find((each) => each.root === root);
  if (!table) return { kind: 'verdict', db };
  const wait = findRowLockConflict(db, id, table, WHOLE_TABLE, true);
  if (wait) return waitForRowLock(db, id, wait);
  // An ALTER TABLE may have added columns since the statement began.
  const pad = (row: Values | null) => row && Object.assign([...(table.schema?.fill ?? [])], row);
  const change = { tables, table, before: pad(before), after: pad(after), checks };
  const violation = findFailedCheck(change);
  return violation || onlyChecks
    ? { kind: 'verdict', db, violation }
    : runLookups(db, id, listLookups(change));
}

function runLookups(
  db: Database,
  id: SessionId,
  [lookup, ...rest]: readonly Lookup[],
): Verdict | StatementStep {
  if (!lookup) return { kind: 'verdict', db };
  const { table, columns, values, mode, ifFound, ifMissing } = lookup;
  const key =
    `${columns}` === `${table.key}` && !lookup.prefixLengths
      ? primaryKeyOf({ ...table, key: 0 }, values)
      : null;
  const entry = `with ${columns.map((at) => table.columns[at]?.name)} = ${prefixesOf(lookup, values)}`;
  const locked = requestLock(db, id, table, key ?? toSortKey(entry), {
    mode,
    extent: 'record',
    keep: true,
  });
  if (locked.kind !== 'continue') return locked;
  const sought = canSeekKey(table, values[0] ?? null, false) ? key : null;
  const found = ifFound || ifMissing ? lookUp(locked.db, id, lookup, sought) : [];
  if ('kind' in found) return found;
  const violation = found[0] ? ifFound : ifMissing;
  return violation
    ? { kind: 'verdict', db: locked.db, violation, key: found[0]?.key }
    : runLookups(locked.db, id, rest);
}

/** Scans one more leaf for a row with the entry. It reads the newest row versions. */
export function scanForLookup(
  db: Database,
  session: Session,
  phase: PhaseOf<'lookup'>,
  getPage: GetPage,
): StatementStep {
  const { table, name, except } = phase;
  const leaf = readForLookup(db, session, table, phase.rest, getPage);
  if (leaf.kind !== 'rows') return interruptStep(db, session.id, leaf);
  // A rollback after a crash has a negative session ID. It holds its rows, but not their entries.
  for (const { key } of leaf.rows) {
    const wait = findRowLockConflict(db, session.id, table, key, true);
    if (wait?.reason === 'row-lock' && wait.holder < 0) return waitForRowLock(db, session.id, wait);
  }
  const isMatch = hasEntry(phase, session.checks);
  const found = [
    ...phase.found,
    ...leaf.rows.filter((row) => !row.deleted && row.key !== except && isMatch(row.values)),
  ];
  if (leaf.rest && !(found[0] && phase.columns.length > 0))
    return enterPhase(db, leaf.session, { ...phase, found, rest: leaf.rest });
  const lookups = { ...session.lookups, [name]: found };
  return enterPhase(db, sessionWith(leaf.session, { lookups }), phase.nextPhase);
}

/** Fails the statement, once the commits that the violation may depend on are durable. */
export function rejectRow(
  db: Database,
  id: SessionId,
  { problem, error }: Violation,
): StatementStep {
  const code = error === 1062 ? 'duplicate-key' : undefined;
  const failed = failStatement(db, sessionOf(db, id), problem, code);
  return waitForEarlierCommits(failed.db, id) ?? failed;
}
