import { appended } from '../../engine/containers/arrays.ts';
import {
  isKeyBefore,
  type Key,
  type Lsn,
  type PageNo,
  type Row,
  SYSTEM_TXN,
  type TxnId,
} from '../ids.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import type { TableSchema } from '../statements/schema.ts';
import { applyCatalogDelta, type CatalogDelta } from './catalog-delta.ts';
import {
  type CatalogBody,
  type ChildPointer,
  EMPTY_UNDO_BODY,
  emptyPage,
  type Page,
  type PageBody,
  type TxnEndMark,
  type UndoBody,
  type UndoEntry,
} from './page.ts';
import { dropOldestUndoPage, extendUndoChain } from './undo-chain.ts';

/**
 * A change to one page: the payload of a redo record. The writer sends only these to storage, never
 * whole pages.
 */
export type PageDelta =
  | { readonly kind: 'format-leaf'; readonly rows: readonly Row[]; readonly schema?: TableSchema }
  /** Upgrades all rows of a leaf to a newer schema version. */
  | { readonly kind: 'upgrade-leaf'; readonly schema: TableSchema }
  | {
      readonly kind: 'format-branch';
      readonly level: number;
      readonly children: readonly ChildPointer[];
    }
  | { readonly kind: 'put-row'; readonly row: Row }
  | { readonly kind: 'remove-row'; readonly key: Key }
  /**
   * Removes every row or child pointer at or above `key`: the half that a split moved to another
   * page.
   */
  | { readonly kind: 'cut-from'; readonly key: Key }
  | { readonly kind: 'add-child'; readonly child: ChildPointer }
  | { readonly kind: 'format-space'; readonly used: number }
  | { readonly kind: 'use-page'; readonly index: number }
  /**
   * Marks pages as free in the space map. Bit i of `freed` corresponds to page i of the protection
   * group.
   */
  | { readonly kind: 'free-pages'; readonly freed: number }
  /** Appends an undo entry. If `newPage` is set, the undo chain first grows by one page. */
  | { readonly kind: 'append-undo'; readonly entry: UndoEntry; readonly newPage?: true }
  | { readonly kind: 'end'; readonly txn: TxnId; readonly outcome: TxnEndMark['outcome'] }
  /** Empties the oldest page of an undo chain. */
  | { readonly kind: 'reset-undo' }
  /** Changes only the page's LSN, so it can be applied to any page any number of times. */
  | { readonly kind: 'touch' }
  | CatalogDelta;

/**
 * The role of a redo record:
 * - `undo` saves the previous version of a row.
 * - `data` modifies a page.
 * - `commit` commits a transaction.
 * - `clr` (compensation log record) reverts a change or marks a transaction as rolled back.
 */
export type RecordKind = 'data' | 'undo' | 'commit' | 'clr';

/** A redo record that has not been assigned an LSN yet. */
export interface DraftRecord {
  readonly page: PageNo;
  readonly kind: RecordKind;
  readonly txn: TxnId;
  readonly delta: PageDelta;
}

/** Returns a record that belongs to no transaction, and so is never rolled back. */
export const systemDraft = (page: PageNo, delta: PageDelta): DraftRecord => ({
  page,
  kind: 'data',
  txn: SYSTEM_TXN,
  delta,
});

export interface RecordWithLsn extends DraftRecord {
  readonly lsn: Lsn;
}

/**
 * Returns the page image with `delta` applied. This is the only way a page changes, on the writer,
 * on replicas and in storage (SIGMOD'17 §3.2: the log is the database). `page` is undefined if the
 * page has never been written.
 *
 * The function is deterministic and accepts any page: if the page is of the wrong kind, the delta
 * is applied to an empty page of the right kind.
 */
export function applyDelta(page: Page | undefined, no: PageNo, lsn: Lsn, delta: PageDelta): Page {
  const index = lsn & (IMAGE_CACHE_SIZE - 1);
  const entry = imageCache[index];
  if (entry?.delta === delta && entry.from === page && isImageAt(entry.image, no, lsn))
    return entry.image;
  const image: Page = { no, lsn, body: applyToBody((page ?? emptyPage(no)).body, lsn, delta) };
  imageCache[index] = { delta, from: page, image };
  return image;
}

/**
 * The number of entries in `imageCache`, which must be a power of two. It is enough for about one
 * second of redo records on a busy volume, and storage applies a record within that time.
 */
const IMAGE_CACHE_SIZE = 8_192;

/**
 * Caches recent results of `applyDelta`. The writer, its replicas and six segments all apply each
 * record to the same image, so the result is computed once and shared. Indexing by LSN costs a
 * tenth as much as a `WeakMap` lookup.
 */
