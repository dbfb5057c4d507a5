import { type PageNo, SYSTEM_TXN } from '../ids.ts';
import type { DraftRecord } from '../pages/delta.ts';
import { CATALOG_PAGE, groupOf, spaceMapPageOf, type VolumeLayout } from '../pages/layout.ts';
import type { Page } from '../pages/page.ts';
import { type GetPage, type PageMiss, pageMiss } from '../reads/read-view.ts';
import { draftFreePages } from './page-allocator.ts';

interface ReclaimStep {
  readonly kind: 'drafts';
  readonly drafts: readonly DraftRecord[];
}

/**
 * One mini-transaction more of giving back a tree that nobody reads: a branch above leaves gives these back
 * and is itself an empty leaf from then on, until the root is the last page. So a crash leaves a tree again,
 * and nothing is given back twice.
 */
export function reclaimDroppedTree(
  layout: VolumeLayout,
  getPage: GetPage,
  root: PageNo,
): ReclaimStep | PageMiss {
  const branch = lowestBranch(getPage, root);
  if (branch?.kind === 'miss') return branch;
  const pages = branch === null ? [root] : childrenOf(branch.page);
  const groups = [...new Set(pages.map((page) => groupOf(layout, page)))];
  const missing = groups.map((group) => spaceMapPageOf(layout, group)).find((map) => !getPage(map));
  if (missing !== undefined) return pageMiss(missing);
  if (branch === null && getPage(CATALOG_PAGE) === undefined) return pageMiss(CATALOG_PAGE);
  const record = { kind: 'data', txn: SYSTEM_TXN } as const;
  const last: DraftRecord =
    branch === null
      ? { ...record, page: CATALOG_PAGE, delta: { kind: 'forget-tree', root } }
      : { ...record, page: branch.page.no, delta: { kind: 'format-leaf', rows: [] } };
  const freeing = groups.map((group) =>
    draftFreePages(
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
): { readonly kind: 'branch'; readonly page: Page } | PageMiss | null {
  const page = getPage(no);
  if (page === undefined) return pageMiss(no);
  if (page.body.kind !== 'branch') return null;
  // Leaves themselves need not be read.
  for (const child of page.body.level > 1 ? childrenOf(page) : []) {
    const below = lowestBranch(getPage, child);
    if (below !== null) return below;
  }
  return { kind: 'branch', page };
}
