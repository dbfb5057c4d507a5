import type {
  ClusterView,
  GroupView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import { findHostView, isDownOrDestroyed, isNodeReachable } from '../components/nodes.ts';
import { isSegmentBehind } from '../components/segment-lag.ts';

/** So many more members a quorum takes, at least. */
function countMissingMembers(quorum: Quorum, has: (member: string) => boolean): number {
  if ('k' in quorum) return Math.max(0, quorum.k - quorum.of.filter(has).length);
  if ('and' in quorum) return Math.max(...quorum.and.map((part) => countMissingMembers(part, has)));
  return Math.min(...quorum.or.map((part) => countMissingMembers(part, has)));
}

/** Machines that hear nothing of somebody, or of which nothing is heard there. */
export const hostsPartitionedFrom = (
  { hosts }: ClusterView,
  { id, cutFrom: peers }: InstanceView,
) =>
  hosts
    .filter((host) => host.cutFrom.includes(id) || peers.includes(host.id))
    .map((host) => host.id);

/** Whether its machine has it still: it is there again with the machine. */
export const isSegmentDataIntact = (view: ClusterView, { state, host }: SegmentView): boolean => {
  const node = findHostView(view, host);
  if (!node || node.state === 'lost' || state === 'absent' || state === 'retired') return false;
  return state !== 'down' || isDownOrDestroyed(node) || node.state === 'restarting';
};

/** Copies of a group that answer somebody; `restoredHosts`: were these machines whole again. */
export function reachableSegments(
  view: ClusterView,
  { segments }: GroupView,
  instance: InstanceView | undefined,
  restoredHosts: readonly string[] = [],
): readonly SegmentView[] {
  const cut = instance ? hostsPartitionedFrom(view, instance) : [];
  return segments.filter((segment) => {
    const node = findHostView(view, segment.host);
    const isReachable = node !== undefined && isNodeReachable(node) && !cut.includes(node.id);
    if (segment.simulated === 'disk-failure') return false;
    return (
      isSegmentDataIntact(view, segment) && (isReachable || restoredHosts.includes(segment.host))
    );
  });
}

/** How many more copies a group needs for whoever writes, or is about to. */
export function groupQuorumShortfall(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView | undefined,
  restoredHosts: readonly string[] = [],
): number {
  const members = reachableSegments(view, group, instance, restoredHosts).map(
    ({ member }) => member,
  );
  const isReachable = (member: string): boolean => members.includes(member);
  return Math.max(
    countMissingMembers(group.write, isReachable),
    countMissingMembers(group.read, isReachable),
  );
}

/** Machines that a write waits for, although they answer: they lack records, and confirm none before they have them. */
export function laggingHostsBlockingWrites(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView | undefined,
): readonly string[] {
  const segments = reachableSegments(view, group, instance);
  const ready = segments.filter((segment) => !isSegmentBehind(segment)).map(({ member }) => member);
  const hasWriteQuorum = countMissingMembers(group.write, (member) => ready.includes(member)) === 0;
  return hasWriteQuorum ? [] : segments.filter(isSegmentBehind).map(({ host }) => host);
}

/** Whether somebody can learn from a group all that it has promised. */
export function canReachReadQuorum(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView,
): boolean {
  const members = reachableSegments(view, group, instance).map(({ member }) => member);
  return countMissingMembers(group.read, (member) => members.includes(member)) === 0;
}

/** How many of the copies that count do not answer. */
export function countUnreachableSegments(
  view: ClusterView,
  group: GroupView,
  instance: InstanceView | undefined,
  restoredHosts: readonly string[],
): number {
  const members = reachableSegments(view, group, instance, restoredHosts).map(
    ({ member }) => member,
  );
  return group.places.filter(({ struck, member }) => !struck && !members.includes(member)).length;
}