const imageCache = Array.from<ImageCacheEntry | undefined>({ length: IMAGE_CACHE_SIZE });

interface ImageCacheEntry {
  readonly delta: PageDelta;
  readonly from: Page | undefined;
  readonly image: Page;
}

const isImageAt = (image: Page, no: PageNo, lsn: Lsn): boolean =>
  image.lsn === lsn && image.no === no;

function applyToBody(body: PageBody, lsn: Lsn, delta: PageDelta): PageBody {
  switch (delta.kind) {
    case 'put-row':
      return leafBody(upsertRow(rowsOf(body), delta.row), schemaOf(body));
    case 'append-undo': {
      const { entries, ends, overflow } = delta.newPage
        ? extendUndoChain(asUndoBody(body))
        : asUndoBody(body);
      return undoBody(appended(entries, delta.entry), ends, overflow);
    }
    case 'end': {
      const { entries, ends, overflow } = asUndoBody(body);
      return undoBody(
        entries,
        appended(ends, { txn: delta.txn, lsn, outcome: delta.outcome }),
        overflow,
      );
    }
    case 'format-leaf':
      return leafBody(delta.rows, delta.schema);
    case 'upgrade-leaf':
      return leafBody(rowsOf(body), delta.schema);
    case 'format-branch':
      return { kind: 'branch', level: delta.level, children: delta.children };
    case 'remove-row':
      return leafBody(
        rowsOf(body).filter(({ key }) => key !== delta.key),
        schemaOf(body),
      );
    case 'cut-from':
      return removeKeysFrom(body, delta.key);
    case 'add-child':
      return insertChild(body, delta.child);
    case 'format-space':
      return { kind: 'space', used: delta.used };
    case 'use-page':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) | (1 << delta.index) };
    case 'free-pages':
      return { kind: 'space', used: (body.kind === 'space' ? body.used : 0) & ~delta.freed };
    case 'reset-undo':
      return dropOldestUndoPage(asUndoBody(body));
    case 'touch':
      return body;
    default:
      return applyCatalogDelta(asCatalogBody(body), delta);
  }
}

/**
 * Builds a leaf with every row padded to the leaf's schema version, including an older row restored
 * by a rollback.
 */
const leafBody = (rows: readonly Row[], schema: TableSchema | undefined): PageBody =>
  schema
    ? { kind: 'leaf', rows: rows.map((row) => padRowToSchema(row, schema)), schema }
    : { kind: 'leaf', rows };

const schemaOf = (body: PageBody): TableSchema | undefined =>
  body.kind === 'leaf' ? body.schema : undefined;
const rowsOf = (body: PageBody): readonly Row[] => (body.kind === 'leaf' ? body.rows : []);
const asUndoBody = (body: PageBody): UndoBody => (body.kind === 'undo' ? body : EMPTY_UNDO_BODY);
const asCatalogBody = (body: PageBody): CatalogBody =>
  body.kind === 'catalogue' ? body : { kind: 'catalogue', databases: [], openGroups: 0 };

function upsertRow(rows: readonly Row[], row: Row): readonly Row[] {
  let index = 0;
  for (const { key } of rows) {
    if (!isKeyBefore(key, row.key)) break;
    index++;
  }
  return rows.toSpliced(index, rows[index]?.key === row.key ? 1 : 0, row);
}

const undoBody = (
  entries: UndoBody['entries'],
  ends: UndoBody['ends'],
  overflow: UndoBody['overflow'],
): UndoBody =>
  overflow ? { kind: 'undo', entries, ends, overflow } : { kind: 'undo', entries, ends };

function removeKeysFrom(body: PageBody, from: Key): PageBody {
  if (body.kind === 'branch') {
    const children = body.children.filter((c) => c.from === null || isKeyBefore(c.from, from));
    return { kind: 'branch', level: body.level, children };
  }
  return leafBody(
    rowsOf(body).filter(({ key }) => isKeyBefore(key, from)),
    schemaOf(body),
  );
}

function insertChild(body: PageBody, child: ChildPointer): PageBody {
  const { level, children } = body.kind === 'branch' ? body : { level: 1, children: [] };
  const comesBefore = (each: ChildPointer): boolean =>
    child.from !== null && (each.from === null || isKeyBefore(each.from, child.from));
  const index = children.filter(comesBefore).length;
  return { kind: 'branch', level, children: children.toSpliced(index, 0, child) };
}

/** Applies those of the records that are for this page and newer than it, in their order. */
export function applyNewerRecords(page: Page, records: readonly RecordWithLsn[]): Page {
  let image = page;
  for (const { page: no, lsn, delta } of records)
    if (no === page.no && lsn > image.lsn) image = applyDelta(image, no, lsn, delta);
  return image;
}
