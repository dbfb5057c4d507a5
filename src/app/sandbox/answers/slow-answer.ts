import { SLOW_WRITER_TEXT, SLOWER } from '../../../lessons/captions/cluster/wait-captions.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { fastMembers, findSlowedGroup } from '../../../status/cluster/reachability.ts';
import {
  currentWriter,
  findHostView,
  findNodeOrInstance,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import { plural, spellCount, spellNumber } from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { partsOf } from '../../../text/subject.ts';
import {
  type Answer,
  type AnswerFacts,
  groupOn,
  nameOf,
  spareAnswer,
  unchanged,
} from './answer.ts';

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

export function slowAnswer(act: ActOf<'slow'>, facts: AnswerFacts): Answer {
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
