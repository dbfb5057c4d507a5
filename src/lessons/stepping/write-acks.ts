import { hasLostWriter, writeOutcome } from '../../analysis/history/write-lifecycle.ts';
import type { GroupProgress } from '../../analysis/history/write-progress.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import type { QuorumMeterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize, satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import { failedHosts, type WriteMoment } from './step-moment.ts';

/** Returns the write's progress in the protection group on screen. */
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
  return moment.group.segments.filter(
    (segment) => !failed.includes(segment.host) || hasSentAck(moment, segment),
  );
}

export const formsWriteQuorum = (
  { group }: WriteMoment,
  segments: readonly SegmentView[],
): boolean =>
  satisfiesQuorum(group.write, (member) => segments.some((each) => each.member === member));

function slotState(
  progress: GroupProgress | undefined,
  { id }: SegmentView,
): QuorumMeterView['slots'][number]['state'] {
  if (progress?.acked.includes(id)) return 'acked';
  if (progress?.stored.includes(id)) return 'stored';
  return progress?.isSent ? 'sent' : 'missing';
}

/** Returns the six-node picture's state for the followed write, which may not be the latest one. */
export function steppedLandingMoment(moment: WriteMoment): LandingMoment {
  const { request: write, view, group, isStuck } = moment;
  const progress = progressInGroup(moment);
  const needed = minQuorumSize(group.write);
  const slots = group.segments.map((segment) => {
    const { slot, member, host } = segment;
    return { slot, member, host, state: slotState(progress, segment) };
  });
  const isWaiting = isStuck || hasLostWriter(write) || !write.isAccepted;
  return {
    view,
    group,
    write,
    page: null,
    needed,
    isStalled: isWaiting && !write.reply && writeOutcome(write) === null,
    selectedLsn: null,
    stepping: true,
    tally: {
      slots,
      acked: countAcks(moment),
      needed,
      durable: write.isDurable,
      isIdle: write.stages.length < 2,
    },
    ...(write.reply?.problem && {
      clientError: write.reply.lost ? 'error: connection lost' : 'error',
    }),
  };
}
