import { formatCount } from '../../../text/format.ts';
import { type Database, databaseWith } from '../database.ts';
import type { PageNo } from '../ids.ts';
import { type DraftRecord, systemDraft } from '../pages/delta.ts';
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
import { endWaits } from '../transactions/locks.ts';
import {
  continueStep,
  pageMissStep,
  type StatementStep,
  waitStep,
} from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';

/**
 * The minimum number of space maps that the allocator reads after a restart. Beyond this number, it
 * stops reading as soon as it has found a group that is at least half free.
 */
const MIN_SPACE_MAPS_TO_READ = 16;
const UNKNOWN = -1;

/** A successful allocation: the pages, and the records that mark them as used. */
export interface PageAllocation {
  readonly kind: 'allocated';
  /** The state with each group's updated free page count. */
  readonly db: Database;
  readonly pages: readonly PageNo[];
  readonly drafts: readonly DraftRecord[];
}

/**
 * Handles a volume with no free pages. The session waits for the volume to grow (SIGMOD'17 §2.2),
 * or its statement fails if the volume is at its maximum size.
 */
function onVolumeFull(db: Database, session: Session): StatementStep {
  const { layout, maxGroups } = db;
  if (layout.groups < maxGroups)
    return waitStep(db, session.id, { reason: 'volume-growth', groups: layout.groups });
  const problem = `The volume is full: it has reached its limit of ${formatCount(maxGroups, 'protection group')} and has no free pages. Start a run with a higher limit.`;
  return failStatement(db, session, problem, 'volume-full');
}

/**
 * Updates a group's free page count from its new space map, and wakes the sessions that are waiting
 * for a free page.
 */
export function onPagesFreed(db: Database, { no, body }: Page): Database {
  const group = groupOf(db.layout, no);
  const known = db.free[group] ?? UNKNOWN;
  if (known === UNKNOWN || body.kind !== 'space') return wakeFreePageWaiters(db);
  return wakeFreePageWaiters(
    databaseWith(db, { free: db.free.with(group, countFreePages(db.layout, body.used)) }),
  );
}

/**
 * Records that the volume has grown to `groups` protection groups, and wakes the sessions that are
 * waiting for a free page. Groups are only appended, so existing pages do not move.
 */
export function onVolumeGrown(db: Database, groups: number): Database {
  if (groups <= db.layout.groups) return db;
  const layout = { groups, pagesPerGroup: db.layout.pagesPerGroup };
  return wakeFreePageWaiters(databaseWith(db, { layout }));
}

const wakeFreePageWaiters = (db: Database): Database =>
  endWaits(db, (wait) => wait?.reason === 'volume-growth');

/** Returns the record that frees `pages`, which must all belong to one protection group. */
export const draftFreePages = (layout: VolumeLayout, pages: readonly PageNo[]): DraftRecord =>
  systemDraft(spaceMapPageOf(layout, groupOf(layout, pages[0] ?? 0)), {
    kind: 'free-pages',
    freed: pages.reduce((bits, page) => bits | (1 << (page % layout.pagesPerGroup)), 0),
  });

/**
 * Allocates `count` data pages. Each is the lowest free page of the group with the most free pages,
 * so a table's leaves spread across the groups. An unused group is opened if it has more free pages
 * than every open group. If the allocation cannot finish yet, returns the step that must come first.
 */
export function allocatePages(
  db: Database,
  session: Session,
  getPage: GetPage,
  count: number,
): PageAllocation | StatementStep {
  const { layout } = db;
  const catalog = getPage(CATALOG_PAGE);
  if (catalog === undefined) return pageMissStep(db, CATALOG_PAGE);
  let openGroups = catalog.body.kind === 'catalogue' ? catalog.body.openGroups : 0;
  const unknown = nextUnreadSpaceMap(db, openGroups);
  if (unknown !== null) return readSpaceMap(db, getPage, unknown);

  const free = db.free.slice();
  const pages: PageNo[] = [];
  const drafts: DraftRecord[] = [];
  const used = new Map<number, number>();
  while (pages.length < count) {
    const group = emptiestGroup(layout, free, openGroups);
    if (group === null) return onVolumeFull(db, session);
    const bits =
      used.get(group) ??
      (group < openGroups ? usedPageBitmap(getPage, layout, group) : initialSpaceBitmap(group));
    if (typeof bits !== 'number') return pageMissStep(db, bits.page);
    const index = firstFreePageIndex(layout, bits);
    drafts.push(...draftAllocation(layout, group, index, bits, group >= openGroups));
    used.set(group, bits | (1 << index));
    setFreeCount(free, group, countFreePages(layout, bits) - 1);
    openGroups = Math.max(openGroups, group + 1);
    pages.push(group * layout.pagesPerGroup + index);
  }
  const unread = pages.find((no) => mayBeReusedPage(db, catalog, no) && getPage(no) === undefined);
  if (unread !== undefined) return pageMissStep(db, unread);
  return { kind: 'allocated', db: databaseWith(db, { free }), pages, drafts };
}

/**
 * True if a free page may have been used before. Such a page must be read before reuse, so that its
 * redo continues from its last LSN. The space map does not record past use, so after the first DROP
 * or TRUNCATE this returns true for every page of an open group.
 */
const mayBeReusedPage = (db: Database, { body }: Page, no: PageNo): boolean =>
  db.readsFreePages &&
  body.kind === 'catalogue' &&
  body.dropped !== undefined &&
  groupOf(db.layout, no) < body.openGroups;

/**
 * Returns the next open group whose space map has not been read since startup, or null if the
 * allocator does not need to read more.
 */
function nextUnreadSpaceMap({ layout, free }: Database, openGroups: number): number | null {
  if (openGroups < layout.groups) return null;
  const known = free.filter((count) => count !== UNKNOWN);
  if (known.length >= MIN_SPACE_MAPS_TO_READ && Math.max(...known) * 2 >= layout.pagesPerGroup)
    return null;
  const unknown = free.indexOf(UNKNOWN);
  if (unknown >= 0) return unknown;
  return free.length < openGroups ? free.length : null;
}

/** Records a group's free page count. The statement then repeats its step. */
function readSpaceMap(db: Database, getPage: GetPage, group: number): StatementStep {
  const used = usedPageBitmap(getPage, db.layout, group);
  if (typeof used !== 'number') return pageMissStep(db, used.page);

  const free = db.free.slice();
  free[group] = countFreePages(db.layout, used);
  return continueStep(databaseWith(db, { free }));
}

/** Sets a group's free page count, padding the array with `UNKNOWN` as needed. */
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

function usedPageBitmap(getPage: GetPage, layout: VolumeLayout, group: number): number | PageMiss {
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
  const map = spaceMapPageOf(layout, group);
  if (!opensGroup) return [systemDraft(map, { kind: 'use-page', index })];
  return [
    systemDraft(CATALOG_PAGE, { kind: 'open-group', group }),
    systemDraft(map, { kind: 'format-space', used: bits | (1 << index) }),
  ];
}
