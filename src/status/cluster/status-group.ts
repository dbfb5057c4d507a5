/** Chooses the protection group that the status describes, so that pictures can show the same one. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { findLeastHealthyGroup, lastWrittenGroupId } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import {
  type CopyCount,
  connectedWriter,
  countGroupCopies,
  failedCount,
  type GroupCopies,
} from './group-copies.ts';
import { canCompleteLatestRecord } from './reachability.ts';

/** A commit that has waited this long is delayed by more than the normal ack latency. */
const SLOW_COMMIT_THRESHOLD_US = 5_000;

/** True if the group has a record that is waiting for acks that cannot arrive. */
export function holdsBackCommits(view: ClusterView, id: GroupId): boolean {
  const group = view.groups[id];
  return (
    !!group &&
    group.pgcl < group.tail &&
    !canCompleteLatestRecord(view, group, connectedWriter(view))
  );
}

/**
 * Returns the groups without a quorum, or null if every group has one. One with a waiting record
 * stands for them, because an idle one holds back no commit.
 */
export function findBlockedCount(view: ClusterView): CopyCount | null {
  const failed = countGroupCopies(view).filter(({ shortfall }) => shortfall > 0);
  const waiting = failed.filter(({ id }) => holdsBackCommits(view, id));
  // Among equally blocked groups, the one that the VDL is waiting for matters first.
  const isAwaited = ({ id }: GroupCopies) => Number(id === view.volume.blockingRecord?.group);
  waiting.sort((a, b) => isAwaited(b) - isAwaited(a));
  return failedCount(failed, view.groups.length, waiting.length > 0 ? waiting : failed);
}

/** Returns the groups that delay commits until their segments have caught up. */
export function findLaggingGroups(view: ClusterView): readonly GroupCopies[] {
  const hasSlowCommit = classifyWriter(view).instance?.waitingCommits.some(
    ({ sinceUs }) => view.timeUs - sinceUs > SLOW_COMMIT_THRESHOLD_US,
  );
  return hasSlowCommit ? countGroupCopies(view).filter(({ lagging }) => lagging.length > 0) : [];
}

/**
 * Returns the group that has lost its quorum, or else the one whose record holds back the VDL.
 * Returns null if there is none.
 */
export const blockingGroupId = (view: ClusterView): GroupId | null =>
  findBlockedCount(view)?.id ?? view.volume.blockingRecord?.group ?? null;

/**
 * Returns the group that blocks writes, or else the least healthy one. Returns null if no group
 * stands out from the others.
 */
export function troubledGroupId(view: ClusterView): GroupId | null {
  if (view.groups.length < 2) return null;
  const blocking = blockingGroupId(view) ?? findLaggingGroups(view)[0]?.id;
  if (blocking !== undefined) return blocking;
  const worst = findLeastHealthyGroup(view);
  const standsOut = worst && view.groups.some(({ healthy }) => healthy !== worst.healthy);
  return standsOut ? worst.id : null;
}

/** Returns the group to show unless the user has chosen one. */
export const statusGroupId = (view: ClusterView): GroupId =>
  troubledGroupId(view) ?? lastWrittenGroupId(view) ?? 0;
