import { isKeyBefore, type Key, type PageNo, type Row } from '../ids.ts';
import type { BranchBody, ChildPointer, LeafBody, Page } from '../pages/page.ts';
import { padRowToSchema } from '../statements/schema.ts';
import type { Table } from '../statements/table.ts';
import {
  type GetPage,
  type PageCorruption,
  type PageMiss,
  pageCorruption,
  pageMiss,
} from './read-view.ts';

/** Higher than any tree in a volume of 2^53 pages: a damaged tree may not send a reader in circles. */
const MAX_TREE_HEIGHT = 20;

export interface BranchPage extends Page {
  readonly body: BranchBody;
}

export interface LeafPage extends Page {
  readonly body: LeafBody;
}

/** The way from the root to the leaf that holds, or would hold, a key. */
export interface TreePath {
  readonly kind: 'path';
  /** The root first; empty when the root is the leaf. */
  readonly branches: readonly BranchPage[];
  readonly leaf: LeafPage;
  /** All keys of the leaf are below this; null in the last leaf. */
  readonly upperBound: Key | null;
}

const isBranch = (page: Page): page is BranchPage => page.body.kind === 'branch';
const isLeaf = (page: Page): page is LeafPage => page.body.kind === 'leaf';

/** Descends to the leaf of `key`, or to the lowest leaf when it is null. */
export function descendToLeaf(
  getPage: GetPage,
  root: PageNo,
  key: Key | null,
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
    const at = childIndex(page.body.children, key);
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

/** The row with this key in a leaf, marked as deleted or not. */
export const findRowInLeaf = (leaf: LeafPage, key: Key): Row | undefined =>
  leaf.body.rows.find((row) => row.key === key);

/** Keys from `from` to `to`; null is no bound, and an open end is left out. */
export interface KeyRange {
  readonly from: Key | null;
  readonly fromOpen: boolean;
  readonly to: Key | null;
  readonly toOpen: boolean;
  /** Where a scan goes on after it: a range of higher keys. */
  readonly next: KeyRange | null;
}

/** The range that is left once a scan has gone past `key`. */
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
  /** The leaf's rows within the range, in key order, with all columns of the table. */
  readonly rows: readonly Row[];
  /** What is left of the range and those after it; null at the end. */
  readonly rest: KeyRange | null;
}

/**
 * The rows of the first leaf of a range. Leaves have no sibling pointers: a scan goes on by descending
 * again for the rest, so it holds nothing while it waits for a page.
 */
export function readLeafRows(
  getPage: GetPage,
  { root, schema }: Table,
  range: KeyRange,
): LeafRows | PageMiss | PageCorruption {
  const path = descendToLeaf(getPage, root, range.from);
  if (path.kind !== 'path') return path;
  const { upperBound } = path;
  const rows = path.leaf.body.rows.filter(
    (row) => meetsLowerBound(range, row.key) && !exceedsUpperBound(range, row.key),
  );
  const ends = upperBound === null || exceedsUpperBound(range, upperBound);
  return {
    kind: 'rows',
    path,
    rows: schema ? rows.map((row) => padRowToSchema(row, schema)) : rows,
    rest: ends ? range.next : { ...range, from: upperBound, fromOpen: false },
  };
}

function meetsLowerBound({ from, fromOpen }: KeyRange, key: Key): boolean {
  return from === null || isKeyBefore(from, key) || (!fromOpen && from === key);
}

function exceedsUpperBound({ to, toOpen }: KeyRange, key: Key): boolean {
  return to !== null && (isKeyBefore(to, key) || (toOpen && to === key));
}
