import type { Key, Lsn, PageNo, Row, Value } from '../../sim/database/ids.ts';
import type { PageDelta } from '../../sim/database/pages/delta.ts';
import type {
  CatalogBody,
  ChildPointer,
  Page,
  PageBody,
  UndoBody,
} from '../../sim/database/pages/page.ts';
import type { TableSchema } from '../../sim/database/statements/schema.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/**
 * Returns a page after one redo record is applied. This deliberately reimplements the storage
 * engine's log applicator, so that bugs in the engine's version are detected (SIGMOD'17 §3.2: the
 * log is the database).
 */
export const applyRedo = (
  page: Page | undefined,
  pageNo: PageNo,
  lsn: Lsn,
  delta: PageDelta,
): Page => ({
  no: pageNo,
  lsn,
  body: applyDelta(page?.body ?? FREE_BODY, lsn, delta),
});

const FREE_BODY: PageBody = { kind: 'free' };

function applyDelta(body: PageBody, lsn: Lsn, delta: PageDelta): PageBody {
  switch (delta.kind) {
    case 'format-leaf':
      return leafBody(delta.rows, delta.schema);
    case 'upgrade-leaf':
      return leafBody(body.kind === 'leaf' ? body.rows : [], delta.schema);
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
      return applyTreeDelta(body, delta);
    case 'append-undo':
    case 'end':
    case 'reset-undo':
      return applyUndoDelta(body, lsn, delta);
    default:
      return applyCatalogDelta(body, delta);
  }
}

type DeltaOf<K extends PageDelta['kind']> = Extract<PageDelta, { readonly kind: K }>;

/** Compares keys: numbers numerically, and strings by code unit. */
export const isKeyLess = (a: Key, b: Key): boolean =>
  typeof a === typeof b ? a < b : String(a) < String(b);

function applyTreeDelta(
  body: PageBody,
  delta: DeltaOf<'put-row' | 'remove-row' | 'cut-from' | 'add-child'>,
): PageBody {
  if (delta.kind === 'add-child') {
    const { level, children } = body.kind === 'branch' ? body : { level: 1, children: [] };
    return { kind: 'branch', level, children: sortChildren([...children, delta.child]) };
  }
  if (delta.kind === 'cut-from' && body.kind === 'branch') {
    const remaining = body.children.filter(
      ({ from }) => from === null || isKeyLess(from, delta.key),
    );
    return { kind: 'branch', level: body.level, children: remaining };
  }
  const { rows, schema } = body.kind === 'leaf' ? body : { rows: [], schema: undefined };
  if (delta.kind === 'put-row') return leafBody(withRow(rows, delta.row), schema);
  const { key } = delta;
  const remaining =
    delta.kind === 'cut-from'
      ? rows.filter((row) => isKeyLess(row.key, key))
      : rows.filter((row) => row.key !== key);
  return leafBody(remaining, schema);
}

/**
 * Pads or trims a row to exactly the columns of `schema`. Missing columns get their default values.
 * Trimming makes the page comparison fail if a row has a newer schema version than its page.
 */
export const padToSchema = (
  values: readonly Value[],
  schema: TableSchema | undefined,
): readonly Value[] =>
  schema?.fill.map((fallback, index) => (index in values ? (values[index] ?? null) : fallback)) ??
  values;

function leafBody(rows: readonly Row[], schema: TableSchema | undefined): PageBody {
  if (schema === undefined) return { kind: 'leaf', rows };
  return {
    kind: 'leaf',
    schema,
    rows: rows.map((row) => ({ ...row, values: padToSchema(row.values, schema) })),
  };
}

function withRow(rows: readonly Row[], row: Row): readonly Row[] {
  const before = rows.filter(({ key }) => isKeyLess(key, row.key));
  const after = rows.filter(({ key }) => isKeyLess(row.key, key));
  return [...before, row, ...after];
}

const sortChildren = (children: readonly ChildPointer[]): readonly ChildPointer[] =>
  children.toSorted((a, b) => childRank(a, b) - childRank(b, a));

/**
 * Returns 1 if `a` sorts after `b`, and 0 otherwise. The leftmost child has no key and sorts first.
 */
function childRank(a: ChildPointer, b: ChildPointer): number {
  if (b.from === null) return a.from === null ? 0 : 1;
  return a.from !== null && isKeyLess(b.from, a.from) ? 1 : 0;
}

type TableDelta = DeltaOf<
  'add-columns' | 'count-to' | 'mark-odd-keys' | 'drop-table' | 'truncate-table'
>;

function applyCatalogDelta(
  body: PageBody,
  delta:
    | DeltaOf<'open-group' | 'add-database' | 'add-table' | 'drop-database' | 'forget-tree'>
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
  if (delta.kind === 'add-database') {
    const { name, collation } = delta;
    return {
      ...old,
      databases: [...old.databases, { name, tables: [], ...(collation && { collation }) }],
    };
  }
  if ('root' in delta) return applyTableDelta(old, delta);
  const name = delta.database.toLowerCase();
  return {
    ...old,
    databases: old.databases.map((each) =>
      each.name.toLowerCase() === name ? { ...each, tables: [...each.tables, delta.table] } : each,
    ),
  };
}

