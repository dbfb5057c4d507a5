import { type Delivery, NO_EFFECTS, type RuleResult } from '../../engine/effect.ts';
import {
  applyMembershipUpdate,
  isNewerMembershipOrGeometry,
  sendKnownMembership,
} from '../access/group-routing.ts';
import type { MembershipMessage, MembershipRequest } from '../messages/messages-membership.ts';
import type { ReplicaRule } from '../replica/replica.ts';
import { cloneReplica, newReplicaGroup } from '../replica/replica.ts';
import type { Instance } from './instance.ts';

/**
 * Updates a group's membership on a replica, so that page reads go to the current members
 * (SIGMOD'18 §4.1).
 */
export const updateReplicaMembership: ReplicaRule<MembershipMessage> = (replica, { message }) => {
  const { group: id } = message.membership;
  const group = replica.groups.at(id);
  if (group === undefined || !isNewerMembershipOrGeometry(group, message))
    return [replica, NO_EFFECTS];
  const next = cloneReplica(replica);
  next.groups = replica.groups.with(
    id,
    newReplicaGroup(
      applyMembershipUpdate(group, message, replica.id, replica.settings),
      group.tail,
    ),
  );
  return [next, NO_EFFECTS];
};

/**
 * Replies to a segment's request for its group's membership. The segment sends that request after
 * it sees a newer epoch in a request from this instance.
 */
export function onMembershipRequest<I extends Instance>(
  instance: I,
  { message, from }: Delivery<MembershipRequest>,
): RuleResult<I> {
  const group = instance.groups.at(message.group);
  return [instance, group ? [sendKnownMembership(group, from)] : NO_EFFECTS];
}
