/** Finds the row that a statement names, before the statement has reached its page. */
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { findColumnIndex, findTable } from '../../../sim/database/reads/catalog-lookup.ts';
import { descendToLeaf } from '../../../sim/database/reads/tree.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { isSameName, type Table } from '../../../sim/database/statements/table.ts';
import { latestPages } from './latest-page.ts';
import type { RowAddress } from './row-value.ts';

type RowStatement = Extract<Statement, { kind: 'select' | 'insert' | 'update' | 'delete' }>;

export const isRowStatement = (statement: Statement): statement is RowStatement =>
  ['select', 'insert', 'update', 'delete'].includes(statement.kind);

function namedKey(statement: RowStatement, { key, columns }: Table): unknown {
  if (statement.kind === 'insert') return statement.columns ? null : statement.rows[0]?.[key];
  const [first] = statement.where;
  if (statement.order || !first || !('column' in first && 'value' in first)) return null;
  const isOnKey = isSameName(first.column, columns[key]?.name ?? '');
  return isOnKey && (first.is === '=' || first.is === '>=') ? first.value : null;
}

function namedColumn(statement: RowStatement, { columns }: Table): unknown {
  if (statement.kind === 'update') return statement.set[0]?.column;
  if (statement.kind !== 'select' || statement.columns === 'all') return columns.at(-1)?.name;
  return statement.columns === 'count' ? null : statement.columns.at(-1);
}

/** Returns null unless the statement starts at a numeric primary key, and names a plain column. */
export function locateRow(
  world: World,
  view: ClusterView,
  statement: Statement,
): RowAddress | null {
  const getPage = latestPages(view, world);
  const catalog = getPage(CATALOG_PAGE)?.body;
  if (catalog?.kind !== 'catalogue' || !isRowStatement(statement)) return null;
  const table = findTable(catalog, statement.table, null);
  if (!table.ok) return null;
  const [key, name] = [namedKey(statement, table.value), namedColumn(statement, table.value)];
  if (typeof key !== 'number' || typeof name !== 'string') return null;
  const column = findColumnIndex(table.value, name);
  const path = descendToLeaf(getPage, table.value.root, key);
  return column.ok && path.kind === 'path'
    ? { page: path.leaf.no, key, column: column.value }
    : null;
}
