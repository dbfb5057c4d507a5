import type {
  ClusterView,
  GroupView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import { isBehind } from '../components/behind.ts';
import { hostIn, isNodeReachable, isOff } from '../components/machines.ts';

/** So many more members a quorum takes, at least. */
function lacking(quorum: Quorum, has: (member: string) => boolean): number {
  if ('k' in quorum) return Math.max(0, quorum.k - quorum.of.filter(has).length);
  if ('and' in quorum) return Math.max(...quorum.and.map((part) => lacking(part, has)));
  return Math.min(...quorum.or.map((part) => lacking(part, has)));
}

/** Machines that hear nothing of somebody, or of which nothing is heard there. */
export const cutFrom = ({ hosts }: ClusterView, { id, cutFrom: deaf }: InstanceView) =>
  hosts
    .filter((host) => host.cutFrom.includes(id) || deaf.includes(host.id))
    .map((host) => host.id);

/** Whether its machine has it still: it is there again with the machine. */
export const isSegmentDataIntact = (view: ClusterView, { state, host }: SegmentView): boolean => {
  const node = hostIn(view, host);
  if (!node || node.state === 'lost' || state === 'absent' || state === 'retired') return false;
  return state !== 'down' || isOff(node) || node.state === 'restarting';
};

/** Copies of a group that answer somebody; `back`: were these machines whole again. */
export function reached(
  view: ClusterView,
  { segments }: GroupView,
  asker: InstanceView | undefined,
  back: readonly string[] = [],
): readonly SegmentView[] {
  const cut = asker ? cutFrom(view, asker) : [];
  return segments.filter((segment) => {
    const node = hostIn(view, segment.host);
    const isReachable = node !== undefined && isNodeReachable(node) && !cut.includes(node.id);
    if (segment.simulated === 'disk-failure') return false;
    return isSegmentDataIntact(view, segment) && (isReachable || back.includes(segment.host));
  });
}

/** How many more copies a group needs for whoever writes, or is about to. */
export function lackIn(
  view: ClusterView,
  group: GroupView,
  asker: InstanceView | undefined,
  back: readonly string[] = [],
): number {
  const members = reached(view, group, asker, back).map(({ member }) => member);
  const isReachable = (member: string): boolean => members.includes(member);
  return Math.max(lacking(group.write, isReachable), lacking(group.read, isReachable));
}

/** Machines that a write waits for, although they answer: they lack records, and confirm none before they have them. */
export function lateIn(
  view: ClusterView,
  group: GroupView,
  asker: InstanceView | undefined,
): readonly string[] {
  const segments = reached(view, group, asker);
  const ready = segments.filter((segment) => !isBehind(segment)).map(({ member }) => member);
  const isSafe = lacking(group.write, (member) => ready.includes(member)) === 0;
  return isSafe ? [] : segments.filter(isBehind).map(({ host }) => host);
}

/** Whether somebody can learn from a group all that it has promised. */
export function canRead(view: ClusterView, group: GroupView, asker: InstanceView): boolean {
  const members = reached(view, group, asker).map(({ member }) => member);
  return lacking(group.read, (member) => members.includes(member)) === 0;
}

/** How many of the copies that count do not answer. */
export function awayIn(
  view: ClusterView,
  group: GroupView,
  asker: InstanceView | undefined,
  back: readonly string[],
): number {
  const members = reached(view, group, asker, back).map(({ member }) => member);
  return group.places.filter(({ struck, member }) => !struck && !members.includes(member)).length;
}
