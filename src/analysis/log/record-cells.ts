/** Says what has become of a single record on a single segment, for the opened log and its table. */
import { recordState } from '../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { createStateReader } from './copy-state.ts';
import type { RecordDeliveryPath, RedoRecordHistory } from './log-history.ts';
import type { LogMark, LogSource, RecordCells } from './model.ts';

const PATH_TEXTS: Readonly<Record<RecordDeliveryPath, string>> = {
  write: '',
  gossip: ', received by gossip',
  'base page': ', received as part of a page image',
};

export function createRecordCells(source: LogSource, durableLsn: Lsn): RecordCells {
  const [{ view, history }, stateOf] = [source, createStateReader(source)];
  const segmentsOf = ({ group }: RedoRecordHistory) => view.groups[group]?.segments ?? [];
  // The history also has the acks that an earlier writer received.
  const isAcked = (segment: SegmentView, { lsn }: RedoRecordHistory): boolean => {
    const state = recordState(view, segment, lsn);
    const wasAcked = !state.isAnnulled && lsn <= (history.ackedScls.get(segment.id) ?? 0);
    return state.isStored && (state.isAcked || wasAcked);
  };
  const storedMark = (segment: SegmentView, entry: RedoRecordHistory): LogMark => {
    if (stateOf(segment, entry) === 'fetched') return 'gossiped';
    if (entry.lsn <= segment.floor) return 'collected';
    if (entry.lsn > durableLsn) return 'pending';
    return segmentsOf(entry).every((each) => isAcked(each, entry)) ? 'earlier' : 'durable';
  };
  const absentMark = (segment: SegmentView, entry: RedoRecordHistory): LogMark =>
    stateOf(segment, entry) === 'missed' ? 'missing' : 'none';
  const describeAbsence = (segment: SegmentView, entry: RedoRecordHistory): string => {
    if (segment.highest > entry.lsn) return 'missing (a gap)';
    return stateOf(segment, entry) === 'missed' ? 'missed' : 'sent, not stored yet';
  };
  const describeProgress = (segment: SegmentView, entry: RedoRecordHistory): string => {
    const { isAnnulled, isStored } = recordState(view, segment, entry.lsn);
    if (isAnnulled) return 'annulled by crash recovery';
    if (isStored) return isAcked(segment, entry) ? 'acknowledged' : 'stored';
    return entry.isSent ? describeAbsence(segment, entry) : 'not sent yet';
  };
  return {
    isAcked,
    countCopies: (entry) =>
      segmentsOf(entry).filter((each) => recordState(view, each, entry.lsn).isStored).length,
    markOf(segment, entry) {
      const { lsn, stored } = entry;
      const { isTruncated, isAnnulled, isStored, isBeyondGap } = recordState(view, segment, lsn);
      if (isTruncated) return stored.has(segment.id) ? 'truncated' : 'none';
      if (!isStored) return absentMark(segment, entry);
      if (isAnnulled) return 'annulled';
      return isBeyondGap ? 'beyond gap' : storedMark(segment, entry);
    },
    describe(segment, entry) {
      if (entry.group !== segment.group) return 'in another group';
      if (stateOf(segment, entry) === 'lost') return 'lost with the disk';
      return describeProgress(segment, entry) + PATH_TEXTS[entry.stored.get(segment.id) ?? 'write'];
    },
  };
}
