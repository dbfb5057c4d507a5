import type { PageNo } from '../ids.ts';

/**
 * The shape of a volume: the number of protection groups, and the number of simulated pages that
 * represent each group's 10 GB.
 */
export interface VolumeLayout {
  readonly groups: number;
  readonly pagesPerGroup: number;
}

export const UNDO_PAGES_PER_GROUP = 3;
const FIRST_DATA_PAGE = 1 + UNDO_PAGES_PER_GROUP;

/**
 * The first data page of the volume. It lists the databases and tables, with their columns and root
 * pages.
 */
export const CATALOG_PAGE: PageNo = FIRST_DATA_PAGE;

/** Returns the protection group of a page. Groups are contiguous page ranges of equal size. */
export const groupOf = (
  { pagesPerGroup }: Pick<VolumeLayout, 'pagesPerGroup'>,
  page: PageNo,
): number => Math.floor(page / pagesPerGroup);

/**
 * Returns the group's first page, whose bitmap records which of the group's pages are allocated.
 */
export const spaceMapPageOf = (layout: VolumeLayout, group: number): PageNo =>
  group * layout.pagesPerGroup;

/** Returns the group's `i`-th undo page, for `i` from 0 to 2. */
export const undoPageOf = (layout: VolumeLayout, group: number, i: number): PageNo =>
  group * layout.pagesPerGroup + 1 + i;

/**
 * Returns the space map of a new group. Only the space map page, the undo pages and (in group 0)
 * the catalog page are allocated.
 */
export const initialSpaceBitmap = (group: number): number =>
  (1 << FIRST_DATA_PAGE) - 1 + (group === 0 ? 1 << FIRST_DATA_PAGE : 0);

/** Counts the free pages of a group, given its allocation bitmap `used`. */
export function countFreePages(layout: VolumeLayout, used: number): number {
  let free = 0;
  for (let i = 0; i < layout.pagesPerGroup; i++) free += (used >> i) & 1 ? 0 : 1;
  return free;
}

/** Returns the index within the group of its lowest free page, or -1 if the group is full. */
export function firstFreePageIndex(layout: VolumeLayout, used: number): number {
  for (let i = 0; i < layout.pagesPerGroup; i++) if (!((used >> i) & 1)) return i;
  return -1;
}

/** Returns the positions of the set bits, which are page indexes within a protection group. */
export const pageIndexesInBitmap = (bits: number): readonly number[] =>
  Array.from({ length: 32 }, (_, i) => i).filter((i) => (bits >> i) & 1);
