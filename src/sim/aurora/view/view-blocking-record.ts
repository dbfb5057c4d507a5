import type { Lsn } from '../../database/ids.ts';
import { countSlotsWhere, writeQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { Writer, WriterGroup } from '../writer/writer.ts';
import type { ClusterView, GroupView } from './view.ts';
import type { World } from './view-actors.ts';
import { segmentsAwaitingRecord } from './view-storage.ts';

export function hasAckedRecord({ members, points }: WriterGroup, id: SegmentId, lsn: Lsn): boolean {
  // Only the `perRecord` rule keeps a mask of acks for each record. Under that rule, a segment's
  // ack counts even if the record lies beyond a gap in its log.
  const ackMask = points.recordAcks.find((each) => each.lsn === lsn)?.mask ?? 0;
  const index = members.indexOf(id);
  return (points.scl[index] ?? 0) >= lsn || (ackMask & (1 << index)) !== 0;
}

/** Returns the record that holds back the VDL, unless a write quorum is about to acknowledge it. */
export function blockingRecordView(
  world: World,
  { volume, groups }: Writer,
  groupViews: readonly GroupView[],
  pending: World['pending'],
): ClusterView['volume']['blockingRecord'] {
  const record = volume.pending.at(volume.belowVcl);
  const [group, view] = record ? [groups.at(record.group), groupViews[record.group]] : [];
  if (!record || !group || !view?.meter || view.meter.lsn < record.lsn) return undefined;
  const { lsn } = record;
  const { members, membership } = group;
  const hasAcked = (id: SegmentId): boolean => hasAckedRecord(group, id, lsn);
  const awaiting = segmentsAwaitingRecord(world, pending, group.id, lsn);
  const willAck = (id: SegmentId): boolean => {
    const segment = view.segments[members.indexOf(id)];
    return !!segment && segment.state !== 'down' && (segment.scl >= lsn || awaiting.has(id));
  };
  if (satisfiesQuorum(writeQuorumOf(membership), (id) => hasAcked(id) || willAck(id)))
    return undefined;
  return { lsn, group: group.id, acked: countSlotsWhere(membership, hasAcked) };
}