function applyTableDelta(old: CatalogBody, delta: TableDelta): CatalogBody {
  const databases = old.databases.map(({ tables, ...database }) => ({
    ...database,
    tables: tables.flatMap((table) =>
      table.root === delta.root ? updateTable(table, delta) : table,
    ),
  }));
  if (delta.kind !== 'drop-table' && delta.kind !== 'truncate-table') return { ...old, databases };
  const { root, txn } = delta;
  return { ...old, databases, dropped: [...(old.dropped ?? []), { root, txn }] };
}

/** Returns the updated table in a one-element array, or an empty array if the table is dropped. */
function updateTable(table: Table, delta: TableDelta): readonly Table[] {
  if (delta.kind === 'drop-table') return [];
  if (delta.kind === 'count-to') return [{ ...table, next: delta.next }];
  if (delta.kind === 'mark-odd-keys') return [{ ...table, hasOddKeys: true }];
  if (delta.kind === 'add-columns')
    return [
      {
        ...table,
        schema: delta.schema,
        ...(delta.definedBy && { definedBy: delta.definedBy }),
        columns: table.columns.concat(delta.columns),
        ...(delta.constraints && { constraints: delta.constraints }),
      },
    ];
  const empty = { ...table, root: delta.to, since: delta.txn };
  return [table.next === undefined ? empty : { ...empty, next: 1 }];
}

type UndoDelta = Extract<PageDelta, { readonly kind: 'append-undo' | 'end' | 'reset-undo' }>;

const EMPTY_UNDO_BODY: UndoBody = { kind: 'undo', entries: [], ends: [] };

/** The maximum number of overflow pages in a chunk. This is part of the page format. */
const CHUNK_PAGES = 128;

/**
 * Returns an undo chain after one redo record is applied, computed independently of the storage
 * engine.
 */
function applyUndoDelta(body: PageBody, lsn: Lsn, delta: UndoDelta): UndoBody {
  const old = body.kind === 'undo' ? body : EMPTY_UNDO_BODY;
  switch (delta.kind) {
    case 'reset-undo':
      return dropOldestUndoPage(old);
    case 'append-undo': {
      const extended = delta.newPage ? appendUndoPage(old) : old;
      return { ...extended, entries: [...extended.entries, delta.entry] };
    }
    case 'end':
      return { ...old, ends: [...old.ends, { txn: delta.txn, lsn, outcome: delta.outcome }] };
  }
}

function appendUndoPage({ entries, ends, overflow }: UndoBody): UndoBody {
  const { chunks, firstSlot, endSlot } = overflow ?? { chunks: [], firstSlot: 0, endSlot: 0 };
  const longer = [...chunks];
  const partialChunk =
    (chunks.at(-1)?.length ?? CHUNK_PAGES) < CHUNK_PAGES ? longer.pop() : undefined;
  longer.push([...(partialChunk ?? []), { entries, ends }]);
  return {
    ...EMPTY_UNDO_BODY,
    overflow: { chunks: longer, firstSlot, endSlot: endSlot + entries.length },
  };
}

function dropOldestUndoPage(body: UndoBody): UndoBody {
  const { overflow } = body;
  const [first = [], ...later] = overflow?.chunks ?? [];
  if (overflow === undefined || first[0] === undefined) return EMPTY_UNDO_BODY;
  const chunks = first.length > 1 ? [first.slice(1), ...later] : later;
  const firstSlot = overflow.firstSlot + first[0].entries.length;
  return { ...body, overflow: { ...overflow, chunks, firstSlot } };
}

/** True if two JSON-like values are structurally equal. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((value, i) => isDeepEqual(value, b[i]));
  const names = Object.keys(a);
  const left = a as Readonly<Record<string, unknown>>;
  const right = b as Readonly<Record<string, unknown>>;
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => name in right && isDeepEqual(left[name], right[name]))
  );
}

/** True if two page bodies are equal. The cost does not grow with the length of an undo chain. */
export function isPageBodyEqual(a: PageBody, b: PageBody): boolean {
  if (a.kind !== 'undo' || b.kind !== 'undo' || !a.overflow || !b.overflow)
    return isDeepEqual(a, b);
  return (
    isDeepEqualCached(a.overflow.chunks, b.overflow.chunks) &&
    isDeepEqual(
      { ...a, overflow: { ...a.overflow, chunks: null } },
      { ...b, overflow: { ...b.overflow, chunks: null } },
    )
  );
}

/**
 * Caches the undo chain chunks that compared equal, because successive page images share nearly all
 * of them.
 */
const equalityCache = new WeakMap<object, object>();

function isDeepEqualCached(a: object, b: object): boolean {
  if (equalityCache.get(a) === b) return true;
  const isEqual =
    Array.isArray(a) && Array.isArray(b)
      ? a.length === b.length && a.every((part, i) => isDeepEqualCached(part, b[i]))
      : isDeepEqual(a, b);
  if (isEqual) equalityCache.set(a, b);
  return isEqual;
}
