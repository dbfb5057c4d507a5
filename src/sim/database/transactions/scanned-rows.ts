/**
 * A statement keeps the rows that it has scanned for its constraints, so that it reads a table once
 * instead of once for each row that it changes. Every session's writes update these copies.
 */
import { type Database, withSession } from '../database.ts';
import type { Key, PageNo, Row } from '../ids.ts';
import { refusesInexact } from '../mysql-semantics.ts';
import type { GetPage } from '../reads/read-view.ts';
import { type KeyRange, readLeafRows } from '../reads/tree.ts';
import { type ScannedRows, type Session, sessionWith } from '../session.ts';
import { forEachEntry, put, remove, valuesOf } from '../sorted-map.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import type { Table } from '../statements/table.ts';

const withScan = (session: Session, root: PageNo, scan: ScannedRows): Session =>
  sessionWith(session, { scans: { ...session.scans, [root]: scan } });

/** Reads the next rows of a lookup. One of the whole table starts with the rows that are kept. */
export function readForLookup(
  db: Database,
  session: Session,
  table: Table,
  range: KeyRange,
  getPage: GetPage,
) {
  const scan = session.scans?.[table.root];
  const keepsRows = range.to === null && refusesInexact(db, session.id);
  if (keepsRows && scan && range.from === null) {
    const rows = valuesOf(scan.rows).map((row) => padRowToSchema(row, table.schema));
    return { kind: 'rows', rows, rest: scan.rest, session } as const;
  }
  const leaf = readLeafRows(getPage, table, range);
  if (leaf.kind !== 'rows') return leaf;
  if (!keepsRows) return { ...leaf, session };
  const rows = leaf.rows.reduce((all, row) => put(all, row.key, row), scan?.rows ?? null);
  return { ...leaf, session: withScan(session, table.root, { rows, rest: leaf.rest }) };
}

/** Applies a row's new version, or its removal, to the copies of all running statements. */
export function updateScans(db: Database, root: PageNo, key: Key, row: Row | null): Database {
  if (!db.hasConstraints) return db;
  let next = db;
  forEachEntry(db.sessions, (_, session) => {
    const scan = session.work && session.scans?.[root];
    if (!scan) return;
    const rows = row ? put(scan.rows, key, row) : remove(scan.rows, key);
    next = withSession(next, withScan(session, root, { rows, rest: scan.rest }));
  });
  return next;
}
