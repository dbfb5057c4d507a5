import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { CatalogBody } from '../../sim/database/pages/page.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import type { QueryResult } from '../../sim/database/statements/statement.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { padToSchema } from './apply-redo.ts';
import { equalsIgnoreCase, meetsCondition } from './conditions.ts';
import { buildSelectResult } from './select-result.ts';
import type { VolumeTimeline } from './volume-timeline.ts';

/** The snapshot and session context in which a statement reads. */
export interface ReadSnapshot {
  readonly lsn: Lsn;
  /**
   * The session's open transaction, whose uncommitted changes are also visible. Null if there is
   * none.
   */
  readonly ownTxn: TxnId | null;
  /** The session's current database. */
  readonly database: string | null;
}

/**
 * Returns the result that a SELECT must produce at a snapshot, or null if its table is not in the
 * catalog and it cannot be checked.
 */
export function expectedSelectResult(
  timeline: VolumeTimeline,
  select: Select,
  snapshot: ReadSnapshot,
): QueryResult | null {
  const table = findTable(timeline, select, snapshot);
  if (table === null) return null;
  const rows = timeline.rows
    .visibleRows(table.root, snapshot.lsn, snapshot.ownTxn)
    .map((values) => padToSchema(values, table.schema))
    .filter((values) =>
      select.where.every((condition) => meetsCondition(table, values, condition)),
    );
  return buildSelectResult(table, select, rows);
}

function findTable(
  timeline: VolumeTimeline,
  { table: tableName }: Select,
  { lsn, database }: ReadSnapshot,
): Table | null {
  const catalog = catalogAt(timeline, lsn);
  const name = tableName.database ?? database;
  if (catalog === null || name === null) return null;
  const found = catalog.databases.find((each) => equalsIgnoreCase(each.name, name));
  const table = found?.tables.find((each) => equalsIgnoreCase(each.name, tableName.table));
  if (!table) return null;
  const { collated, exactTimes, exact } = catalog;
  return {
    ...table,
    ...(collated && { collated }),
    ...(exactTimes && { exactTimes }),
    ...(exact && { exact }),
  };
}

/** Returns the catalog as of `lsn`. A volume has exactly one catalog page. */
function catalogAt(timeline: VolumeTimeline, lsn: Lsn): CatalogBody | null {
  for (const [no, { body }] of timeline.initial.pages)
    if (body.kind === 'catalogue') {
      const current = timeline.page(no, lsn).body;
      return current.kind === 'catalogue' ? current : null;
    }
  return null;
}
