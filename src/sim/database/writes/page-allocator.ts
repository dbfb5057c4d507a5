import { formatCount } from '../../../text/format.ts';
import { type Database, databaseWith } from '../database.ts';
import { type PageNo, SYSTEM_TXN } from '../ids.ts';
import type { DraftRecord } from '../pages/delta.ts';
import {
  CATALOG_PAGE,
  countFreePages,
  firstFreePageIndex,
  groupOf,
  initialSpaceBitmap,
  spaceMapPageOf,
  type VolumeLayout,
} from '../pages/layout.ts';
import type { Page } from '../pages/page.ts';
import { type GetPage, type PageMiss, pageMiss } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import { type StatementStep, waitStep } from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';
import { wakeFreePageWaiters } from './volume-growth.ts';

/** After a restart, stop reading space maps once this many are known and one is half free. */
const MIN_SPACE_MAPS_TO_READ = 16;
const UNKNOWN = -1;

/** Data pages taken, the records that take them, and what is then known of free space. */
export interface PageAllocation {
  readonly kind: 'taken';
  readonly pages: readonly PageNo[];
  readonly drafts: readonly DraftRecord[];
  readonly free: readonly number[];
}

/** What the allocator learns from a space map it has just read. */
export interface FreeSpaceUpdate {
  readonly kind: 'learned';
  readonly free: readonly number[];
}

export interface VolumeFull {
  readonly kind: 'full';
}

/**
 * No group has a free page left: the session waits until the volume has grown (SIGMOD'17 §2.2), or is
 * refused where it may not grow any further.
 */
export function onVolumeFull(db: Database, session: Session): StatementStep {
  const { layout, maxGroups } = db;
  if (layout.groups < maxGroups)
    return waitStep(db, session.id, { reason: 'volume-growth', groups: layout.groups });
  const problem = `The volume is full: it has reached its limit of ${formatCount(maxGroups, 'protection group')} and has no free pages. Start a run with a higher limit.`;
  return failStatement(db, session, problem);
}

/** Pages of a group are free again, as its space map says now. */
export function onPagesFreed(db: Database, { no, body }: Page): Database {
  const group = groupOf(db.layout, no);
  const known = db.free[group] ?? UNKNOWN;
  if (known === UNKNOWN || body.kind !== 'space') return wakeFreePageWaiters(db);
  return wakeFreePageWaiters(
    databaseWith(db, { free: db.free.with(group, countFreePages(db.layout, body.used)) }),
  );
}

/** The record that gives pages of one group back. */
export const draftFreePages = (layout: VolumeLayout, pages: readonly PageNo[]): DraftRecord => ({
  page: spaceMapPageOf(layout, groupOf(layout, pages[0] ?? 0)),
  kind: 'data',
  txn: SYSTEM_TXN,
  delta: {
    kind: 'free-pages',
    freed: pages.reduce((bits, page) => bits | (1 << (page % layout.pagesPerGroup)), 0),
  },
});

/**
 * Takes data pages one by one from the group with the most free ones, the lowest page first, so that the
 * leaves of a table spread over the groups. A group is opened when no open one is emptier.
 */
export function allocatePages(
  db: Database,
  getPage: GetPage,
  count: number,
): PageAllocation | FreeSpaceUpdate | PageMiss | VolumeFull {
  const { layout } = db;
  const catalog = getPage(CATALOG_PAGE);
  if (catalog === undefined) return pageMiss(CATALOG_PAGE);
  let openGroups = catalog.body.kind === 'catalogue' ? catalog.body.openGroups : 0;
  const unknown = nextUnreadSpaceMap(db, openGroups);
  if (unknown !== null) return readSpaceMap(db, getPage, unknown);

  const free = db.free.slice();
  const pages: PageNo[] = [];
  const drafts: DraftRecord[] = [];
  const used = new Map<number, number>();
  while (pages.length < count) {
    const group = emptiestGroup(layout, free, openGroups);
    if (group === null) return { kind: 'full' };
    const bits = used.get(group) ?? usedPageBitmap(getPage, layout, group, openGroups);
    if (typeof bits !== 'number') return bits;
    const index = firstFreePageIndex(layout, bits);
    drafts.push(...draftAllocation(layout, group, index, bits, group >= openGroups));
    used.set(group, bits | (1 << index));
    setFreeCount(free, group, countFreePages(layout, bits) - 1);
    openGroups = Math.max(openGroups, group + 1);
    pages.push(group * layout.pagesPerGroup + index);
  }
  const unread = pages.find((no) => mayBeReusedPage(db, catalog, no) && getPage(no) === undefined);
  return unread === undefined ? { kind: 'taken', pages, drafts, free } : pageMiss(unread);
}

