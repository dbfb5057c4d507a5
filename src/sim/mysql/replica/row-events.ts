/** Turns a binlog entry's parts into work for a session of the replica's database. */

import {
  type Database,
  ensureTransaction,
  openSession,
  sessionOf,
  submitStatement,
  withPhase,
  withSession,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import type { CatalogBody } from '../../database/pages/page.ts';
import { findTable } from '../../database/reads/catalog-lookup.ts';
import { rangeOfKey } from '../../database/reads/tree.ts';
import { type StatementPhase, sessionWith } from '../../database/session.ts';
import { get } from '../../database/sorted-map.ts';
import type { Table } from '../../database/statements/table.ts';
import { ok, type Result } from '../../engine/result.ts';
import type { BinlogEntry, RowChange } from '../binlog/entry.ts';

/** Prepares an applier's session for an entry. A definition starts at once, and commits by itself. */
export function beginEntry(start: Database, id: SessionId, { definition }: BinlogEntry): Database {
  const db = get(start.sessions, id) ? start : openSession(start, id);
  // The primary has checked the constraints, or was told not to.
  const applier = sessionWith(sessionOf(db, id), { checks: 'none' });
  if (!definition) return ensureTransaction(withSession(db, applier), applier, true).db;
  const session = sessionWith(applier, { database: definition.database });
  return submitStatement(withSession(db, session), id, definition.statement);
}

function phaseOf(table: Table, { key, row }: RowChange): StatementPhase {
  if (row) {
    const counts = { next: 0, skipped: 0, updated: 0, firstId: null };
    return { kind: 'insert', table, rows: [row.values], onDuplicate: 'replace', ...counts };
  }
  const rest = rangeOfKey(key);
  return { kind: 'change', table, checks: [], set: null, rest, changed: 0, same: 0 };
}

/** Starts one row change. It skips the planning of SQL, because the values are already in stored form. */
export function beginRowChange(
  start: Database,
  id: SessionId,
  catalog: CatalogBody,
  change: RowChange,
): Result<Database> {
  const table = findTable(catalog, change.table, null);
  if (!table.ok) return table;
  const db = submitStatement(
    start,
    id,
    change.row
      ? { kind: 'insert', table: change.table, columns: null, rows: [], onDuplicate: 'replace' }
      : { kind: 'delete', table: change.table, where: [] },
  );
  return ok(withSession(db, withPhase(sessionOf(db, id), phaseOf(table.value, change))));
}

const isSameRow = (a: RowChange, b: RowChange): boolean =>
  a.key === b.key && a.table.table.toLowerCase() === b.table.table.toLowerCase();

/** True if `later` must wait until `earlier` has committed. A definition runs alone. */
export const dependsOn = (later: BinlogEntry, earlier: BinlogEntry): boolean =>
  !!(later.definition ?? earlier.definition) ||
  later.rows.some((a) => earlier.rows.some((b) => isSameRow(a, b)));
