import { Lazy } from '../../engine/lazy.ts';
import { isBefore, type Key, type Lsn, type PageNo, type Row, type TxnId } from '../ids.ts';
import { type Schema, widened } from '../statements/schema.ts';
import type { CatalogDelta } from './catalogue-delta.ts';
import {
  type CatalogBody,
  type Child,
  type EndMark,
  emptyUndo,
  freePage,
  type Page,
  type PageBody,
  type UndoBody,
  type UndoEntry,
} from './page.ts';
import { extended, withoutOldest } from './undo-chain.ts';

/** The built-in workload leaves the catalogue as it is. */
export const lazyCatalogDeltas = new Lazy<typeof import('./catalogue-delta.ts')>();

/** A small change to one page: what a redo record carries, and all that ever reaches storage. */
export type Delta =
  | { readonly kind: 'format-leaf'; readonly rows: readonly Row[]; readonly schema?: Schema }
  /** Brings all rows of a leaf forward to a later version of their table's columns. */
  | { readonly kind: 'upgrade-leaf'; readonly schema: Schema }
  | {
      readonly kind: 'format-branch';
      readonly level: number;
      readonly children: readonly Child[];
    }
  | { readonly kind: 'put-row'; readonly row: Row }
  | { readonly kind: 'remove-row'; readonly key: Key }
  /** Drops every row, or child, at or after the key: the half that a split moved away. */
  | { readonly kind: 'cut-from'; readonly key: Key }
  | { readonly kind: 'add-child'; readonly child: Child }
  | { readonly kind: 'format-space'; readonly used: number }
  | { readonly kind: 'use-page'; readonly index: number }
  /** Pages of the group are free again: bit i stands for its page i. */
  | { readonly kind: 'free-pages'; readonly freed: number }
  /** With `newPage`, the undo chain first grows by one page. */
  | { readonly kind: 'append-undo'; readonly entry: UndoEntry; readonly newPage?: true }
  | { readonly kind: 'end'; readonly txn: TxnId; readonly outcome: EndMark['outcome'] }
  /** Empties the oldest page of an undo chain. */
  | { readonly kind: 'reset-undo' }
  /** Leaves the page as it is but for its LSN, so that it can be made for ever, of any page. */
  | { readonly kind: 'touch' }
  | CatalogDelta;

/**
 * 'undo' saves a version, 'data' changes a page, 'commit' makes a transaction's changes lasting, 'clr'
 * compensates: it takes a change back, or marks a transaction as rolled back.
 */
export type RecordKind = 'data' | 'undo' | 'commit' | 'clr';

/** A redo record as the database asks for it, before an LSN is stamped on it. */
export interface Draft {
  readonly page: PageNo;
  readonly kind: RecordKind;
  readonly txn: TxnId;
  readonly delta: Delta;
}

/** A redo record with its LSN. */
export interface Stamped extends Draft {
  readonly lsn: Lsn;
}

/**
 * The page image after one change: the only way a page ever changes, on the writer, on replicas and in
 * storage alike (SIGMOD'17 §3.2: the log is the database). `page` is undefined when no record has
 * touched it yet. Total and deterministic: a change that does not suit the page's content is applied to
 * an empty page of the kind it needs.
 */
export function applyDelta(page: Page | undefined, no: PageNo, lsn: Lsn, delta: Delta): Page {
  const at = lsn & (REMEMBERED - 1);
  const entry = made[at];
  if (entry?.delta === delta && entry.from === page && isOf(entry.image, no, lsn))
    return entry.image;
  const image: Page = { no, lsn, body: bodyAfter((page ?? freePage(no)).body, lsn, delta) };
  made[at] = { delta, from: page, image };
  return image;
}

/** A power of two: as many changes as a busy volume makes in a second, after which storage has applied them. */
const REMEMBERED = 8_192;

/**
 * What the newest changes made of which image. The writer, its replicas and six segments apply every record
 * to the same image: so it is made once, and all share the result. Found by LSN, which costs a tenth of what
 * a weak map does.
 */
const made = Array.from<Made | undefined>({ length: REMEMBERED });

interface Made {
  readonly delta: Delta;
  readonly from: Page | undefined;
  readonly image: Page;
}

