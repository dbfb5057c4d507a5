import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import { instanceDisplayName } from '../../../analysis/wording/remedy.ts';
import type { ActOf, CommandOp, SlowdownOp } from '../../../scenario/acts/act-families.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, HostView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  claimStates,
  findInstanceView,
  findNodeOrInstance,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { findZoneView, zoneStatus } from '../../../status/components/zones.ts';
import type { Clause } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import { type PartId, partsOf, type Subject } from '../../../text/subject.ts';
import type { StepCaption } from '../library/step.ts';
import { claimDrop, droppedPart } from './latest-drop.ts';
import { describeHosts, failedHosts, type StepMoment } from './step-moment.ts';

/** Classifies the acts that count as steps of their own. Returns null for all others. */
export function stepActKind(act: Act): 'fault' | 'repair' | null {
  switch (act.op) {
    case 'crash':
    case 'crash-zone':
    case 'lose':
    case 'drop-redo':
    case 'drop-ack':
      return 'fault';
    case 'restore':
    case 'restore-zone':
    case 'add-instance':
      return 'repair';
    case 'isolate':
    case 'isolate-zone':
      return act.on ? 'fault' : 'repair';
    default:
      act satisfies ActOf<
        | CommandOp
        | SlowdownOp
        | 'partition'
        | 'drop-next'
        | 'loss'
        | 'duplicate'
        | 'control'
        | 'corrupt'
      >;
      return null;
  }
}

/** True if the act concerns a database instance, and no storage node. */
export const isInstanceAct = ({ view }: StepMoment<unknown>, act: Act): boolean =>
  act.op === 'add-instance' || ('target' in act && !!findInstanceView(view, act.target));

function nodeResult(view: ClusterView, node: HostView | InstanceView): Clause {
  const name = capitalize(instanceDisplayName(node.id));
  const claim = claimStates([node]);
  if (isNodeReachable(node)) return { text: `${name} is reconnected`, claim };
  const { name: status, label } = nodeStatus(node);
  if (!('role' in node)) {
    const hosts = view.hosts.filter((host) => nodeStatus(host).name === status);
    return { text: capitalize(describeHosts(hosts)), claim: claimStates(hosts) };
  }
  const isReplaced =
    node.id === 'W' && (view.control.failover?.target ?? view.endpoint.writer) !== 'W';
  return { text: `${isReplaced ? 'The old writer' : name} is ${label}`, claim };
}

/** Returns the result of an act as a clause, such as "A1 and B1 are down". */
export function actResult({ view }: StepMoment<unknown>, act: Act): Clause {
  if (isDropAct(act))
    return { text: `${capitalize(droppedMessageName(act))} is lost`, claim: claimDrop(act) };
  if (act.op === 'add-instance')
    return { text: `A new instance is starting in AZ ${act.az}`, claim: {} };
  const zone = 'az' in act && findZoneView(view, act.az);
  if (zone) {
    const claim =
      act.op === 'crash-zone'
        ? { zoneDown: zone.az }
        : claimStates(view.hosts.filter(({ az }) => az === zone.az));
    return { text: `AZ ${zone.az} is ${zoneStatus(view, zone).label}`, claim };
  }
  const node = findNodeOrInstance(view, 'target' in act ? act.target : null);
  return node ? nodeResult(view, node) : { text: 'The cluster has changed', claim: {} };
}

export const describeActResult = (moment: StepMoment<unknown>, act: Act): string =>
  actResult(moment, act).text;

/** Puts the result of the user's latest act, if there is one, before `text`. */
export const afterActResult = (moment: StepMoment<unknown>, text: string): string =>
  moment.act ? `${describeActResult(moment, moment.act)}. ${text}` : text;

/** Adds the result of the user's latest act to the claim of a caption that reports it. */
export const withActClaim = (moment: StepMoment<unknown>, caption: StepCaption): StepCaption =>
  moment.act
    ? { ...caption, claim: { ...actResult(moment, moment.act).claim, ...caption.claim } }
    : caption;

/** Mentions the user's latest act, unless the caption's list of failed nodes already reflects it. */
export function withActResult(
  moment: StepMoment<unknown>,
  caption: StepCaption,
  listsNodes = true,
): StepCaption {
  const { act, group } = moment;
  const isListed =
    listsNodes && group.segments.some(({ host }) => act && 'target' in act && host === act.target);
  if (!act || (isListed && !isDropAct(act))) return caption;
  return { ...caption, detail: afterActResult(moment, caption.detail) };
}

function partsOfAct(act: Act): readonly PartId[] {
  if (isDropAct(act)) return [droppedPart(act)];
  if ('az' in act) return [`zone:${act.az}`];
  return 'target' in act ? [`machine:${act.target}`] : [];
}

const failedParts = (moment: StepMoment<unknown>) =>
  partsOf(
    'machine',
    failedHosts(moment).map(({ id }) => id),
  );

function nameTarget(moment: StepMoment<unknown>, act: Act): string {
  if (isDropAct(act)) return act.op === 'drop-ack' ? 'lost ack' : 'lost redo';
  if ('az' in act) return `zone ${act.az}`;
  const isFault = stepActKind(act) === 'fault';
  // The label can stand at any of the failed nodes, so it must not name just one.
  if (isFault && !isInstanceAct(moment, act) && failedHosts(moment).length > 1)
    return 'failed nodes';
  // The rows are close together, so a node's label may have to stand on its neighbor.
  if ('target' in act && !isInstanceAct(moment, act))
    return `${act.target} ${isFault ? 'failed' : 'returns'}`;
  return `${isFault ? 'failed' : 'returning'} instance`;
}

/** Points at the part that the user's act hit. */
export const actSubject = (moment: StepMoment<unknown>, act: Act): Subject => ({
  parts: [...new Set([...partsOfAct(act), ...failedParts(moment)])],
  label: nameTarget(moment, act),
  phrase: describeActResult(moment, act),
});

/** Points at the part that waits, and at the failed nodes that it waits for. */
export const stuckSubject = (
  moment: StepMoment<unknown>,
  part: PartId,
  label: string,
): Subject => ({
  parts: [part, ...failedParts(moment)],
  label,
});
