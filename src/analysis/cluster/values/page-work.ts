/** A storage node's work on the followed row's page, with the times that its own timers give. */

import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { pageRecordsBetween, pageVersionAt } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { PageRebuild, Segment } from '../../../sim/aurora/storage/segment.ts';
import { coalesceNextPage, collectGarbage } from '../../../sim/aurora/storage/segment-collect.ts';
import type { PageRebuildView } from '../../../sim/aurora/view/flight-view.ts';
import type { HostView } from '../../../sim/aurora/view/view.ts';
import { getSegment, getStorageNode, type World } from '../../../sim/aurora/view/view-actors.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { TimeRange } from '../../events/period.ts';
import { type RowAddress, valueInPage, valueInRecord } from '../../requests/row/row-value.ts';
import type { Context } from '../context.ts';
import type { CarriedRecord, PageCopy, PageMerge } from '../value-model.ts';

/** The six nodes merge the same records within this time of each other. */
export const MERGE_SPREAD_US = 5_000;
const MAX_MERGE_EVENTS = 100;

const spanOf = ({ sentUs, atUs }: World['pending'][number]): TimeRange => ({
  fromUs: sentUs,
  toUs: atUs,
});

const carried = (record: LogRecord, row: RowAddress): CarriedRecord => ({
  lsn: record.lsn,
  value: valueInRecord(record, row),
});

/** Returns when a read loads its base page or applies its next record, or null while it is queued. */
export function readSpan(world: World, { id, host }: Segment, read: PageRebuild): TimeRange | null {
  const head = getStorageNode(world, host).context.queue[0]?.request;
  const isOnDisk = head?.segment === id && head.job.kind === 'read' && head.job.read === read.id;
  const timer = world.pending.find(({ to, message }) =>
    isOnDisk
      ? to === host && message.type === 'DISK_READY'
      : to === id && message.type === 'APPLY_NEXT' && message.read === read.id,
  );
  return timer ? spanOf(timer) : null;
}

export const deriveLogWrite = ({ inspect }: Context, { id }: HostView): TimeRange | null =>
  inspect((world) => {
    const timer = world.pending.find(
      ({ to, message }) => to === id && message.type === 'DISK_READY',
    );
    const isWriting = getStorageNode(world, id).context.queue[0]?.request.job.kind !== 'read';
    return timer && isWriting ? spanOf(timer) : null;
  });

export function derivePageCopy(
  { request: { row }, inspect }: Context,
  rebuild: PageRebuildView,
): PageCopy | undefined {
  const segment = inspect((world) => getSegment(world, rebuild.segment).context);
  const read = segment.reads.findLast(({ base }) => base.no === rebuild.page);
  if (!row || !read) return undefined;
  const [next] = read.remaining;
  return {
    value: valueInPage(read.image, row),
    next: next && read.phase === 'applying' ? carried(next, row) : null,
    span: inspect((world) => readSpan(world, segment, read)),
  };
}

function findMerge(world: World, host: string, row: RowAddress): PageMerge | undefined {
  const { background, deferring } = getStorageNode(world, host).context;
  const request = background[0]?.request;
  if (request?.job.kind !== 'background' || deferring) return undefined;
  const { job } = request;
  if (job.step !== 'coalesce' && job.step !== 'collect') return undefined;
  const timer = world.pending.find(
    ({ to, message }) => to === host && message.type === 'BACKGROUND_READY',
  );
  const segment = getSegment(world, request.segment).context;
  const index = row.page - segment.firstPage;
  if (!timer || segment.kind === 'tail' || !segment.pages[index]) return undefined;
  // Rules are pure, so running the job's rule early shows what the disk is writing.
  const rule = job.step === 'coalesce' ? coalesceNextPage : collectGarbage;
  const message = { type: 'DISK_DONE', job, tookUs: 0 } as const;
  const [after] = rule(segment, { ...timer, type: message.type, message });
  const storedLsn = (state: Segment) => pageVersionAt(state, index, state.scl).lsn;
  const records = pageRecordsBetween(segment, index, storedLsn(segment), storedLsn(after));
  if (records.length === 0) return undefined;
  return { records: records.map((record) => carried(record, row)), span: spanOf(timer) };
}

/** Both coalescing and garbage collection write a page's records into it (SIGMOD'17 §3.3). */
export function deriveMerge(context: Context, { id }: HostView): PageMerge | undefined {
  const { request, inspect, lsnsPerColumn } = context;
  const { row } = request;
  return row && lsnsPerColumn === 1 ? inspect((world) => findMerge(world, id, row)) : undefined;
}

/** True from a node's merge until its peers have had time for theirs, or a write starts. */
export function hasJustMerged(context: Context, { id }: HostView): boolean {
  const { view, request, options, hasManyRows, lsnsPerColumn } = context;
  const { row } = request;
  if (!row || options.follows || hasManyRows || lsnsPerColumn > 1) return false;
  const own = context.group.segments.find(({ host, kind }) => host === id && kind === 'full');
  if (!own) return false;
  const storedLsn = () =>
    context.inspect((world) => segmentPageView(world, own.id, row.page)).stored.lsn;
  // Garbage collection leaves a page alone that was coalesced beyond its floor.
  const isMerge = (note: AuroraNote): boolean =>
    note.type === 'collected'
      ? storedLsn() <= note.floor
      : note.type === 'coalesced' && note.page === row.page;
  let age = 0;
  for (const { notes, timeUs, envelope } of context.eventsNewestFirst()) {
    const isOld = view.timeUs - timeUs > MERGE_SPREAD_US || ++age > MAX_MERGE_EVENTS;
    if (isOld || envelope.type === 'QUERY') break;
    if (envelope.to === own.id && notes.some(isMerge)) return true;
  }
  return false;
}
