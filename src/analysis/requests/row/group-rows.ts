/** Lists the rows that a protection group holds, from the real pages of every table. */

import type { GroupView } from '../../../sim/aurora/view/view.ts';
import type { PageNo, Row } from '../../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { descendToLeaf } from '../../../sim/database/reads/tree.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Table } from '../../../sim/database/statements/table.ts';
import { toDisplayValue } from '../../../sim/database/statements/typed-value.ts';
import type { Inspectable } from './latest-page.ts';
import { groupOfPage, latestPages } from './latest-page.ts';
import { locateRow } from './locate-row.ts';

export interface TableRow {
  readonly table: { readonly database: string; readonly table: string };
  readonly where: readonly [
    { readonly column: string; readonly is: '='; readonly value: string | number },
  ];
  /** The last column that has text, apart from the key. A row without one cannot take a word. */
  readonly text?: { readonly column: string; readonly value?: string };
}

export const holdsPage = ({ firstPage, lastPage }: GroupView, page: PageNo | undefined): boolean =>
  page !== undefined && firstPage <= page && page <= lastPage;

/** Returns the group of the row that a statement names, if it names one. */
export function groupOfStatement(moment: Inspectable, statement: Statement): GroupView | undefined {
  const row = moment.inspect((world) => locateRow(world, moment.view, statement));
  return row ? groupOfPage(moment, row.page) : undefined;
}

function describeRow(database: string, { name, key, columns }: Table, row: Row): TableRow | [] {
  const keyColumn = columns[key];
  const value = keyColumn ? toDisplayValue(keyColumn.type, row.values[key] ?? null) : null;
  if (row.deleted || !keyColumn || value === null) return [];
  const index = row.values.findLastIndex((each, k) => k !== key && typeof each === 'string');
  const column = columns[index]?.name;
  return {
    table: { database, table: name },
    where: [{ column: keyColumn.name, is: '=', value }],
    ...(column && { text: { column, value: String(row.values[index]) } }),
  };
}

/** Yields the rows in page order. It reads only the group's pages and the branches above them. */
export function* rowsInGroup({ view, inspect }: Inspectable, id: number): Generator<TableRow> {
  const getPage = inspect((world) => latestPages(view, world));
  const [group, catalog] = [view.groups[id], getPage(CATALOG_PAGE)?.body];
  if (!group || catalog?.kind !== 'catalogue') return;
  const tables = catalog.databases.flatMap(({ name, tables }) =>
    tables.map((table) => [name, table] as const),
  );
  for (let no = group.firstPage; no <= group.lastPage; no++) {
    const body = getPage(no)?.body;
    if (body?.kind !== 'leaf' || !body.rows[0]) continue;
    const { key } = body.rows[0];
    // A leaf does not name its table, and one of a dropped table still has its rows.
    const owner = tables.find(([, { root }]) => {
      const path = descendToLeaf(getPage, root, key);
      return path.kind === 'path' && path.leaf.no === no;
    });
    if (owner) yield* body.rows.flatMap((row) => describeRow(...owner, row));
  }
}
