/** Finds what stands in a request's way, in its own group or in another. */

import { describeCause } from '../../../analysis/wording/causes.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { findCondition, findHoldUp } from '../../../status/cluster/condition.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';
import { findHostView, hasManyNodes } from '../../../status/components/nodes.ts';
import type { Subject } from '../../../text/subject.ts';
import { sentence } from '../cluster/caption-parts.ts';
import { stuckSubject } from './acts.ts';
import type { AnyMoment, WriteMoment } from './step-moment.ts';

/** True if no instance is writing or recovering. */
export const hasNoWriter = ({ diagnosis }: AnyMoment): boolean =>
  !!findCondition(diagnosis, 'no-writer') || findCondition(diagnosis, 'patch')?.writes === 'wait';

/** True if writes wait because of the network, and not for lack of running nodes. */
export function isCutOff({ diagnosis }: AnyMoment): boolean {
  const noQuorum = findCondition(diagnosis, 'no-quorum');
  if (noQuorum) return noQuorum.cause === 'links';
  return (
    findCondition(diagnosis, 'recovering')?.obstacle === 'partition' ||
    (diagnosis.writes === 'wait' && diagnosis.remedy.action?.act.op === 'partition')
  );
}

export function copiesOf({ diagnosis, group }: AnyMoment): GroupCopies {
  const copies = diagnosis.groups[group.id];
  if (!copies) throw new Error(`the diagnosis lacks protection group ${group.id}`);
  return copies;
}

/** Counts the group's copies that are reachable, or will be once their nodes have restarted. */
export function countUsableCopies(moment: AnyMoment, group = copiesOf(moment)): number {
  const { left, missing, destroyed } = group;
  const { nodes = [] } = findCondition(moment.diagnosis, 'nodes-restarting') ?? {};
  return left + missing.filter((id) => nodes.includes(id) && !destroyed.includes(id)).length;
}

/** True if the gravest hold-up is the act's own result, so that its caption already reports the act. */
export function isHoldUp({ diagnosis }: AnyMoment, act: Act): boolean {
  const holdUp = findHoldUp(diagnosis);
  const target = 'target' in act && act.target;
  if (holdUp?.kind === 'recovering')
    return holdUp.obstacle === 'partition' && holdUp.instance === target;
  if (holdUp?.kind !== 'no-writer' || holdUp.failover !== 'no-zone') return false;
  return act.op === 'crash-zone' ? holdUp.zone === act.az : holdUp.writer === target;
}

/** Returns the reason if a record that waits in some other group holds up this write, or else null. */
export function explainOtherGroup({ request, diagnosis }: WriteMoment): string | null {
  const blocked = findCondition(diagnosis, 'no-quorum');
  const isOther =
    blocked?.writes === 'wait' &&
    blocked.count.isAmongMany &&
    request.groups.length > 0 &&
    request.groups.every(({ id }) => diagnosis.groups[id]?.shortfall === 0) &&
    !findCondition(diagnosis, 'nodes-restarting', 'no-writer', 'recovering');
  return isOther
    ? `${sentence(describeCause(blocked))} The log is one sequence, so this write waits for an earlier one there.`
    : null;
}

/** Returns a sentence, and a space, if the act hit one of many nodes that the write does not use. */
export function describeBystander({ view, request }: WriteMoment, act: Act): string {
  const node = hasManyNodes(view) && 'target' in act && findHostView(view, act.target);
  const isUsed = ({ id }: { readonly id: number }) =>
    view.groups[id]?.segments.some(({ host }) => node && host === node.id);
  return node && request.groups.length > 0 && !request.groups.some(isUsed)
    ? `This write does not go to ${node.id}. `
    : '';
}

/** Returns the group in which an earlier write holds this one up, if this one does not go there. */
function awaitedGroup({ view, request }: WriteMoment) {
  const group = view.groups[view.volume.blockingRecord?.group ?? -1];
  const isOther = request.groups.length > 0 && request.groups.every(({ id }) => id !== group?.id);
  return hasManyNodes(view) && isOther ? group : undefined;
}

/** The count may be that of the earlier write, which must not pass for this one's. */
export const waitingSubject = (moment: WriteMoment): Subject =>
  explainOtherGroup(moment) && awaitedGroup(moment)?.id === moment.group.id
    ? stuckSubject(moment, 'count', 'earlier write’s acks')
    : stuckSubject(moment, 'client', 'waiting client');

/** Returns null unless the act hit a node of the group that this write waits for. */
export function explainAwaitedNode(moment: WriteMoment, act: Act): string | null {
  const group = awaitedGroup(moment);
  const copy = 'target' in act && group?.segments.find(({ host }) => host === act.target);
  return copy
    ? `It waits for an earlier write in group ${copy.group}, which has a copy on ${copy.host}.`
    : null;
}
