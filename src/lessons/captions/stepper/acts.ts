import { withoutIdleSpares } from '../../../analysis/healing/idle-spares.ts';
import { describeHosts, machineResult, zoneResult } from '../../../analysis/wording/act-result.ts';
import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import type { ActOf, CommandOp, SlowdownOp } from '../../../scenario/acts/act-families.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { AZS } from '../../../sim/aurora/volume/topology.ts';
import type { NodeOrInstanceView } from '../../../status/components/nodes.ts';
import {
  claimStates,
  findInstanceView,
  findNodeOrInstance,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { hostsInZone } from '../../../status/components/zones.ts';
import type { Claim, Clause } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import { type PartId, partsOf, type Subject } from '../../../text/subject.ts';
import type { StepCaption } from '../library/step.ts';
import { claimDrop, droppedPart } from './latest-drop.ts';
import type { StepMoment } from './step-moment.ts';
import { failedHosts } from './step-moment.ts';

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

/** Several kills in one instant are one step, so the result lists the drawn nodes that have failed alike. */
function nodeResult(
  { view, placement }: StepMoment<unknown>,
  node: NodeOrInstanceView,
  act: Act,
): Clause {
  const drawn = AZS.flatMap((az) => withoutIdleSpares(view, placement, hostsInZone(view, az)));
  const alike = view.hosts.filter(
    (host) =>
      nodeStatus(host).name === nodeStatus(node).name &&
      (host.id === node.id || drawn.includes(host)),
  );
  return 'role' in node || isNodeReachable(node) || alike.length === 1
    ? { text: capitalize(machineResult(view, node, act)), claim: claimStates([node]) }
    : { text: capitalize(describeHosts(alike)), claim: claimStates(alike) };
}

/** Returns the result of an act as a clause, such as "A1 and B1 are down". */
function actResult(moment: StepMoment<unknown>, act: Act): Clause {
  const { view } = moment;
  if (isDropAct(act))
    return { text: `${capitalize(droppedMessageName(act))} is lost`, claim: claimDrop(act) };
  if (act.op === 'add-instance')
    return { text: `A new instance is starting in AZ ${act.az}`, claim: {} };
  if ('az' in act) {
    const isKill = act.op === 'crash-zone';
    const claim = isKill ? { zoneDown: act.az } : claimStates(hostsInZone(view, act.az));
    return { text: zoneResult(view, act), claim };
  }
  const node = findNodeOrInstance(view, 'target' in act ? act.target : null);
  return node ? nodeResult(moment, node, act) : { text: 'The cluster has changed', claim: {} };
}

const describeActResult = (moment: StepMoment<unknown>, act: Act): string =>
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
const actSubject = (moment: StepMoment<unknown>, act: Act): Subject => ({
  parts: [...new Set([...partsOfAct(act), ...failedParts(moment)])],
  label: nameTarget(moment, act),
  phrase: describeActResult(moment, act),
});

export interface ActAnswer extends Pick<StepCaption, 'id' | 'detail'> {
  /** A clause that follows the act's result in the headline. */
  readonly effect?: string;
  /** The default is the claim of the act's result. */
  readonly claim?: Claim;
}

/** Returns a caption whose headline is the result of the act, and which points at what it hit. */
export function actResultCaption(
  moment: StepMoment<unknown>,
  act: Act,
  { id, effect, detail, claim }: ActAnswer,
): StepCaption {
  const result = actResult(moment, act);
  const headline = effect ? `${result.text}: ${effect}.` : `${result.text}.`;
  return { id, headline, detail, claim: claim ?? result.claim, subject: actSubject(moment, act) };
}

/** Points at the part that waits, and at the failed nodes that it waits for. */
export const stuckSubject = (
  moment: StepMoment<unknown>,
  part: PartId,
  label: string,
): Subject => ({
  parts: [part, ...failedParts(moment)],
  label,
});