/** A space map does not say which of its free pages were a table's once: any may be, after the first DROP or TRUNCATE. */
const mayBeReusedPage = (db: Database, { body }: Page, no: PageNo): boolean =>
  db.readsFreePages &&
  body.kind === 'catalogue' &&
  body.dropped !== undefined &&
  groupOf(db.layout, no) < body.openGroups;

/** An open group whose space map has not been read since the start, while it is worth reading. */
function nextUnreadSpaceMap({ layout, free }: Database, openGroups: number): number | null {
  if (openGroups < layout.groups) return null;
  const known = free.filter((count) => count !== UNKNOWN);
  if (known.length >= MIN_SPACE_MAPS_TO_READ && Math.max(...known) * 2 >= layout.pagesPerGroup)
    return null;
  const unknown = free.indexOf(UNKNOWN);
  if (unknown >= 0) return unknown;
  return free.length < openGroups ? free.length : null;
}

function readSpaceMap(db: Database, getPage: GetPage, group: number): FreeSpaceUpdate | PageMiss {
  const no = spaceMapPageOf(db.layout, group);
  const page = getPage(no);
  if (page === undefined) return pageMiss(no);
  const used = page.body.kind === 'space' ? page.body.used : initialSpaceBitmap(group);
  const free = db.free.slice();
  free[group] = countFreePages(db.layout, used);
  return { kind: 'learned', free };
}

/** Notes a group's free pages, those between it and the last noted being unknown. */
function setFreeCount(free: number[], group: number, count: number): void {
  while (free.length < group) free.push(UNKNOWN);
  free[group] = count;
}

function emptiestGroup(
  layout: VolumeLayout,
  free: readonly number[],
  openGroups: number,
): number | null {
  let best: number | null = null;
  let maxFree = 0;
  for (const [group, count] of free.entries()) {
    if (count > maxFree) [best, maxFree] = [group, count];
  }
  if (openGroups < layout.groups) {
    const newGroupFree = countFreePages(layout, initialSpaceBitmap(openGroups));
    if (newGroupFree > maxFree) return openGroups;
  }
  return best;
}

function usedPageBitmap(
  getPage: GetPage,
  layout: VolumeLayout,
  group: number,
  openGroups: number,
): number | PageMiss {
  if (group >= openGroups) return initialSpaceBitmap(group);
  const page = getPage(spaceMapPageOf(layout, group));
  if (page === undefined) return pageMiss(spaceMapPageOf(layout, group));
  return page.body.kind === 'space' ? page.body.used : initialSpaceBitmap(group);
}

function draftAllocation(
  layout: VolumeLayout,
  group: number,
  index: number,
  bits: number,
  opensGroup: boolean,
): readonly DraftRecord[] {
  const map = { page: spaceMapPageOf(layout, group), kind: 'data', txn: SYSTEM_TXN } as const;
  if (!opensGroup) return [{ ...map, delta: { kind: 'use-page', index } }];
  return [
    { ...map, page: CATALOG_PAGE, delta: { kind: 'open-group', group } },
    { ...map, delta: { kind: 'format-space', used: bits | (1 << index) } },
  ];
}
