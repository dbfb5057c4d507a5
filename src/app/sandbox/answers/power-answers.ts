/** Answers the acts that take a machine or a zone out of service, or return it. */

import { machineResult, zoneResult } from '../../../analysis/wording/act-result.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import type { ClusterView, HostView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';
import {
  claimStates,
  currentWriter,
  findNodeOrInstance,
  hasManyNodes,
  isActiveWriter,
  isDownOrDestroyed,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { hostsInZone } from '../../../status/components/zones.ts';
import { spellCount } from '../../../text/format.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  groupOn,
  nameOf,
  spareAnswer,
  unchanged,
} from './answer.ts';
import { promotedAnswer } from './instance-answers.ts';

function describeDisk(view: ClusterView, node: HostView): string {
  const writes = hasManyNodes(view)
    ? `the writes to its ${spellCount(node.segments.length, 'group')}`
    : 'each new write';
  if (isDownOrDestroyed(node)) return `${node.id} keeps its disk, but misses ${writes}.`;
  return node.isolated
    ? `It keeps running, but misses ${writes}.`
    : `${node.id} asks its peers for any redo records that it missed.`;
}

function nodeAnswer(node: HostView, result: string, { view }: AnswerFacts): Answer {
  const { id } = node;
  const [group, claim] = [groupOn(view, id), claimStates([node])];
  if (!group) return spareAnswer(id, result, claim);
  const base = { result, concernsWrites: true, claim, parts: [`machine:${id}`] } as const;
  if (node.state === 'lost')
    return {
      ...base,
      id: 'destroyed',
      detail: `A restart cannot bring its ${hasManyNodes(view) ? 'copies' : 'copy'} back. That takes a repair from other nodes.`,
      claim: { destroyed: [id] },
    };
  if (group.segments.every((each) => each.host !== id || !isSegmentDataIntact(view, each)))
    return {
      ...base,
      id: 'empty',
      result: `${result}, but empty`,
      detail: 'Without a copy of the data, it does not count toward a quorum.',
    };
  // Among many nodes, the detail of several failures has more to explain.
  const isCrowded = hasManyNodes(view) && view.hosts.filter(isDownOrDestroyed).length > 1;
  return {
    ...base,
    id: 'node',
    yieldsTo: ['all-nodes', `names ${id}`],
    // The detail says how a kill differs from a destroyed disk.
    continues: !isCrowded && 'spare-copy',
    detail: describeDisk(view, node),
  };
}

function instanceAnswer(instance: InstanceView, result: string, facts: AnswerFacts): Answer {
  const { view, before } = facts;
  const { id } = instance;
  const writer = view.instances.find(isActiveWriter);
  if (writer && writer !== instance && currentWriter(before())?.id === id)
    return promotedAnswer(writer.id);
  const isWriter = currentWriter(view) === instance;
  return {
    id: isWriter ? 'writer' : 'replica',
    yieldsTo: isWriter ? ['writer-outage', `names ${id}`] : [`names ${id}`],
    result,
    concernsWrites: true,
    concernsReads: !isWriter,
    detail: isWriter
      ? 'The data is on the storage nodes, and not on the writer.'
      : 'A read replica is not part of the write quorum.',
    claim: claimStates([instance]),
    parts: [`machine:${id}`],
  };
}

function machineAnswer(
  act: ActOf<'crash' | 'restore' | 'isolate' | 'lose'>,
  facts: AnswerFacts,
): Answer {
  const { target } = act;
  const now = findNodeOrInstance(facts.view, target);
  if (!now) return unchanged('there is no such node', `${target} is not in this cluster.`, 'nodes');
  // The control plane of a deployment restarts a killed instance by itself.
  const isRemedy = act.op === 'restore' || (act.op === 'isolate' && !act.on);
  const was = isRemedy && isNodeReachable(now) && findNodeOrInstance(facts.before(), target);
  if (was && isNodeReachable(was) && nodeStatus(was) === nodeStatus(now))
    return unchanged(
      `${nameOf(facts.view, target)} is already up`,
      'It was running and connected.',
      `machine:${target}`,
      { up: [target] },
    );
  const result = machineResult(facts.view, now, act);
  return 'role' in now ? instanceAnswer(now, result, facts) : nodeAnswer(now, result, facts);
}

function zoneAnswer(
  act: ActOf<'crash-zone' | 'restore-zone' | 'isolate-zone'>,
  { view, before }: AnswerFacts,
): Answer {
  const { az } = act;
  const [hosts, part] = [hostsInZone(view, az), `zone:${az}` as const];
  const claim = claimStates(hosts);
  const names = [...hosts, ...view.instances].flatMap((each) =>
    each.az === az ? (`names ${each.id}` as const) : [],
  );
  const answer = (detail: string): Answer => ({
    id: 'zone',
    yieldsTo: ['all-nodes', 'node-back', 'healing', `names ${az}`, ...names],
    result: zoneResult(view, act),
    concernsWrites: true,
    concernsReads: view.instances.some((each) => each.az === az),
    detail,
    claim,
    parts: [part],
  });
  if (act.op === 'crash-zone') return answer('Its storage nodes miss each new write.');
  if ('on' in act && act.on) return answer('Its machines cannot reach the other AZs.');
  if (
    [...before().hosts, ...before().instances].every(
      (each) => each.az !== az || nodeStatus(each).name === 'healthy',
    )
  )
    return unchanged(`AZ ${az} is already up`, 'Its machines were running and connected.', part);
  return answer(
    'A node that has kept its copy asks its peers for the redo records that it missed.',
  );
}

export const POWER_ANSWERS = {
  crash: machineAnswer,
  restore: machineAnswer,
  isolate: machineAnswer,
  lose: machineAnswer,
  'crash-zone': zoneAnswer,
  'restore-zone': zoneAnswer,
  'isolate-zone': zoneAnswer,
} satisfies Partial<Answerers>;