const isOf = (image: Page, no: PageNo, lsn: Lsn): boolean => image.lsn === lsn && image.no === no;

function bodyAfter(body: PageBody, lsn: Lsn, delta: Delta): PageBody {
  switch (delta.kind) {
    case 'put-row':
      return leafOf(withRow(rowsOf(body), delta.row), schemaOf(body));
    case 'append-undo':
      return appended(delta.newPage ? extended(undoIn(body)) : undoIn(body), delta.entry);
    case 'end':
      return ended(undoIn(body), { txn: delta.txn, lsn, outcome: delta.outcome });
    case 'format-leaf':
      return leafOf(delta.rows, delta.schema);
    case 'upgrade-leaf':
      return leafOf(rowsOf(body), delta.schema);
    case 'format-branch':
      return { kind: 'branch', level: delta.level, children: delta.children };
    case 'remove-row':
      return leafOf(
        rowsOf(body).filter(({ key }) => key !== delta.key),
        schemaOf(body),
      );
    case 'cut-from':
      return cut(body, delta.key);
    case 'add-child':
      return withChild(body, delta.child);
    case 'format-space':
      return { kind: 'space', used: delta.used };
    case 'use-page':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) | (1 << delta.index) };
    case 'free-pages':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) & ~delta.freed };
    case 'reset-undo':
      return withoutOldest(undoIn(body));
    case 'touch':
      return body;
    default:
      return lazyCatalogDeltas.module.applyCatalogDelta(asCatalogBody(body), delta);
  }
}

/** All rows of a leaf are of its version, also one that a rollback brings back from before. */
const leafOf = (rows: readonly Row[], schema: Schema | undefined): PageBody =>
  schema
    ? { kind: 'leaf', rows: rows.map((row) => widened(row, schema)), schema }
    : { kind: 'leaf', rows };

const schemaOf = (body: PageBody): Schema | undefined =>
  body.kind === 'leaf' ? body.schema : undefined;
const rowsOf = (body: PageBody): readonly Row[] => (body.kind === 'leaf' ? body.rows : []);
const undoIn = (body: PageBody): UndoBody => (body.kind === 'undo' ? body : emptyUndo);
const asCatalogBody = (body: PageBody): CatalogBody =>
  body.kind === 'catalogue' ? body : { kind: 'catalogue', databases: [], openGroups: 0 };

function withRow(rows: readonly Row[], row: Row): readonly Row[] {
  let at = 0;
  for (const { key } of rows) {
    if (!isBefore(key, row.key)) break;
    at++;
  }
  return rows.toSpliced(at, rows[at]?.key === row.key ? 1 : 0, row);
}

// `toSpliced` makes a list of just the right length; one that is pushed to keeps room for half as many again.
function appended({ entries, ends, overflow }: UndoBody, entry: UndoEntry): UndoBody {
  return undoBody(entries.toSpliced(entries.length, 0, entry), ends, overflow);
}

function ended({ entries, ends, overflow }: UndoBody, mark: EndMark): UndoBody {
  return undoBody(entries, ends.toSpliced(ends.length, 0, mark), overflow);
}

const undoBody = (
  entries: UndoBody['entries'],
  ends: UndoBody['ends'],
  overflow: UndoBody['overflow'],
): UndoBody =>
  overflow ? { kind: 'undo', entries, ends, overflow } : { kind: 'undo', entries, ends };

function cut(body: PageBody, from: Key): PageBody {
  if (body.kind === 'branch') {
    const children = body.children.filter((c) => c.from === null || isBefore(c.from, from));
    return { kind: 'branch', level: body.level, children };
  }
  return leafOf(
    rowsOf(body).filter(({ key }) => isBefore(key, from)),
    schemaOf(body),
  );
}

function withChild(body: PageBody, child: Child): PageBody {
  const { level, children } = body.kind === 'branch' ? body : { level: 1, children: [] };
  const comesBefore = (each: Child): boolean =>
    child.from !== null && (each.from === null || isBefore(each.from, child.from));
  const at = children.filter(comesBefore).length;
  return { kind: 'branch', level, children: children.toSpliced(at, 0, child) };
}
