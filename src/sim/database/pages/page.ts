import type { Key, Lsn, PageNo, Row, TxnId, UndoPointer } from '../ids.ts';
import type { TableSchema } from '../statements/schema.ts';
import type { ComparisonOptions, DatabaseEntry, DroppedTree } from '../statements/table.ts';

/** Nominal size of a page: 16 KB in Aurora MySQL. Pages here hold few rows so that splits show. */
export const PAGE_BYTES = 16_384;
export const NUMBER_BYTES = 8;
export const MAX_LEAF_ROWS = 8;
export const MAX_BRANCH_CHILDREN = 8;
export const UNDO_ENTRIES_PER_PAGE = 32;

/** The version a change replaced, so that readers can see it and a rollback can bring it back. */
export interface UndoEntry {
  readonly txn: TxnId;
  /** Root of the tree the row lives in. */
  readonly root: PageNo;
  readonly key: Key;
  /** The row before the change; null when there was none. */
  readonly before: Row | null;
  /** The change marked the row as deleted, so purge has something to remove. */
  readonly deletes: boolean;
  /** Its number among the transaction's entries, from 0. */
  readonly nth: number;
  /** The same transaction's entry to take back after this one. */
  readonly previous: UndoPointer | null;
  /** The undo page of the transaction's first entry, which also holds its end mark. */
  readonly home: PageNo;
}

/** How and at which LSN a transaction ended; that LSN is its commit LSN (SIGMOD'18 §2.3: SCN). */
export interface TxnEndMark {
  readonly txn: TxnId;
  readonly lsn: Lsn;
  readonly outcome: 'committed' | 'rolled-back';
}

/** A child holds the keys from `from` on; the first child's `from` is null: from the lowest. */
export interface ChildPointer {
  readonly from: Key | null;
  readonly page: PageNo;
}

export interface LeafBody {
  readonly kind: 'leaf';
  readonly rows: readonly Row[];
  readonly schema?: TableSchema;
}

export interface BranchBody {
  readonly kind: 'branch';
  /** Height above the leaves: 1 for a branch whose children are leaves. */
  readonly level: number;
  readonly children: readonly ChildPointer[];
}

export interface UndoRecords {
  readonly entries: readonly UndoEntry[];
  readonly ends: readonly TxnEndMark[];
}

/** The newest page of an undo chain, and the older ones if it has grown: see `undo-chain.ts`. */
export interface UndoBody extends UndoRecords {
  readonly kind: 'undo';
  readonly overflow?: {
    /** Full pages, oldest first. */
    readonly chunks: readonly (readonly UndoRecords[])[];
    /** The slot of their first entry, and the one after their last: that of `entries[0]`. */
    readonly firstSlot: number;
    readonly endSlot: number;
  };
}

/** Which pages of a group are taken: bit i stands for the group's page i. */
interface SpaceMapBody {
  readonly kind: 'space';
  readonly used: number;
}

export interface CatalogBody extends ComparisonOptions {
  readonly kind: 'catalogue';
  readonly databases: readonly DatabaseEntry[];
  /** Groups that have ever held data pages are those below this number. */
  readonly openGroups: number;
  /** Trees whose pages have to be given back, the oldest first; left out where nothing was ever dropped. */
  readonly dropped?: readonly DroppedTree[];
}

interface FreeBody {
  readonly kind: 'free';
}

export type PageBody = LeafBody | BranchBody | UndoBody | SpaceMapBody | CatalogBody | FreeBody;

/** An immutable image of one page; `lsn` is that of the last record applied to it. */
export interface Page {
  readonly no: PageNo;
  readonly lsn: Lsn;
  readonly body: PageBody;
}

/** What storage answers for a page that no record has ever touched. */
export const emptyPage = (no: PageNo): Page => ({ no, lsn: 0, body: { kind: 'free' } });

export const EMPTY_UNDO_BODY: UndoBody = { kind: 'undo', entries: [], ends: [] };

/** The undo content of a page; a page never written counts as an empty undo page. */
export const undoBodyOf = (page: Page): UndoBody =>
  page.body.kind === 'undo' ? page.body : EMPTY_UNDO_BODY;

/** What a page says as the catalogue; a page never written says nothing. */
export const catalogBodyOf = ({ body }: Page): CatalogBody =>
  body.kind === 'catalogue' ? body : { kind: 'catalogue', databases: [], openGroups: 0 };
