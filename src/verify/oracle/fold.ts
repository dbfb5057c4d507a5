import type { Key, Lsn, PageNo, Row, Value } from '../../sim/database/ids.ts';
import type { PageDelta } from '../../sim/database/pages/delta.ts';
import type { CatalogBody, ChildPointer, Page, PageBody } from '../../sim/database/pages/page.ts';
import type { TableSchema } from '../../sim/database/statements/schema.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { undoPage } from './undo.ts';

/**
 * A page after one redo record, written a second time from the meaning of the records alone, so that a
 * mistake in the storage engine's own version shows (SIGMOD'17 §3.2: the log is the database).
 */
export const folded = (page: Page | undefined, no: PageNo, lsn: Lsn, delta: PageDelta): Page => ({
  no,
  lsn,
  body: bodyOf(page?.body ?? FREE, lsn, delta),
});

const FREE: PageBody = { kind: 'free' };

function bodyOf(body: PageBody, lsn: Lsn, delta: PageDelta): PageBody {
  switch (delta.kind) {
    case 'format-leaf':
      return leaf(delta.rows, delta.schema);
    case 'upgrade-leaf':
      return leaf(body.kind === 'leaf' ? body.rows : [], delta.schema);
    case 'format-branch':
      return { kind: 'branch', level: delta.level, children: delta.children };
    case 'format-space':
      return { kind: 'space', used: delta.used };
    case 'use-page':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) | (1 << delta.index) };
    case 'free-pages':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) & ~delta.freed };
    case 'touch':
      return body;
    case 'put-row':
    case 'remove-row':
    case 'cut-from':
    case 'add-child':
      return treePage(body, delta);
    case 'append-undo':
    case 'end':
    case 'reset-undo':
      return undoPage(body, lsn, delta);
    default:
      return applyCatalogDelta(body, delta);
  }
}

type Of<K extends PageDelta['kind']> = Extract<PageDelta, { readonly kind: K }>;

/** Numbers by size, text by code unit. */
export const precedes = (a: Key, b: Key): boolean =>
  typeof a === typeof b ? a < b : String(a) < String(b);

function treePage(
  body: PageBody,
  delta: Of<'put-row' | 'remove-row' | 'cut-from' | 'add-child'>,
): PageBody {
  if (delta.kind === 'add-child') {
    const { level, children } = body.kind === 'branch' ? body : { level: 1, children: [] };
    return { kind: 'branch', level, children: inKeyOrder([...children, delta.child]) };
  }
  if (delta.kind === 'cut-from' && body.kind === 'branch') {
    const left = body.children.filter(({ from }) => from === null || precedes(from, delta.key));
    return { kind: 'branch', level: body.level, children: left };
  }
  const { rows, schema } = body.kind === 'leaf' ? body : { rows: [], schema: undefined };
  if (delta.kind === 'put-row') return leaf(withRow(rows, delta.row), schema);
  const { key } = delta;
  const left =
    delta.kind === 'cut-from'
      ? rows.filter((row) => precedes(row.key, key))
      : rows.filter((row) => row.key !== key);
  return leaf(left, schema);
}

/** Exactly the columns of a schema version: a row that is ahead of its page would differ from this. */
export const inSchema = (
  values: readonly Value[],
  schema: TableSchema | undefined,
): readonly Value[] =>
  schema?.fill.map((older, at) => (at in values ? (values[at] ?? null) : older)) ?? values;

function leaf(rows: readonly Row[], schema: TableSchema | undefined): PageBody {
  if (schema === undefined) return { kind: 'leaf', rows };
  return {
    kind: 'leaf',
    schema,
    rows: rows.map((row) => ({ ...row, values: inSchema(row.values, schema) })),
  };
}

function withRow(rows: readonly Row[], row: Row): readonly Row[] {
  const before = rows.filter(({ key }) => precedes(key, row.key));
  const after = rows.filter(({ key }) => precedes(row.key, key));
  return [...before, row, ...after];
}

const inKeyOrder = (children: readonly ChildPointer[]): readonly ChildPointer[] =>
  children.toSorted((a, b) => rank(a, b) - rank(b, a));

