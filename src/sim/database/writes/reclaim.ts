import { type PageNo, SYSTEM_TXN } from '../ids.ts';
import type { Draft } from '../pages/delta.ts';
import { CATALOG_PAGE, groupOf, type Layout, spaceMapOf } from '../pages/layout.ts';
import type { Page } from '../pages/page.ts';
import { type GetPage, type Miss, miss } from '../reads/read-view.ts';
import { givingBack } from './space.ts';

interface Reclaimed {
  readonly kind: 'drafts';
  readonly drafts: readonly Draft[];
}

/**
 * One mini-transaction more of giving back a tree that nobody reads: a branch above leaves gives these back
 * and is itself an empty leaf from then on, until the root is the last page. So a crash leaves a tree again,
 * and nothing is given back twice.
 */
export function reclaim(layout: Layout, getPage: GetPage, root: PageNo): Reclaimed | Miss {
  const branch = lowestBranch(getPage, root);
  if (branch?.kind === 'miss') return branch;
  const pages = branch === null ? [root] : childrenOf(branch.page);
  const groups = [...new Set(pages.map((page) => groupOf(layout, page)))];
  const missing = groups.map((group) => spaceMapOf(layout, group)).find((map) => !getPage(map));
  if (missing !== undefined) return miss(missing);
  if (branch === null && getPage(CATALOG_PAGE) === undefined) return miss(CATALOG_PAGE);
  const record = { kind: 'data', txn: SYSTEM_TXN } as const;
  const last: Draft =
    branch === null
      ? { ...record, page: CATALOG_PAGE, delta: { kind: 'forget-tree', root } }
      : { ...record, page: branch.page.no, delta: { kind: 'format-leaf', rows: [] } };
  const freeing = groups.map((group) =>
    givingBack(
      layout,
      pages.filter((page) => groupOf(layout, page) === group),
    ),
  );
  return { kind: 'drafts', drafts: [...freeing, last] };
}

const childrenOf = ({ body }: Page): readonly PageNo[] =>
  body.kind === 'branch' ? body.children.map(({ page }) => page) : [];

/** A branch whose children are all leaves; null when the page is none, or no page of a tree. */
function lowestBranch(
  getPage: GetPage,
  no: PageNo,
): { readonly kind: 'branch'; readonly page: Page } | Miss | null {
  const page = getPage(no);
  if (page === undefined) return miss(no);
  if (page.body.kind !== 'branch') return null;
  // Leaves themselves need not be read.
  for (const child of page.body.level > 1 ? childrenOf(page) : []) {
    const below = lowestBranch(getPage, child);
    if (below !== null) return below;
  }
  return { kind: 'branch', page };
}
