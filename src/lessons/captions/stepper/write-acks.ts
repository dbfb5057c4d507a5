import type { GroupProgress } from '../../../analysis/writes/write-progress.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';
import { failedHosts, type WriteMoment } from './step-moment.ts';

export const progressInGroup = ({ request, group }: WriteMoment): GroupProgress | undefined =>
  request.groups.find(({ id }) => id === group.id);

export const countAcks = (moment: WriteMoment): number =>
  progressInGroup(moment)?.acked.length ?? 0;

/** True if the segment has sent its ack. The ack counts even if the node has failed since. */
export function hasSentAck(moment: WriteMoment, { id, host }: SegmentView): boolean {
  const progress = progressInGroup(moment);
  if (!progress) return false;
  return (
    progress.acked.includes(id) ||
    moment.view.flights.some(
      ({ kind, fromHost, last, lost }) =>
        kind === 'ack' && fromHost === host && lost === null && (last ?? 0) >= progress.lastLsn,
    )
  );
}

/** Returns the segments that have acknowledged the write or are still able to. */
export function possibleAcks(moment: WriteMoment): readonly SegmentView[] {
  const failed = failedHosts(moment).map(({ id }) => id);
  // A destroyed node restarts without its segments.
  return moment.group.segments.filter(
    (segment) =>
      (!failed.includes(segment.host) && isSegmentDataIntact(moment.view, segment)) ||
      hasSentAck(moment, segment),
  );
}

export const formsWriteQuorum = (
  { group }: WriteMoment,
  segments: readonly SegmentView[],
): boolean =>
  satisfiesQuorum(group.write, (member) => segments.some((each) => each.member === member));
