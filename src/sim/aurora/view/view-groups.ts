import { currentMembership } from '../control/repair-state.ts';
import { membersOf } from '../volume/membership.ts';
import type { WriterGroup } from '../writer/writer.ts';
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
