/** Chooses the protection group that the status describes, so that pictures can show the same one. */
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { findLeastHealthyGroup, lastWrittenGroupId } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import {
  canCompleteLatestRecord,
  groupQuorumShortfall,
  laggingHostsBlockingWrites,
} from './reachability.ts';

/** A commit that has waited this long is delayed by more than the normal ack latency. */
const SLOW_COMMIT_THRESHOLD_US = 5_000;

/** True if the group has a record that is waiting for acks that cannot arrive. */
const holdsBackCommits = (view: ClusterView, group: GroupView): boolean =>
  group.pgcl < group.tail && !canCompleteLatestRecord(view, group, classifyWriter(view).instance);

/**
 * Returns the group that is furthest from a quorum, or null if every group has one. A group with
 * waiting records comes first, because an idle one holds back no commit.
 */
export function findBlockedGroup(
  view: ClusterView,
): { readonly group: GroupView; readonly shortfall: number } | null {
  const writer = classifyWriter(view).instance;
  const ofAll = view.groups.map((each) => groupQuorumShortfall(view, each, writer));
  const ofWaiting = view.groups.map((group, id) =>
    holdsBackCommits(view, group) ? (ofAll[id] ?? 0) : 0,
  );
  const shortfalls = ofWaiting.some((each) => each > 0) ? ofWaiting : ofAll;
  const shortfall = Math.max(...shortfalls);
  // Among equally blocked groups, the one that the VDL is waiting for matters first.
  const waitedFor = view.volume.blockingRecord?.group ?? -1;
  const group =
    view.groups[shortfalls[waitedFor] === shortfall ? waitedFor : shortfalls.indexOf(shortfall)];
  return group && shortfall > 0 ? { group, shortfall } : null;
}

/**
 * True if writes to other groups can still commit although a group has lost its quorum. That ends
 * with the first record for that group, because the VDL cannot pass it.
 */
export const canOtherGroupsCommit = (view: ClusterView): boolean =>
  view.groups.some(({ health }) => health === 'writes continue') &&
  view.groups.every(
    (group) => group.health === 'writes continue' || !holdsBackCommits(view, group),
  );

/** Returns the groups that delay commits until their segments have caught up. */
export function findLaggingGroups(view: ClusterView): readonly GroupView[] {
  const writer = classifyWriter(view).instance;
  const hasSlowCommit = writer?.waitingCommits.some(
    ({ sinceUs }) => view.timeUs - sinceUs > SLOW_COMMIT_THRESHOLD_US,
  );
  if (!hasSlowCommit) return [];
  return view.groups.filter((group) => laggingHostsBlockingWrites(view, group, writer).length > 0);
}

/**
 * Returns the group that has lost its quorum, or else the one whose record holds back the VDL.
 * Returns null if there is none.
 */
export const blockingGroupId = (view: ClusterView): GroupId | null =>
  findBlockedGroup(view)?.group.id ?? view.volume.blockingRecord?.group ?? null;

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

/** Returns the group that the user has chosen or, for `all`, the one with the latest record. */
export const focusedGroup = (view: ClusterView, focus: GroupId | 'all'): GroupView | null =>
  view.groups[focus === 'all' ? (lastWrittenGroupId(view) ?? 0) : focus] ?? null;
