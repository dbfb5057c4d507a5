/** Answers the acts that delay, drop, duplicate or block messages. */

import { describeCause } from '../../../analysis/wording/causes.ts';
import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import {
  SLOW_WRITER_TEXT,
  SLOWER,
  waitCaption,
} from '../../../lessons/captions/cluster/wait-captions.ts';
import {
  describeDropRecovery,
  droppedPart,
} from '../../../lessons/captions/stepper/latest-drop.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import type { DropAct } from '../../../sim/aurora/intervention.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { CONTROL_PLANE_ID, isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { fastMembers, findSlowedGroup } from '../../../status/cluster/reachability.ts';
import {
  currentWriter,
  findHostView,
  findNodeOrInstance,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import { formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { type PartId, partsOf } from '../../../text/subject.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  groupOn,
  hostOfTarget,
  nameOf,
  spareAnswer,
  unchanged,
} from './answer.ts';

const TRAFFIC: readonly PartId[] = ['logs', 'wires', 'count', 'messages:redo', 'messages:ack'];

const share = (ppm: number): string => (ppm === 0 ? 'No' : `${ppm / 10_000}% of`);

const droppedAnswer = (act: DropAct): Answer => ({
  id: 'dropped',
  result: `${droppedMessageName(act)} was lost`,
  concernsWrites: true,
  detail: describeDropRecovery(act),
  claim: {},
  parts: [droppedPart(act)],
});

function dropNextAnswer({ target }: ActOf<'drop-next'>, facts: AnswerFacts): Answer {
  const id = hostOfTarget(facts, target);
  const name = nameOf(facts.view, id);
  const isPending = facts.network.dropNext.includes(target);
  return {
    ...(isPending
      ? { id: 'drop-armed', result: `The next message to ${name} will be lost` }
      : { id: 'dropped', result: `${name} missed a message`, concernsWrites: true }),
    detail: findHostView(facts.view, id)
      ? 'If that leaves a gap in its log, gossip can fill it.'
      : 'A later message or a retry makes up for it.',
    claim: {},
    parts: [`machine:${id}`],
  };
}

function describeCut(
  { from, to }: ActOf<'partition'>,
  { view, network, before }: AnswerFacts,
): string {
  if (!to.includes(CONTROL_PLANE_ID))
    return 'Messages in that direction are lost. The cut stops no machine.';
  const [was = '', now] = [currentWriter(before())?.id, currentWriter(view)?.id];
  if (!from.includes(was)) return 'Reads and writes do not pass through the control plane.';
  if (was !== now) return `Its heartbeats stopped arriving, and ${now} is now the writer.`;
  return network.cluster.config.detection.on
    ? 'It keeps running, but missed heartbeats lead to a failover.'
    : 'Automatic failover is off in this run, so it stays the writer.';
}

function partitionAnswer(act: ActOf<'partition'>, facts: AnswerFacts): Answer {
  const { from, to, on } = act;
  const { view } = facts;
  const list = (ids: readonly string[]): string =>
    (ids.length <= 2 && formatList(ids.map((id) => nameOf(view, id)))) ||
    spellCount(ids.length, 'machine');
  const drawn = [...new Set([...from, ...to])].filter((id) => findNodeOrInstance(view, id));
  return {
    id: on ? 'link-cut' : 'link-restored',
    result: `${list(from)} ${on ? 'cannot reach' : 'reconnected to'} ${list(to)}`,
    detail: on ? describeCut(act, facts) : 'The links in that direction are not cut any more.',
    claim: { links: { from, to, areCut: on } },
    parts: [...partsOf('machine', drawn), 'wires'],
  };
}

function lossAnswer({ ppm }: ActOf<'loss'>, { view }: AnswerFacts): Answer {
  const loss = { kind: 'message-loss', writes: 'delayed', ppm } as const;
  const { detail, claim } = waitCaption(view, loss);
  const words =
    ppm > 0
      ? { result: describeCause(loss), detail }
      : {
          result: 'No messages are lost at random',
          detail: 'Gossip fills any gaps that remain in the logs.',
        };
  return { id: 'loss', yieldsTo: ['message-loss'], ...words, claim, parts: TRAFFIC };
}

function slowInstanceAnswer({ target, on }: ActOf<'slow'>, { view }: AnswerFacts): Answer {
  const name = nameOf(view, target);
  const parts = partsOf('machine', [target]);
  if (!on)
    return {
      id: 'full-speed',
      result: `${name} runs at full speed`,
      detail: 'Its work and its messages take their usual time.',
      claim: { notSlow: [target] },
      parts,
    };
  const base = { result: `${name} is slow`, claim: { slow: [target] }, parts };
  return currentWriter(view)?.id === target
    ? {
        ...base,
        id: 'slow-writer',
        explains: 'slow-writer',
        effect: SLOWER,
        detail: SLOW_WRITER_TEXT,
      }
    : {
        ...base,
        id: 'slow-replica',
        effect: 'commits do not wait for it',
        detail:
          'Its lag rises, so its reads can see older rows. A replica is not part of the write quorum.',
      };
}

function slowNodeAnswer({ target, on }: ActOf<'slow'>, facts: AnswerFacts, own: GroupView): Answer {
  const slowed = findSlowedGroup(facts.view, facts.network.slow);
  const group = slowed ?? own;
  const fastCount = fastMembers(facts.view, group, facts.network.slow).length;
  const fast = fastCount === 0 ? 'no node is' : spellCount(fastCount, 'node is', 'nodes are');
  const write = facts.view.groups.length > 1 ? `A write to group ${group.id}` : 'A write';
  const detail =
    'k' in group.write
      ? `${write} needs the first ${spellNumber(minQuorumSize(group.write))} acks, and ${fast} at full speed.`
      : `The nodes at full speed ${slowed ? 'do not ' : ''}make a write quorum.`;
  const hasFastQuorum = !slowed;
  if (!on)
    return {
      id: 'full-speed',
      explains: 'slow-quorum',
      result: `${target} is fast again`,
      effect: slowed ? 'commits still wait for others' : 'no node holds up commits',
      detail,
      claim: { notSlow: [target], hasFastQuorum },
      parts: [`machine:${target}`, 'count'],
    };
  const slow = facts.view.hosts.flatMap((node) =>
    node.slow && !isDownOrDestroyed(node) ? node.id : [],
  );
  return {
    id: slowed ? 'slow-commits' : 'slow-node',
    explains: 'slow-quorum',
    result: `${formatNodesWithVerb(slow)} slow`,
    effect: slowed ? SLOWER : `commits do not wait for ${plural(slow.length, 'it', 'them')}`,
    detail,
    claim: { slow, hasFastQuorum },
    parts: [
      ...partsOf('machine', [...new Set([target, ...slow])]),
      'count',
      'messages:redo',
      'messages:ack',
    ],
  };
}

function slowAnswer(act: ActOf<'slow'>, facts: AnswerFacts): Answer {
  const { target, on } = act;
  const { view, before } = facts;
  const [machine, part] = [findNodeOrInstance(view, target), `machine:${target}` as const];
  if (machine && isDownOrDestroyed(machine))
    return unchanged(`${nameOf(view, target)} is down`, 'It restarts at full speed.', part, {
      down: [target],
    });
  if (isInstanceId(target)) return slowInstanceAnswer(act, facts);
  const [state, claim] = on
    ? ['slow', { slow: [target] }]
    : ['at full speed', { notSlow: [target] }];
  if (findHostView(before(), target)?.slow === on)
    return unchanged(
      `${target} is already ${state}`,
      'A simulated node has only two speeds.',
      part,
      claim,
    );
  const group = groupOn(view, target);
  return group
    ? slowNodeAnswer(act, facts, group)
    : spareAnswer(target, `${target} is ${state}`, claim);
}

export const NETWORK_ANSWERS = {
  slow: slowAnswer,
  'drop-next': dropNextAnswer,
  'drop-redo': droppedAnswer,
  'drop-ack': droppedAnswer,
  partition: partitionAnswer,
  loss: lossAnswer,
  duplicate: ({ ppm }) => ({
    id: 'duplicate',
    result: `${share(ppm)} messages arrive twice`,
    effect: 'the data is the same',
    detail: 'A storage node stores each redo record once, however often it arrives.',
    claim: { duplicatePercent: ppm / 10_000 },
    parts: TRAFFIC,
  }),
} satisfies Partial<Answerers>;
