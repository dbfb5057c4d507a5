import { isKeyBefore, type Key, type PageNo, type Row } from '../ids.ts';
import type { BranchBody, ChildPointer, LeafBody, Page } from '../pages/page.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import type { Table } from '../statements/table.ts';
import {
  type GetPage,
  type PageCorruption,
  type PageMiss,
  pageCorruption,
  pageMiss,
} from './read-view.ts';

/**
 * Exceeds the height of any valid tree in a volume of 2^53 pages. It stops a descent from looping
 * forever in a corrupt tree.
 */
const MAX_TREE_HEIGHT = 20;

export interface BranchPage extends Page {
  readonly body: BranchBody;
}

export interface LeafPage extends Page {
  readonly body: LeafBody;
}

/** The path from the root to the leaf that holds, or would hold, a key. */
export interface TreePath {
  readonly kind: 'path';
  /** The branch pages, starting at the root. Empty if the root is a leaf. */
  readonly branches: readonly BranchPage[];
  readonly leaf: LeafPage;
  /** The exclusive upper bound of the leaf's keys, or null for the last leaf. */
  readonly upperBound: Key | null;
}

const isBranch = (page: Page): page is BranchPage => page.body.kind === 'branch';
const isLeaf = (page: Page): page is LeafPage => page.body.kind === 'leaf';

/**
 * Descends to the leaf for `key`, or to the leftmost leaf if `key` is null. `pickChild` overrides
 * which child of a branch page to follow.
 */
export function descendToLeaf(
  getPage: GetPage,
  root: PageNo,
  key: Key | null,
  pickChild = childIndex,
): TreePath | PageMiss | PageCorruption {
  const branches: BranchPage[] = [];
  let upperBound: Key | null = null;
  let no = root;
  while (branches.length < MAX_TREE_HEIGHT) {
    const page = getPage(no);
    if (page === undefined) return pageMiss(no);
    if (isLeaf(page)) return { kind: 'path', branches, leaf: page, upperBound };
    if (!isBranch(page)) break;
    branches.push(page);
    const at = pickChild(page.body.children, key);
    const child = page.body.children[at];
    if (child === undefined) break;
    upperBound = page.body.children[at + 1]?.from ?? upperBound;
    no = child.page;
  }
  return pageCorruption(
    `The B+tree is corrupt: it points to page ${no}, which is not a B+tree page.`,
  );
}

function childIndex(children: readonly ChildPointer[], key: Key | null): number {
  if (key === null) return 0;
  let at = 0;
  for (let i = 1; i < children.length; i++) {
    const from = children[i]?.from ?? null;
    if (from !== null && isKeyBefore(key, from)) break;
    at = i;
  }
  return at;
}

/** Returns the leaf's row with this key, even if it is marked as deleted. */
export const findRowInLeaf = (leaf: LeafPage, key: Key): Row | undefined =>
  leaf.body.rows.find((row) => row.key === key);

/** The keys between `from` and `to`. A null bound is unlimited, and an open bound is exclusive. */
export interface KeyRange {
  readonly from: Key | null;
  readonly fromOpen: boolean;
  readonly to: Key | null;
  readonly toOpen: boolean;
  /** The next range to scan, which has higher keys, or null if this is the last. */
  readonly next: KeyRange | null;
}

/** Returns the range of one key, or of all keys if `key` is null. */
export const rangeOfKey = (key: Key | null): KeyRange => ({
  from: key,
  fromOpen: false,
  to: key,
  toOpen: false,
  next: null,
});

export const rangeAfterKey = ({ to, toOpen, next }: KeyRange, key: Key): KeyRange => ({
  from: key,
  fromOpen: true,
  to,
  toOpen,
  next,
});

export interface LeafRows {
  readonly kind: 'rows';
  readonly path: TreePath;
  /** The leaf's rows within the range, in key order and padded to the table's current schema. */
  readonly rows: readonly Row[];
  /** The key ranges left to scan after this leaf, or null if there are none. */
  readonly rest: KeyRange | null;
}

/**
 * Reads the rows in the first leaf of a range. Leaves have no sibling pointers: a scan descends
 * from the root again for each leaf, so it pins no pages while it waits for a fetch.
 */
export function readLeafRows(
  getPage: GetPage,
  { root, schema }: Table,
  range: KeyRange,
): LeafRows | PageMiss | PageCorruption {
  const path = descendToLeaf(getPage, root, range.from);
  if (path.kind !== 'path') return path;
  const { upperBound } = path;
  const { to, toOpen, next } = range;
  const rows = path.leaf.body.rows.filter(
    (row) => meetsLowerBound(range, row.key) && !exceedsUpperBound(range, row.key),
  );
  const ends = upperBound === null || exceedsUpperBound(range, upperBound);
  return {
    kind: 'rows',
    path,
    rows: schema ? rows.map((row) => padRowToSchema(row, schema)) : rows,
    rest: ends ? next : { from: upperBound, fromOpen: false, to, toOpen, next },
  };
}

function meetsLowerBound({ from, fromOpen }: KeyRange, key: Key): boolean {
  return from === null || isKeyBefore(from, key) || (!fromOpen && from === key);
}

function exceedsUpperBound({ to, toOpen }: KeyRange, key: Key): boolean {
  return to !== null && (isKeyBefore(to, key) || (toOpen && to === key));
}

/** Returns the key that follows `key` in the tree, or null at the end of the table. */
export const successorOf = ({ leaf, upperBound }: TreePath, key: Key): Key | null =>
  leaf.body.rows.find((row) => isKeyBefore(key, row.key))?.key ?? upperBound;
