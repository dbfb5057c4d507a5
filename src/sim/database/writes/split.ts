import { type Database, databaseWith, withSession } from '../database.ts';
import { isBefore, type Key, type PageNo, SYSTEM_TXN } from '../ids.ts';
import type { Delta, Draft } from '../pages/delta.ts';
import { BRANCH_CHILDREN, LEAF_ROWS } from '../pages/page.ts';
import type { GetPage, Miss } from '../reads/read-view.ts';
import type { BranchPage, LeafPage, Path } from '../reads/tree.ts';
import type { Session } from '../session.ts';
import { miniTransaction, missed, on, type Step } from '../transactions/mini-transaction.ts';
import { type Learned, outOfPages, type Taken, takePages, type VolumeFull } from './space.ts';

type TreePage = BranchPage | LeafPage;

/** Records of one split, and what is then known of free space. */
interface Split {
  readonly kind: 'split';
  readonly drafts: readonly Draft[];
  readonly free: readonly number[];
}

const isFull = ({ body }: TreePage): boolean =>
  body.kind === 'leaf' ? body.rows.length >= LEAF_ROWS : body.children.length >= BRANCH_CHILDREN;

/** A row more does not fit into its leaf: one step towards room for it. */
export function splitForInsert(
  db: Database,
  session: Session,
  path: Path,
  key: Key,
  getPage: GetPage,
): Step {
  const plan = split(db, getPage, path, key);
  switch (plan.kind) {
    case 'miss':
      return missed(db, plan);
    case 'full':
      return outOfPages(db, session);
    case 'learned':
      return on(databaseWith(db, { free: plan.free }));
    case 'split':
      return miniTransaction(
        db,
        withSession(databaseWith(db, { free: plan.free }), session),
        session,
        plan.drafts,
      );
  }
}

/**
 * Splits one page so that there is room nearer to the leaf for `key`: the highest page whose parent has
 * room, or the root. Called again until the leaf itself has room. One mini-transaction over several
 * pages, often in several protection groups, that readers see whole or not at all (SIGMOD'18 §3.3).
 */
function split(
  db: Database,
  getPage: GetPage,
  path: Path,
  key: Key,
): Split | Learned | Miss | VolumeFull {
  const pathPages: readonly TreePage[] = [...path.branches, path.leaf];
  let at = pathPages.length - 1;
  while (at > 0 && isFull(pathPages[at - 1] ?? path.leaf)) at--;
  const page = pathPages[at] ?? path.leaf;
  const parent = pathPages[at - 1];
  const taken = takePages(db, getPage, parent === undefined ? 2 : 1);
  if (taken.kind !== 'taken') return taken;
  const half = halves(page, splitPoint(path, page, key));
  const drafts =
    parent === undefined ? splitRoot(page, half, taken) : splitOff(page, parent, half, taken);
  return { kind: 'split', drafts: [...taken.drafts, ...drafts], free: taken.free };
}

/** In the middle; three quarters along when keys come in ascending order, so that pages end fuller. */
function splitPoint(path: Path, page: TreePage, key: Key): number {
  const size = page.body.kind === 'leaf' ? page.body.rows.length : page.body.children.length;
  const last = path.leaf.body.rows.at(-1);
  const ascends = path.upper === null && last !== undefined && isBefore(last.key, key);
  return ascends ? Math.floor((size * 3) / 4) : Math.floor(size / 2);
}

interface Halves {
  readonly lower: Delta;
  readonly upper: Delta;
  /** The lowest key of the upper half. */
  readonly from: Key;
  readonly level: number;
}

function halves({ body }: TreePage, at: number): Halves {
  if (body.kind === 'leaf') {
    // Rows move as they are, so both halves are of the leaf's schema version.
    return {
      lower: { ...body, kind: 'format-leaf', rows: body.rows.slice(0, at) },
      upper: { ...body, kind: 'format-leaf', rows: body.rows.slice(at) },
      from: body.rows[at]?.key ?? 0,
      level: 0,
    };
  }
  const { level, children } = body;
  return {
    lower: { kind: 'format-branch', level, children: children.slice(0, at) },
    upper: { kind: 'format-branch', level, children: children.slice(at) },
    from: children[at]?.from ?? 0,
    level,
  };
}

const draft = (page: PageNo, delta: Delta): Draft => ({
  page,
  kind: 'data',
  txn: SYSTEM_TXN,
  delta,
});

function splitOff(
  page: TreePage,
  parent: TreePage,
  half: Halves,
  { pages }: Taken,
): readonly Draft[] {
  const [fresh = page.no] = pages;
  return [
    draft(fresh, half.upper),
    draft(page.no, { kind: 'cut-from', key: half.from }),
    draft(parent.no, { kind: 'add-child', child: { from: half.from, page: fresh } }),
  ];
}

/** The root keeps its page number: what it held moves to two new pages. */
function splitRoot(root: TreePage, half: Halves, { pages }: Taken): readonly Draft[] {
  const [lower = root.no, upper = root.no] = pages;
  const children = [
    { from: null, page: lower },
    { from: half.from, page: upper },
  ];
  return [
    draft(lower, half.lower),
    draft(upper, half.upper),
    draft(root.no, { kind: 'format-branch', level: half.level + 1, children }),
  ];
}
