import { hasLiveRecord, isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { LsnRange } from '../../sim/aurora/volume/record.ts';
import { isOutOfService, isSegmentEmpty, segmentStatus } from '../../status/components/segments.ts';
import { OVERTAKEN_US, type RedoRecordHistory } from './log-history.ts';
import type { CopyState, LogSource, LogStretch } from './model.ts';

export const hasLostDisk = (segment: SegmentView): boolean =>
  segment.state === 'down' && isSegmentEmpty(segment);

/** Returns the writer's batches that are on the wire to a segment or in its queue, or null if none can arrive. */
function arrivingBatches({ view, history }: LogSource, segment: SegmentView) {
  if (isOutOfService(segmentStatus(view, segment))) return null;
  const restartedUs = history.restartedUs.get(segment.host) ?? 0;
  return [
    ...view.flights.flatMap(({ kind, to, lost, first, last }) =>
      kind === 'redo' && to === segment.id && !lost && first && last ? { first, last } : [],
    ),
    ...history.queued.flatMap(({ batch, atUs }) =>
      batch.segment === segment.id && atUs >= restartedUs ? batch : [],
    ),
  ];
}

/** Returns a function that says what has become of a record on a segment of its group. */
export function createStateReader(source: LogSource) {
  const arriving = new Map<SegmentView, readonly LsnRange[] | null>();
  const absentState = (segment: SegmentView, { lsn, isSent }: RedoRecordHistory): CopyState => {
    if (!arriving.has(segment)) arriving.set(segment, arrivingBatches(source, segment));
    const batches = arriving.get(segment);
    const isOnItsWay = batches?.some(({ first, last }) => first <= lsn && lsn <= last);
    return batches && (!isSent || isOnItsWay) ? 'arriving' : 'missed';
  };
  const isOvertaken = (segment: SegmentView, entry: RedoRecordHistory): boolean =>
    entry.overtaken?.includes(segment.id) ||
    (source.view.timeUs - entry.issuedUs < OVERTAKEN_US &&
      absentState(segment, entry) === 'arriving');
  return (
    segment: SegmentView,
    entry: RedoRecordHistory,
    isAnnulled = isRecordAnnulled(source.view, entry.lsn, entry.group),
  ): CopyState | null => {
    const { lsn, stored } = entry;
    if (isAnnulled) return stored.has(segment.id) ? 'annulled' : null;
    if (hasLostDisk(segment)) return 'lost';
    if (!hasLiveRecord(segment, lsn)) return absentState(segment, entry);
    return stored.get(segment.id) === 'write' || isOvertaken(segment, entry) ? 'stored' : 'fetched';
  };
}

export const statusOf = (
  lsn: number,
  isAnnulled: boolean,
  durableLsn: number,
): LogStretch['status'] => (isAnnulled ? 'annulled' : lsn <= durableLsn ? 'durable' : 'pending');
