import type { PageNo } from '../ids.ts';
import { type DraftRecord, systemDraft } from '../pages/delta.ts';
import { CATALOG_PAGE, groupOf, spaceMapPageOf, type VolumeLayout } from '../pages/layout.ts';
import type { Page } from '../pages/page.ts';
import { type GetPage, type PageMiss, pageMiss } from '../reads/read-view.ts';
import { draftFreePages } from './page-allocator.ts';

interface ReclaimStep {
  readonly kind: 'drafts';
  readonly drafts: readonly DraftRecord[];
}

/**
 * Plans the next MTR that frees part of a dropped B+tree. It frees the leaves under one branch and
 * turns that branch into an empty leaf; the root is freed last. The pages form a valid tree after
 * every MTR, so no page is freed twice after a crash.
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
  const last =
    branch === null
      ? systemDraft(CATALOG_PAGE, { kind: 'forget-tree', root })
      : systemDraft(branch.page.no, { kind: 'format-leaf', rows: [] });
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

/**
 * Finds a branch at or below page `no` whose children are all leaves. Returns null if `no` is not a
 * branch page.
 */
function lowestBranch(
  getPage: GetPage,
  no: PageNo,
): { readonly kind: 'branch'; readonly page: Page } | PageMiss | null {
  const page = getPage(no);
  if (page === undefined) return pageMiss(no);
  if (page.body.kind !== 'branch') return null;
  // The children of a level-1 branch are all leaves, so they need not be read.
  for (const child of page.body.level > 1 ? childrenOf(page) : []) {
    const below = lowestBranch(getPage, child);
    if (below !== null) return below;
  }
  return { kind: 'branch', page };
}
