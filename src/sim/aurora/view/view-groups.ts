import { currentMembership } from '../control/repair-state.ts';
import { toMemberLetters } from '../volume/format-quorum.ts';
import { type Membership, membersOf, writeQuorumOf } from '../volume/membership.ts';
import type { WriterGroup } from '../writer/writer.ts';
import type { GroupView } from './view.ts';
import { getControlPlane, getCurrentWriter, type World } from './view-actors.ts';

/**
 * Returns a function that gives one of the writer's groups the members to show. Repair goes on
 * without a writer, so unless the writer is open and connected, the control plane has the true list.
 */
export function withCurrentMembers(world: World): (group: WriterGroup) => WriterGroup {
  const { state, context } = getCurrentWriter(world);
  if (state === 'open' && !world.network.isolated.includes(context.id)) return (group) => group;
  const { repair } = getControlPlane(world).context;
  return (group) => {
    const membership = currentMembership(repair, group.id);
    if (membership.epoch <= group.membership.epoch) return group;
    const members = membersOf(membership);
    const scl = members.map((id) => group.points.scl[group.members.indexOf(id)] ?? 0);
    return { ...group, membership, members, points: { ...group.points, scl } };
  };
}

/** Storage refuses the old epoch's writes as soon as the control plane has begun a quorum change. */
export function nextWriteView(
  world: World,
  known: Membership,
): Pick<GroupView, 'nextWrite'> | null {
  const { repair } = getControlPlane(world).context;
  if (repair.quorumChange === null || known.towards !== null) return null;
  const { epoch, towards } = currentMembership(repair, known.group);
  return towards && epoch > known.epoch
    ? { nextWrite: toMemberLetters(writeQuorumOf({ ...known, towards })) }
    : null;
}
