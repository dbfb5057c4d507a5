import type {
  ClusterView,
  GroupView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import { currentWriter, findHostView, isHostReachable } from '../components/nodes.ts';

/** Returns a lower bound on the number of additional members needed to satisfy the quorum. */
function countMissingMembers(quorum: Quorum, has: (member: string) => boolean): number {
  if ('k' in quorum) return Math.max(0, quorum.k - quorum.of.filter(has).length);
  if ('and' in quorum) return Math.max(...quorum.and.map((part) => countMissingMembers(part, has)));
  return Math.min(...quorum.or.map((part) => countMissingMembers(part, has)));
}

/**
 * Returns the IDs of the storage nodes that are partitioned from the instance in either direction.
 */
export const hostsPartitionedFrom = (
  { hosts }: ClusterView,
  { id, cutFrom: peers }: InstanceView,
) =>
  hosts
    .filter((host) => host.cutFrom.includes(id) || peers.includes(host.id))
    .map((host) => host.id);

/**
 * True if the segment's data still exists on its storage node, even if that node is currently down.
 */
export const isSegmentDataIntact = (view: ClusterView, { chart, host }: SegmentView): boolean =>
  chart !== 'absent' && chart !== 'retired' && findHostView(view, host)?.state !== 'lost';

export const among =
  (segments: readonly Pick<SegmentView, 'member'>[]) =>
  (member: string): boolean =>
    segments.some((each) => each.member === member);

/** Returns how many more segments the group needs for both a write quorum and a read quorum. */
export const countShortfall = (
  { write, nextWrite = write, read }: GroupView,
  segments: readonly SegmentView[],
): number =>
  Math.max(
    countMissingMembers(nextWrite, among(segments)),
    countMissingMembers(read, among(segments)),
  );

/**
 * Returns the segments of a group that the instance can reach, if only by gossip. The storage nodes
 * in `restoredHosts` are assumed to be reachable again.
 */
export function reachableSegments(
  view: ClusterView,
  { segments, viaGossip }: GroupView,
  instance: InstanceView | undefined,
  restoredHosts: readonly string[] = [],
): readonly SegmentView[] {
  const partitioned = instance ? hostsPartitionedFrom(view, instance) : [];
  const cut = partitioned.filter((host) => !viaGossip?.includes(host));
  return segments.filter((segment) => {
    const isReachable = isHostReachable(view, segment.host) && !cut.includes(segment.host);
    if (segment.simulated === 'disk-failure') return false;
    return (
      isSegmentDataIntact(view, segment) && (isReachable || restoredHosts.includes(segment.host))
    );
  });
}

/**
 * True if the group's latest record can still reach a write quorum. An ack counts even if its node
 * has since been cut off.
 */
export function canCompleteLatestRecord(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView | undefined,
): boolean {
  const { meter, tail, nextWrite: write = group.write } = group;
  const acked = meter?.lsn === tail ? meter.slots.filter(({ state }) => state === 'acked') : [];
  const reachable = reachableSegments(view, group, instance);
  return countMissingMembers(write, among([...acked, ...reachable])) === 0;
}

/** Returns the number of the group's current members that the instance cannot reach. */
export function countUnreachableSegments(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView | undefined,
  restoredHosts: readonly string[],
): number {
  const isReachable = among(reachableSegments(view, group, instance, restoredHosts));
  return group.places.filter(({ struck, member }) => !struck && !isReachable(member)).length;
}

/** Returns the members that can acknowledge the writer at full speed. `slow` lists the slow machines. */
export const fastMembers = (
  view: ClusterView,
  group: GroupView,
  slow: readonly string[],
): readonly string[] =>
  reachableSegments(view, group, currentWriter(view)).flatMap(({ host, member }) =>
    slow.includes(host) || group.viaGossip?.includes(host) ? [] : member,
  );

/** Returns a protection group whose write quorum cannot do without a slow node. */
export const findSlowedGroup = (
  view: ClusterView,
  slow: readonly string[],
): GroupView | undefined =>
  slow.length === 0
    ? undefined
    : view.groups.find((group) => {
        const fast = fastMembers(view, group, slow);
        return countMissingMembers(group.write, (member) => fast.includes(member)) > 0;
      });
