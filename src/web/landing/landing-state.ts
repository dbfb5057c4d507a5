import type { ClusterSource } from '../../analysis/cluster-model/options.ts';
import { type GroupQuorumStatus, groupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import type { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { blockingGroupId } from '../../status/cluster/status-group.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';

/** The state that the landing page renders, derived from the run at one position. */
export interface LandingState extends ClusterSource {
  readonly quorumStatus: GroupQuorumStatus;
}

/**
 * Derives the landing page's state. If `requestedGroup` is null, it shows the protection group that
 * blocks writes, or else the most recently written one.
 */
export function deriveLandingState(
  player: RunPlayer,
  tracker: LifecycleTracker,
  requestedGroup: GroupId | null = null,
): LandingState {
  const view = player.view();
  const automatic = blockingGroupId(view) ?? lastWrittenGroupId(view);
  const group = view.groups[requestedGroup ?? automatic ?? 0] ?? view.groups[0];
  if (!group) throw new Error('the volume has no protection group');
  const { write, page } = tracker.current();
  return {
    view,
    group,
    write,
    page,
    quorumStatus: groupQuorumStatus(view, group, write),
    eventsNewestFirst: () => tracker.eventsNewestFirst(),
    inspect: (read) => player.inspect(read),
  };
}
