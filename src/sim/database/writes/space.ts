import { formatCount } from '../../../text/format.ts';
import { type Database, databaseWith } from '../database.ts';
import { type PageNo, SYSTEM_TXN } from '../ids.ts';
import type { Draft } from '../pages/delta.ts';
import {
  CATALOG_PAGE,
  freeIn,
  groupOf,
  initiallyUsed,
  type Layout,
  lowestFree,
  spaceMapOf,
} from '../pages/layout.ts';
import type { Page } from '../pages/page.ts';
import { type GetPage, type Miss, miss } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import { type Step, sleeps } from '../transactions/mini-transaction.ts';
import { failed } from '../transactions/outcome.ts';
import { withFreePage } from './more-room.ts';

/** After a restart, stop reading space maps once this many are known and one is half free. */
const ENOUGH_GROUPS = 16;
const UNKNOWN = -1;

/** Data pages taken, the records that take them, and what is then known of free space. */
export interface Taken {
  readonly kind: 'taken';
  readonly pages: readonly PageNo[];
  readonly drafts: readonly Draft[];
  readonly free: readonly number[];
}

/** What the allocator learns from a space map it has just read. */
export interface Learned {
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
export function outOfPages(db: Database, session: Session): Step {
  const { layout, maxGroups } = db;
  if (layout.groups < maxGroups)
    return sleeps(db, session.id, { reason: 'volume-growth', groups: layout.groups });
  const problem = `The volume is full: it has reached its limit of ${formatCount(maxGroups, 'protection group')} and has no free pages. Start a run with a higher limit.`;
  return failed(db, session, problem);
}

/** Pages of a group are free again, as its space map says now. */
export function regained(db: Database, { no, body }: Page): Database {
  const group = groupOf(db.layout, no);
  const known = db.free[group] ?? UNKNOWN;
  if (known === UNKNOWN || body.kind !== 'space') return withFreePage(db);
  return withFreePage(
    databaseWith(db, { free: db.free.with(group, freeIn(db.layout, body.used)) }),
  );
}

/** The record that gives pages of one group back. */
export const givingBack = (layout: Layout, pages: readonly PageNo[]): Draft => ({
  page: spaceMapOf(layout, groupOf(layout, pages[0] ?? 0)),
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
export function takePages(
  db: Database,
  getPage: GetPage,
  count: number,
): Taken | Learned | Miss | VolumeFull {
  const { layout } = db;
  const catalog = getPage(CATALOG_PAGE);
  if (catalog === undefined) return miss(CATALOG_PAGE);
  let open = catalog.body.kind === 'catalogue' ? catalog.body.openGroups : 0;
  const unknown = nextUnknown(db, open);
  if (unknown !== null) return learn(db, getPage, unknown);

  const free = db.free.slice();
  const pages: PageNo[] = [];
  const drafts: Draft[] = [];
  const used = new Map<number, number>();
  while (pages.length < count) {
    const group = emptiest(layout, free, open);
    if (group === null) return { kind: 'full' };
    const bits = used.get(group) ?? bitsOf(getPage, layout, group, open);
    if (typeof bits !== 'number') return bits;
    const index = lowestFree(layout, bits);
    drafts.push(...taking(layout, group, index, bits, group >= open));
    used.set(group, bits | (1 << index));
    note(free, group, freeIn(layout, bits) - 1);
    open = Math.max(open, group + 1);
    pages.push(group * layout.pagesPerGroup + index);
  }
  const unread = pages.find((no) => mayHaveLog(db, catalog, no) && getPage(no) === undefined);
  return unread === undefined ? { kind: 'taken', pages, drafts, free } : miss(unread);
}

/** A space map does not say which of its free pages were a table's once: any may be, after the first DROP or TRUNCATE. */
const mayHaveLog = (db: Database, { body }: Page, no: PageNo): boolean =>
  db.readsFreePages &&
  body.kind === 'catalogue' &&
  body.dropped !== undefined &&
  groupOf(db.layout, no) < body.openGroups;

/** An open group whose space map has not been read since the start, while it is worth reading. */
function nextUnknown({ layout, free }: Database, open: number): number | null {
  if (open < layout.groups) return null;
  const known = free.filter((count) => count !== UNKNOWN);
  if (known.length >= ENOUGH_GROUPS && Math.max(...known) * 2 >= layout.pagesPerGroup) return null;
  const unknown = free.indexOf(UNKNOWN);
  if (unknown >= 0) return unknown;
  return free.length < open ? free.length : null;
}

function learn(db: Database, getPage: GetPage, group: number): Learned | Miss {
  const no = spaceMapOf(db.layout, group);
  const page = getPage(no);
  if (page === undefined) return miss(no);
  const used = page.body.kind === 'space' ? page.body.used : initiallyUsed(group);
  const free = db.free.slice();
  free[group] = freeIn(db.layout, used);
  return { kind: 'learned', free };
}

/** Notes a group's free pages, those between it and the last noted being unknown. */
function note(free: number[], group: number, count: number): void {
  while (free.length < group) free.push(UNKNOWN);
  free[group] = count;
}

function emptiest(layout: Layout, free: readonly number[], open: number): number | null {
  let best: number | null = null;
  let maxFree = 0;
  for (const [group, count] of free.entries()) {
    if (count > maxFree) [best, maxFree] = [group, count];
  }
  if (open < layout.groups) {
    const fresh = freeIn(layout, initiallyUsed(open));
    if (fresh > maxFree) return open;
  }
  return best;
}

function bitsOf(getPage: GetPage, layout: Layout, group: number, open: number): number | Miss {
  if (group >= open) return initiallyUsed(group);
  const page = getPage(spaceMapOf(layout, group));
  if (page === undefined) return miss(spaceMapOf(layout, group));
  return page.body.kind === 'space' ? page.body.used : initiallyUsed(group);
}

function taking(
  layout: Layout,
  group: number,
  index: number,
  bits: number,
  opens: boolean,
): readonly Draft[] {
  const map = { page: spaceMapOf(layout, group), kind: 'data', txn: SYSTEM_TXN } as const;
  if (!opens) return [{ ...map, delta: { kind: 'use-page', index } }];
  return [
    { ...map, page: CATALOG_PAGE, delta: { kind: 'open-group', group } },
    { ...map, delta: { kind: 'format-space', used: bits | (1 << index) } },
  ];
}
