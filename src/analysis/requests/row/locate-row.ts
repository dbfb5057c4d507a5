/** Finds the row that a statement names, before the statement has reached its page. */

import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Key } from '../../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { findColumnIndex, findTable } from '../../../sim/database/reads/catalog-lookup.ts';
import { descendToLeaf } from '../../../sim/database/reads/tree.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { showKey } from '../../../sim/database/statements/stored-types.ts';
import { isSameName, type Table } from '../../../sim/database/statements/table.ts';
import { toComparableValue } from '../../../sim/database/statements/typed-value.ts';
import { latestPages } from './latest-page.ts';
import type { RowAddress } from './row-value.ts';

type RowStatement = Extract<Statement, { kind: 'select' | 'insert' | 'update' | 'delete' }>;

export const isRowStatement = (statement: Statement): statement is RowStatement =>
  ['select', 'insert', 'update', 'delete'].includes(statement.kind);

export const isConstant = (value: unknown): value is Key =>
  typeof value === 'string' || typeof value === 'number';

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

function tableOf(getPage: ReturnType<typeof latestPages>, statement: Statement): Table | null {
  const catalog = getPage(CATALOG_PAGE)?.body;
  if (catalog?.kind !== 'catalogue' || !isRowStatement(statement)) return null;
  // The session's database is not known here, so a bare name counts only if one database has it.
  const [only, other] = catalog.databases.filter(
    ({ name }) => findTable(catalog, statement.table, name).ok,
  );
  const table = findTable(catalog, statement.table, only && !other ? only.name : null);
  return table.ok ? table.value : null;
}

/** Returns null unless the statement starts at a numeric primary key, and names a plain column. */
export function locateRow(
  world: World,
  view: ClusterView,
  statement: Statement,
): RowAddress | null {
  const getPage = latestPages(view, world);
  const table = tableOf(getPage, statement);
  if (!table || !isRowStatement(statement)) return null;
  const [literal, name] = [namedKey(statement, table), namedColumn(statement, table)];
  const keyColumn = table.columns[table.key];
  const stored =
    keyColumn && isConstant(literal) ? toComparableValue(keyColumn, literal, true) : null;
  const key = stored?.ok && stored.value;
  if (typeof key !== 'number' || typeof name !== 'string') return null;
  const column = findColumnIndex(table, name);
  const path = descendToLeaf(getPage, table.root, key);
  return column.ok && path.kind === 'path'
    ? { page: path.leaf.no, key, column: column.value, shownKey: showKey(key, [], table), table }
    : null;
}

/** Returns the page that now holds a key of the statement's table, because a write can split a page. */
export function findLeafOf(
  getPage: ReturnType<typeof latestPages>,
  statement: Statement,
  key: RowAddress['key'],
): RowAddress['page'] | null {
  const table = tableOf(getPage, statement);
  const path = table && descendToLeaf(getPage, table.root, key);
  return path?.kind === 'path' ? path.leaf.no : null;
}

export const findRowPage = (
  world: World,
  view: ClusterView,
  statement: Statement,
  key: RowAddress['key'],
) => findLeafOf(latestPages(view, world), statement, key);
