import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { CatalogBody } from '../../sim/database/pages/page.ts';
import type { QueryResult, Statement } from '../../sim/database/statements/statement.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { selectResult } from './answered.ts';
import { inSchema } from './fold.ts';
import { meetsCondition, same } from './holds.ts';
import type { VolumeLine } from './line.ts';

type Select = Extract<Statement, { readonly kind: 'select' }>;

/** From where a statement looks at the volume. */
export interface ReadSnapshot {
  readonly lsn: Lsn;
  /** The reader's own transaction, whose changes it sees as well. */
  readonly own: TxnId | null;
  /** The session's current database. */
  readonly database: string | null;
}

/** What a SELECT must answer at a snapshot; null when the statement cannot be judged here. */
export function expected(
  line: VolumeLine,
  select: Select,
  snapshot: ReadSnapshot,
): QueryResult | null {
  const table = tableOf(line, select, snapshot);
  if (table === null) return null;
  const rows = line.rows
    .visible(table.root, snapshot.lsn, snapshot.own)
    .map((values) => inSchema(values, table.schema))
    .filter((values) =>
      select.where.every((condition) => meetsCondition(table, values, condition)),
    );
  return selectResult(table, select, rows);
}

function tableOf(
  line: VolumeLine,
  { table: tableName }: Select,
  { lsn, database }: ReadSnapshot,
): Table | null {
  const catalog = catalogAt(line, lsn);
  const name = tableName.database ?? database;
  if (catalog === null || name === null) return null;
  const found = catalog.databases.find((each) => same(each.name, name));
  const table = found?.tables.find((each) => same(each.name, tableName.table));
  const { collated, exactTimes } = catalog;
  return table
    ? { ...table, ...(collated && { collated }), ...(exactTimes && { exactTimes }) }
    : null;
}

/** The page that says what databases there are: the only one of its kind. */
function catalogAt(line: VolumeLine, lsn: Lsn): CatalogBody | null {
  for (const [no, { body }] of line.start.pages)
    if (body.kind === 'catalogue') {
      const now = line.page(no, lsn).body;
      return now.kind === 'catalogue' ? now : null;
    }
  return null;
}
