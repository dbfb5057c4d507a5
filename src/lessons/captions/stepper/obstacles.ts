/** Reads from the cluster's diagnosis what stands in a request's way. */
import type { Act } from '../../../sim/aurora/intervention.ts';
import { findCondition, findHoldUp } from '../../../status/cluster/condition.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';
import type { AnyMoment } from './step-moment.ts';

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
