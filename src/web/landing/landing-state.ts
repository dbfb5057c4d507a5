import { type GroupQuorumStatus, groupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { LatestLifecycles } from '../../app/selectors/lifecycle-tracker.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { blockingGroupId } from '../../status/cluster/status-group.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';

/** The state that the landing page renders, derived from the run at one position. */
export interface LandingState {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly lifecycles: LatestLifecycles;
  readonly quorumStatus: GroupQuorumStatus;
  readonly moment: LandingMoment;
}

/**
 * Derives the landing page's state. If `requestedGroup` is null, it shows the protection group that
 * blocks writes, or else the most recently written one.
 */
export function deriveLandingState(
  view: ClusterView,
  lifecycles: LatestLifecycles,
  requestedGroup: GroupId | null,
  details: Pick<LandingMoment, 'page' | 'selectedLsn' | 'stepping'>,
): LandingState {
  const blocked = details.stepping || details.page ? null : blockingGroupId(view);
  const automatic = blocked ?? lastWrittenGroupId(view);
  const group = view.groups[requestedGroup ?? automatic ?? 0] ?? view.groups[0];
  if (!group) throw new Error('the volume has no protection group');
  const { write } = lifecycles;
  const quorumStatus = groupQuorumStatus(view, group, write);
  const { writeQuorum, isWriteStalled } = quorumStatus;
  const moment = { view, group, write, needed: writeQuorum, isStalled: isWriteStalled, ...details };
  return { view, group, lifecycles, quorumStatus, moment };
}
