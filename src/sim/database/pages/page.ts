/**
 * The page model. A volume is a sequence of immutable `Page` images: B+tree leaves and branches,
 * undo pages, one space map per protection group, and one catalog page. `layout.ts` defines where
 * each kind is placed.
 *
 * A page changes only by applying a `PageDelta`, the payload of a redo record (`delta.ts`). The
 * writer, the replicas and the storage nodes share that code (SIGMOD'17 §3.2). `page-cache.ts` is
 * an instance's buffer cache, and `undo-chain.ts` lets an undo page grow when purge falls behind.
 */
import type { Key, Lsn, PageNo, Row, TxnId, UndoPointer } from '../ids.ts';
import type { TableSchema } from '../statements/schema.ts';
import type { ComparisonOptions, DatabaseEntry, DroppedTree } from '../statements/table.ts';

/**
 * The nominal page size: 16 KB, as in Aurora MySQL. Simulated pages hold only a few rows so that
 * splits are easy to see.
 */
export const PAGE_BYTES = 16_384;
export const NUMBER_BYTES = 8;
export const MAX_LEAF_ROWS = 8;
export const MAX_BRANCH_CHILDREN = 8;
export const UNDO_ENTRIES_PER_PAGE = 32;

/** The row version that a change replaced. Older read views read it, and a rollback restores it. */
export interface UndoEntry {
  readonly txn: TxnId;
  /** The root page of the B+tree that contains the row. */
  readonly root: PageNo;
  readonly key: Key;
  /** The row before the change, or null if it did not exist. */
  readonly before: Row | null;
  /** True if the change marked the row as deleted, so purge must remove the row later. */
  readonly deletes: boolean;
  /** The zero-based index of this entry among its transaction's undo entries. */
  readonly nth: number;
  /**
   * The transaction's previous undo entry, which a rollback processes next. Null for the first
   * entry.
   */
  readonly previous: UndoPointer | null;
  /**
   * The undo page of the transaction's first entry. The transaction's `TxnEndMark` is written to
   * the same page.
   */
  readonly home: PageNo;
}

/**
 * Records how a transaction ended. For a committed transaction, `lsn` is the commit LSN (the SCN of
 * SIGMOD'18 §2.3).
 */
export interface TxnEndMark {
  readonly txn: TxnId;
  readonly lsn: Lsn;
  readonly outcome: 'committed' | 'rolled-back';
}

/**
 * A pointer from a branch page to the child that holds keys starting at `from`. For the first
 * child, `from` is null (no lower bound).
 */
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

/** The newest page of an undo chain, plus any older pages in `overflow`. See `undo-chain.ts`. */
export interface UndoBody extends UndoRecords {
  readonly kind: 'undo';
  readonly overflow?: {
    /** The full pages, oldest first, grouped into chunks. */
    readonly chunks: readonly (readonly UndoRecords[])[];
    /**
     * The overflow pages cover the slots from `firstSlot` up to but excluding `endSlot`, which is
     * the slot of `entries[0]`.
     */
    readonly firstSlot: number;
    readonly endSlot: number;
  };
}

/** The allocation bitmap of a protection group. Bit i is set if the group's page i is in use. */
interface SpaceMapBody {
  readonly kind: 'space';
  readonly used: number;
}

export interface CatalogBody extends ComparisonOptions {
  readonly kind: 'catalogue';
  readonly databases: readonly DatabaseEntry[];
  /**
   * The number of protection groups that have ever held data pages. They are groups 0 to
   * `openGroups` - 1.
   */
  readonly openGroups: number;
  /**
   * Dropped B+trees whose pages are still to be freed, oldest first. Undefined if no tree has ever
   * been dropped.
   */
  readonly dropped?: readonly DroppedTree[];
}

interface FreeBody {
  readonly kind: 'free';
}

export type PageBody = LeafBody | BranchBody | UndoBody | SpaceMapBody | CatalogBody | FreeBody;

/** An immutable image of one page. `lsn` is the LSN of the last redo record applied to it. */
export interface Page {
  readonly no: PageNo;
  readonly lsn: Lsn;
  readonly body: PageBody;
}

/** Returns the image that storage serves for a page that has never been written. */
export const emptyPage = (no: PageNo): Page => ({ no, lsn: 0, body: { kind: 'free' } });

export const EMPTY_UNDO_BODY: UndoBody = { kind: 'undo', entries: [], ends: [] };

/**
 * Returns the undo content of a page. A page that has never been written counts as an empty undo
 * page.
 */
export const undoBodyOf = (page: Page): UndoBody =>
  page.body.kind === 'undo' ? page.body : EMPTY_UNDO_BODY;

/**
 * Returns the catalog stored in a page. A page that has never been written counts as an empty
 * catalog.
 */
export const catalogBodyOf = ({ body }: Page): CatalogBody =>
  body.kind === 'catalogue' ? body : { kind: 'catalogue', databases: [], openGroups: 0 };
