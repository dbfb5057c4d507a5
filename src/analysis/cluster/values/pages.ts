/** Reads the followed row from each copy of its page, on disk and in memory. */

import { sum } from 'd3-array';
import { bufferCacheOf } from '../../../sim/aurora/instance/surviving-cache.ts';
import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import type { InstanceView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { getInstance, getSegment } from '../../../sim/aurora/view/view-actors.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import { PAGE_BYTES, type Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { type RowAddress, valueInPage, valueInRecord } from '../../requests/row/row-value.ts';
import type { Context } from '../context.ts';
import type {
  BuiltValue,
  MemoryValue,
  PageValue,
  RowActivity,
  StoredValue,
  ValueRecord,
} from '../value-model.ts';
import { hasEvicted, streamActivity } from './replica.ts';
import { rowId } from './request.ts';

function pageValue(page: Page, row: RowAddress, record: ValueRecord | null): PageValue {
  const value = valueInPage(page, row);
  const isChanged = record !== null && page.lsn >= record.lsn && value === record.value;
  return { value, isChanged, isDurable: isChanged && record.isDurable };
}

/** Reads the row from a node's disk and memory, if one of its `segments` stores the row's page. */
export function deriveNodeValues(
  { view, request: { row, change }, inspect, hasManyRows }: Context,
  segments: readonly SegmentView[],
  record: ValueRecord | null,
): { readonly diskValue: StoredValue; readonly builtValue: BuiltValue | null } | null {
  if (!row) return null;
  const owner = view.groups.find(({ lastPage }) => row.page <= lastPage);
  const segment = segments.find(({ group, kind }) => group === owner?.id && kind === 'full');
  if (!segment || segment.percent !== null) return null;
  const { stored, laterRecords } = inspect((world) => segmentPageView(world, segment.id, row.page));
  const { aboveGap, pages, pageCache } = inspect((world) => getSegment(world, segment.id).context);
  // A replacement's pages arrive just after its timed copy has ended.
  if (pages.length === 0) return null;
  const page = pageValue(stored, row, record);
  // A node that was down has a stale page, but nothing newer in its own log.
  const lacksEarlier = change !== null && page.value !== change.before;
  const isBehind = record !== null && stored.lsn < record.lsn && (record.isDurable || lacksEarlier);
  const newest = [...laterRecords, ...aboveGap].findLast(
    (each) =>
      valueInRecord(each, row) !== undefined && !isRecordAnnulled(view, each.lsn, each.group),
  );
  // No read starts from a copy that is older than the disk's.
  const built = pageCache.find(({ no, lsn }) => no === row.page && lsn >= stored.lsn);
  return {
    diskValue: {
      ...page,
      isOld: isBehind || newest !== undefined,
      lsn: stored.lsn,
      waitingLsns: laterRecords.map(({ lsn }) => lsn),
      ...(hasManyRows && { rowId: rowId(row) }),
    },
    builtValue: built
      ? {
          value: valueInPage(built, row),
          isBehind: built.lsn < (newest?.lsn ?? 0),
          hasRedo: built.lsn > stored.lsn,
        }
      : null,
  };
}

function readActivity(
  context: Context,
  instance: InstanceView,
  cached: PageValue | null,
): RowActivity | null {
  const { row, read } = context.request;
  const hostOf = (id: ActorId) =>
    context.inspect(({ network }) => network.cluster.placeOf(id).host);
  // A slow or dead node makes the instance ask another.
  const asked = instance.pendingReads.findLast(({ page }) => page === row?.page)?.segment;
  if (asked) return { kind: 'requested', host: hostOf(asked) };
  if (!row || !cached || read?.instance !== instance.id || read.reply?.refused) return null;
  const sender = read.fetched?.[row.page];
  return sender ? { kind: 'fetched', host: hostOf(sender) } : { kind: 'cache hit' };
}

function writeActivity({ write, group, hides, request: { change } }: Context): RowActivity | null {
  if (!write || !change || write.isInterrupted || hides('write parts')) return null;
  const isSent = write.groups.some(({ id, isSent }) => id === group.id && isSent);
  if (!isSent || write.isDurable) return { kind: 'changed', before: change.before };
  const sent = write.logged.filter((record) => record.group === group.id);
  const bytesPerNode = sum(sent, recordBytes);
  return { kind: 'sent', bytesPerNode, pageBytes: PAGE_BYTES };
}

function stoppedActivity({ promotion }: InstanceView, pageCount: number): RowActivity | null {
  if (pageCount === 0) return { kind: 'memory lost' };
  return promotion ? { kind: 'kept' } : null;
}

export function deriveMemoryValue(
  context: Context,
  view: InstanceView,
  record: ValueRecord | null,
): MemoryValue | null {
  const { request, write, inspect } = context;
  const { row } = request;
  if (!row) return null;
  const instance = inspect((world) => getInstance(world, view.id).context);
  const cache = bufferCacheOf(instance);
  const image = peekPage(cache, row.page);
  const cached = image ? pageValue(image, row, record) : null;
  const memory = { page: row.page, cached };
  if (isDownOrDestroyed(view) || view.promotion)
    return { ...memory, activity: stoppedActivity(view, cache.size) };
  const read = readActivity(context, view, cached);
  if (instance.role === 'replica')
    return {
      ...memory,
      activity: read ?? streamActivity(context, instance, row, cached !== null),
      isEvicted: !cached && hasEvicted(context, instance, row),
    };
  const isOwnWrite = cached?.isChanged && write?.instance === view.id;
  return { ...memory, activity: read ?? (isOwnWrite ? writeActivity(context) : null) };
}
