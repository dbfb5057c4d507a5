/** The inside of a storage node: its memory, and one of the segments on its disk. */

import { sum } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { pageRecordsBetween } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { Segment } from '../../../sim/aurora/storage/segment.ts';
import type { GroupView, HostView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { getSegment, getStorageNode, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../../sim/database/ids.ts';
import { holdsPage } from '../../requests/row/group-rows.ts';
import type { NodeInterior, PageLane, StepRun } from '../interior-model.ts';
import type { LogModel } from '../model.ts';
import type { ClusterSource, Opened } from '../options.ts';
import { deriveOpenedPage } from './opened-page.ts';
import { pageKind } from './page-image.ts';
import { deriveRowInNode, type Followed } from './row-in-node.ts';
import { recentSteps } from './steps.ts';

type Columns = Pick<LogModel, 'columns' | 'lsnsPerColumn'>;

const STATES = { up: 'running', down: 'down', restarting: 'down', lost: 'destroyed' } as const;
const MAX_LANES = 4;
/** The pages of this many of the newest records compete for a lane. */
const RECENT_RECORDS = 24;

function chooseLanePages(segment: Segment, urgent: readonly PageNo[], isBusy: boolean) {
  const { log, pages, firstPage } = segment;
  const hasRows = (no: PageNo) => pages[no - firstPage]?.versions.at(-1)?.body.kind === 'leaf';
  // Under load, the pages of the newest records would change in every frame.
  const newest = isBusy ? [] : log.slice(Math.max(0, log.length - RECENT_RECORDS), log.length);
  const recent = newest.map(({ page }) => page).reverse();
  const ranked = [
    ...urgent,
    ...recent.filter(hasRows).slice(0, 1),
    ...recent.slice(0, 3),
    ...recent.filter(hasRows),
    ...recent,
    ...pages.map((_, k) => firstPage + k).filter(hasRows),
  ];
  return [...new Set(ranked)].slice(0, MAX_LANES);
}

function deriveLane(segment: Segment, view: SegmentView, page: PageNo, log: Columns): PageLane[] {
  const { columns, lsnsPerColumn } = log;
  const index = page - segment.firstPage;
  const stored = segment.pages[index];
  const newest = stored?.versions.at(-1);
  if (!stored || !newest) return [];
  const above = (columns[0]?.lsn ?? Infinity) - lsnsPerColumn;
  const inView = pageRecordsBetween(segment, index, above, segment.scl);
  const records = columns.flatMap(({ lsn: last }, column) => {
    const record = inView.findLast(({ lsn }) => lsn <= last && lsn > last - lsnsPerColumn);
    return record ? { column, isMerged: record.lsn <= newest.lsn } : [];
  });
  const versions = stored.versions.map(({ lsn }) => lsn);
  const isCorrupt = view.damage.some((each) => each.page === page);
  const waitingCount = stored.chainLength;
  // A new page is still stored as an unused one, and has its contents only in the log.
  const kind = newest.body.kind === 'free' && waitingCount > 0 ? '' : pageKind(newest);
  return [{ page, kind, records, versions, waitingCount, isCorrupt }];
}

/** Returns the records that a node has received and not yet written. */
function queuedRecords(world: World, { id, segments, state }: HostView): readonly LogRecord[] {
  if (state !== 'up') return [];
  // A job passes between a segment and its node's disk as a message, which takes no time.
  const passing = world.pending.flatMap(({ message, to }) =>
    (message.type === 'DISK' && to === id) ||
    (message.type === 'DISK_DONE' && segments.some((segment) => segment === to))
      ? message
      : [],
  );
  const waiting = getStorageNode(world, id).context.queue.map(({ request }) => request);
  return [...passing, ...waiting].flatMap(({ job }) =>
    job.kind === 'write' ? job.write.records : [],
  );
}

function countRecords(world: World, host: HostView, { columns, lsnsPerColumn }: Columns) {
  const segments = host.segments.map((id) => getSegment(world, id).context);
  const countUpTo = (last: Lsn): number =>
    sum(
      segments,
      ({ log, aboveGap }) =>
        log.firstIndex(({ lsn }) => lsn > last) + aboveGap.filter(({ lsn }) => lsn <= last).length,
    );
  return {
    recordCount: countUpTo(Infinity),
    earlierCounts: columns.map(({ lsn }) => countUpTo(lsn - lsnsPerColumn)),
  };
}

/** True if the writer has issued a record for the segment that is newer than any it has received. */
function awaitsWrite(
  { view }: ClusterSource,
  { tail }: GroupView,
  { id, highest }: SegmentView,
  queued: readonly Lsn[],
): boolean {
  // The records of a writer that has crashed may still be in flight.
  const sent = view.flights.flatMap(({ kind, to, last }) =>
    kind === 'redo' && to === id ? (last ?? []) : [],
  );
  const newest = Math.max(tail, ...sent);
  return newest > highest && !queued.includes(newest);
}

/** Returns the node's segment that has the page, belongs to the followed group, or was written last. */
function chooseSegment(
  { view, group }: ClusterSource,
  host: HostView,
  page: PageNo | undefined,
  isBusy: boolean,
) {
  const owner = view.groups.filter((each) => holdsPage(each, page));
  // Under load, the segment that was written last would change in every frame.
  const highest = ({ segments }: GroupView): Lsn =>
    segments.find((segment) => segment.host === host.id)?.highest ?? 0;
  const others = isBusy ? view.groups : view.groups.toSorted((a, b) => highest(b) - highest(a));
  for (const each of [...owner, group, ...others]) {
    const shown = each.segments.find(({ id }) => host.segments.includes(id));
    if (shown) return { group: each, shown };
  }
  return null;
}

/** Steps 1 to 3 of an earlier write would seem to belong to the one that is on its way. */
function currentRun([latest]: Iterable<StepRun>, isAwaitingWrite: boolean): StepRun | null {
  if (!latest) return null;
  return isAwaitingWrite && latest.steps.some((step) => step <= 3) ? null : latest;
}

const labeledSteps = ({ step, lastStep }: Opened): NodeInterior['labeledSteps'] =>
  step === undefined ? null : [step, lastStep ?? step];

const ifOnPage = <T extends { readonly page: PageNo }>(item: T | null, page?: PageNo): T | null =>
  item?.page === page ? item : null;

export function deriveNodeInterior(
  source: ClusterSource,
  host: HostView,
  opened: Opened,
  followed: Followed,
  log: Columns,
  events: readonly AuroraEvent[],
): NodeInterior {
  const state = STATES[host.state];
  const served = host.segments.some((id) => id === followed.read?.segment) ? followed.read : null;
  const pageNo = opened.page ?? served?.page;
  const common = {
    kind: 'node',
    state,
    labeledSteps: labeledSteps(opened),
    isPageChosen: opened.page !== undefined,
  } as const;
  const isBusy = log.lsnsPerColumn > 1;
  const chosen = chooseSegment(source, host, pageNo, isBusy);
  if (!chosen) {
    const nothing = {
      segment: null,
      lastRun: null,
      page: null,
      row: null,
      queuedCount: 0,
      recordCount: 0,
      earlierCounts: [],
    };
    return { ...common, ...nothing, queuedColumns: [], cache: [], lanes: [], litSteps: [] };
  }
  const { group, shown } = chosen;
  const segment = source.inspect((world) => getSegment(world, shown.id).context);
  const queue = source.inspect((world) => queuedRecords(world, host));
  const queued = queue.map(({ lsn }) => lsn);
  const address = holdsPage(group, followed.row?.page) ? followed.row : null;
  const row = address && deriveRowInNode(segment, queue, address);
  const runs = recentSteps(state === 'running' ? events : [], group, shown.id);
  const lastRun = isBusy ? null : currentRun(runs, awaitsWrite(source, group, shown, queued));
  const urgent = [
    lastRun?.page ?? [],
    shown.damage.map(({ page }) => page),
    row?.page ?? [],
  ].flat();
  const onPage = { read: ifOnPage(served, pageNo), row: ifOnPage(row, pageNo) };
  return {
    ...common,
    segment: {
      group: group.id,
      isOnlyGroup: source.view.groups.length === 1,
      isTail: shown.kind === 'tail',
      recordCount: segment.log.length + segment.aboveGap.length,
    },
    ...source.inspect((world) => countRecords(world, host, log)),
    queuedCount: queued.length,
    queuedColumns: log.columns.flatMap(({ lsn }, k) => (!isBusy && queued.includes(lsn) ? k : [])),
    cache: segment.pageCache.map(({ no }) => no),
    lanes: chooseLanePages(segment, urgent, isBusy).flatMap((page) =>
      deriveLane(segment, shown, page, log),
    ),
    lastRun,
    row,
    litSteps: isBusy
      ? [...new Set([...runs].flatMap(({ steps }) => steps))]
      : (lastRun?.steps ?? []),
    page:
      pageNo === undefined
        ? null
        : deriveOpenedPage(source, segment, { ...opened, page: pageNo }, onPage, events),
  };
}