/** The first child, which has no key, comes before all others. */
function rank(a: ChildPointer, b: ChildPointer): number {
  if (b.from === null) return a.from === null ? 0 : 1;
  return a.from !== null && precedes(b.from, a.from) ? 1 : 0;
}

/** Changes of one table that is there. */
type TableDelta = Of<'add-columns' | 'count-to' | 'drop-table' | 'truncate-table'>;

function applyCatalogDelta(
  body: PageBody,
  delta:
    | Of<'open-group' | 'add-database' | 'add-table' | 'drop-database' | 'forget-tree'>
    | TableDelta,
): CatalogBody {
  const old: CatalogBody =
    body.kind === 'catalogue' ? body : { kind: 'catalogue', databases: [], openGroups: 0 };
  if (delta.kind === 'forget-tree')
    return { ...old, dropped: (old.dropped ?? []).filter(({ root }) => root !== delta.root) };
  if (delta.kind === 'drop-database') {
    const droppedName = delta.name.toLowerCase();
    return {
      ...old,
      databases: old.databases.filter(({ name }) => name.toLowerCase() !== droppedName),
    };
  }
  if (delta.kind === 'open-group')
    return { ...old, openGroups: Math.max(old.openGroups, delta.group + 1) };
  if (delta.kind === 'add-database')
    return { ...old, databases: [...old.databases, { name: delta.name, tables: [] }] };
  if ('root' in delta) return withTable(old, delta);
  const name = delta.database.toLowerCase();
  return {
    ...old,
    databases: old.databases.map((each) =>
      each.name.toLowerCase() === name ? { ...each, tables: [...each.tables, delta.table] } : each,
    ),
  };
}

function withTable(old: CatalogBody, delta: TableDelta): CatalogBody {
  const databases = old.databases.map(({ name, tables }) => ({
    name,
    tables: tables.flatMap((table) => (table.root === delta.root ? changed(table, delta) : table)),
  }));
  if (delta.kind === 'count-to' || delta.kind === 'add-columns') return { ...old, databases };
  const { root, txn } = delta;
  return { ...old, databases, dropped: [...(old.dropped ?? []), { root, txn }] };
}

/** None is left when the table is dropped. */
function changed(table: Table, delta: TableDelta): readonly Table[] {
  if (delta.kind === 'drop-table') return [];
  if (delta.kind === 'count-to') return [{ ...table, next: delta.next }];
  if (delta.kind === 'add-columns')
    return [{ ...table, schema: delta.schema, columns: table.columns.concat(delta.columns) }];
  const empty = { ...table, root: delta.to, since: delta.txn };
  return [table.next === undefined ? empty : { ...empty, next: 1 }];
}

/** Whether two plain values say the same. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((value, i) => isSame(value, b[i]));
  const names = Object.keys(a);
  const left = a as Readonly<Record<string, unknown>>;
  const right = b as Readonly<Record<string, unknown>>;
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => name in right && isSame(left[name], right[name]))
  );
}

/** Whether two pages have the same content. The cost does not grow with the length of an undo chain. */
export function isSameBody(a: PageBody, b: PageBody): boolean {
  if (a.kind !== 'undo' || b.kind !== 'undo' || !a.overflow || !b.overflow) return isSame(a, b);
  return (
    isSameShared(a.overflow.chunks, b.overflow.chunks) &&
    isSame(
      { ...a, overflow: { ...a.overflow, chunks: null } },
      { ...b, overflow: { ...b.overflow, chunks: null } },
    )
  );
}

/** Parts of undo chains that were found equal: successive images share nearly all of them. */
const equalParts = new WeakMap<object, object>();

function isSameShared(a: object, b: object): boolean {
  if (equalParts.get(a) === b) return true;
  const isEqual =
    Array.isArray(a) && Array.isArray(b)
      ? a.length === b.length && a.every((part, i) => isSameShared(part, b[i]))
      : isSame(a, b);
  if (isEqual) equalParts.set(a, b);
  return isEqual;
}
