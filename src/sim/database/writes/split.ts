import { type Database, withSession } from '../database.ts';
import { isKeyBefore, type Key, type Value } from '../ids.ts';
import { type DraftRecord, type PageDelta, systemDraft } from '../pages/delta.ts';
import { MAX_BRANCH_CHILDREN, MAX_LEAF_ROWS } from '../pages/page.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { BranchPage, LeafPage, TreePath } from '../reads/tree.ts';
import type { Session } from '../session.ts';
import { rememberRow, rowOfKey } from '../statements/stored-types.ts';
import { miniTransactionStep, type StatementStep } from '../transactions/mini-transaction.ts';
import { allocatePages, type PageAllocation } from './page-allocator.ts';

type TreePage = BranchPage | LeafPage;

const isFull = ({ body }: TreePage): boolean =>
  body.kind === 'leaf'
    ? body.rows.length >= MAX_LEAF_ROWS
    : body.children.length >= MAX_BRANCH_CHILDREN;

/**
 * Splits one page on the path to `key`, whose leaf is full: the lowest page whose parent is not
 * full, or else the root. The insert repeats this until the leaf has space.
 *
 * A split is one MTR over several pages, often in several protection groups, and is atomic to
 * readers (SIGMOD'18 §3.3).
 */
export function splitForInsert(
  db: Database,
  session: Session,
  path: TreePath,
  key: Key,
  getPage: GetPage,
): StatementStep {
  const pathPages: readonly TreePage[] = [...path.branches, path.leaf];
  let at = pathPages.length - 1;
  while (at > 0 && isFull(pathPages[at - 1] ?? path.leaf)) at--;
  const page = pathPages[at] ?? path.leaf;
  const parent = pathPages[at - 1];
  const allocation = allocatePages(db, session, getPage, parent === undefined ? 2 : 1);
  if (allocation.kind !== 'allocated') return allocation;

  const halves = splitHalves(page, splitPoint(path, page, key));
  const drafts =
    parent === undefined
      ? splitRoot(page, halves, allocation)
      : splitNonRoot(page, parent, halves, allocation);
  const next = withSession(allocation.db, session);
  return miniTransactionStep(db, next, session, [...allocation.drafts, ...drafts]);
}

/**
 * Returns the index to split at: the middle, or three quarters of the way if the key is appended at
 * the end of the table, so that ascending inserts leave fuller pages.
 */
function splitPoint(path: TreePath, page: TreePage, key: Key): number {
  const size = page.body.kind === 'leaf' ? page.body.rows.length : page.body.children.length;
  const last = path.leaf.body.rows.at(-1);
  const ascends = path.upperBound === null && last !== undefined && isKeyBefore(last.key, key);
  return ascends ? Math.floor((size * 3) / 4) : Math.floor(size / 2);
}

interface SplitHalves {
  readonly lower: PageDelta;
  readonly upper: PageDelta;
  /** The lowest key of the upper half. */
  readonly separator: Key;
  /** The values of the row that has that key. */
  readonly row: readonly Value[] | undefined;
  readonly level: number;
}

function splitHalves({ body }: TreePage, at: number): SplitHalves {
  if (body.kind === 'leaf') {
    // Rows are moved unchanged, so both halves keep the leaf's schema version.
    return {
      lower: { ...body, kind: 'format-leaf', rows: body.rows.slice(0, at) },
      upper: { ...body, kind: 'format-leaf', rows: body.rows.slice(at) },
      separator: body.rows[at]?.key ?? 0,
      row: body.rows[at]?.values,
      level: 0,
    };
  }
  const { level, children } = body;
  return {
    lower: { kind: 'format-branch', level, children: children.slice(0, at) },
    upper: { kind: 'format-branch', level, children: children.slice(at) },
    separator: children[at]?.from ?? 0,
    row: rowOfKey(children[at]),
    level,
  };
}

function splitNonRoot(
  page: TreePage,
  parent: TreePage,
  halves: SplitHalves,
  { pages }: PageAllocation,
): readonly DraftRecord[] {
  const [sibling = page.no] = pages;
  return [
    systemDraft(sibling, halves.upper),
    systemDraft(page.no, rememberRow({ kind: 'cut-from', key: halves.separator }, halves.row)),
    systemDraft(parent.no, {
      kind: 'add-child',
      child: rememberRow({ from: halves.separator, page: sibling }, halves.row),
    }),
  ];
}

/**
 * Splits the root by moving its contents to two new pages, so that the root keeps its page number.
 */
function splitRoot(
  root: TreePage,
  halves: SplitHalves,
  { pages }: PageAllocation,
): readonly DraftRecord[] {
  const [lower = root.no, upper = root.no] = pages;
  const children = [
    { from: null, page: lower },
    rememberRow({ from: halves.separator, page: upper }, halves.row),
  ];
  return [
    systemDraft(lower, halves.lower),
    systemDraft(upper, halves.upper),
    systemDraft(root.no, { kind: 'format-branch', level: halves.level + 1, children }),
  ];
}
