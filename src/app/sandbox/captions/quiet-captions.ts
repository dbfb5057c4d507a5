/** The captions of a cluster with a writer and all of its copies: the welcome, and what has healed. */

import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import { pointAt } from '../../../lessons/captions/cluster/caption-parts.ts';
import { withReaders } from '../../../lessons/captions/cluster/readers.ts';
import { isCrashOrIsolation } from '../../../scenario/acts/takes-offline.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { canQuorumsBeDisjoint, type GroupCopies } from '../../../status/cluster/group-copies.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import { spellCount, spellNumber } from '../../../text/format.ts';
import type { Caption, CaptionContext } from './caption-parts.ts';
import { clickVerb } from './prompts.ts';

function introCaption(context: CaptionContext, group: GroupCopies): Caption {
  const { copies, writeQuorum, rule } = group;
  const sends = `sends each redo record to ${spellCount(copies, 'storage node')}`;
  const prompt = `${clickVerb(context)} any node to kill it.`;
  if (writeQuorum !== 4 || copies !== 6)
    return {
      id: 'cluster.other-quorum',
      headline: `What if the write quorum were ${writeQuorum} of ${copies}?`,
      detail: `The writer ${sends} and commits after ${spellCount(writeQuorum, 'ack')}.`,
      claim: { copies, writeQuorum },
      prompt: canQuorumsBeDisjoint(group) ? `Kill any ${spellCount(writeQuorum, 'node')}.` : prompt,
    };
  if (context.breaksRules)
    return {
      id: 'cluster.broken-rule',
      headline: 'This run breaks Aurora’s rules on purpose.',
      detail: 'Its guarantees may not hold here.',
      claim: {},
      prompt,
    };
  const claim = { liveSegments: copies, writeQuorum };
  const welcome = context.welcome?.();
  if (welcome) return { prompt, ...welcome, claim: { ...claim, ...welcome.claim } };
  const detail = context.isHome
    ? 'Aurora sends each change to six storage nodes, and commits when four have it.'
    : 'A record is one change. Four copies make it durable.';
  return {
    id: 'cluster.healthy',
    facts: context.isHome ? ['welcome'] : [],
    headline: context.isHome
      ? 'Write a word. Crash the database. Read it back.'
      : `Aurora ${sends}.`,
    detail:
      rule === 'full-tail' ? `${detail} The three full copies alone are also a quorum.` : detail,
    claim,
    prompt,
  };
}

export const SAME_STORAGE_TEXT =
  'A failover copies no data, because the new writer uses the same storage.';

function promotedCaption(view: ClusterView, writer: string): Caption {
  const down = view.instances.find((each) => each.role === 'replica' && isDownOrDestroyed(each));
  return {
    id: 'cluster.promoted',
    headline: `${writer} is now the writer. No commit was lost.`,
    detail: SAME_STORAGE_TEXT,
    claim: { writer, keepsCommits: true },
    ...(down && {
      subject: pointAt(
        'new writer, nothing lost',
        `machine:${writer}`,
        'nodes',
        'wires',
        'messages:redo',
        'messages:ack',
      ),
      prompt: `Restart ${down.id === 'W' ? 'the old writer' : down.id} as a read replica.`,
    }),
  };
}

export function quietCaption(context: CaptionContext): Caption {
  const { view, diagnosis, interventions } = context;
  const [act, writer] = [interventions.at(-1)?.act, currentWriter(view)?.id];
  const isWhole = diagnosis.conditions.length === 0;
  if (isWhole && act?.op === 'restore' && runningReplicas(view).some(({ id }) => id === act.target))
    return withReaders(context, {
      id: 'cluster.replica-back',
      facts: [`shared with ${act.target}`],
      headline: `${act.target} is back as a read replica.`,
      detail: 'It copied no data, because it reads the same storage as the writer.',
      claim: { replica: act.target, up: [act.target] },
    });
  if (writer && writer !== 'W') return withReaders(context, promotedCaption(view, writer));
  const group = diagnosis.groups[context.group.id];
  if (!group) throw new Error('the picture shows a group that the volume does not have');
  const nodes = group.isAmongMany ? view.hosts.map(({ id }) => id) : group.nodes;
  const hadFault = interventions.some(
    ({ act }) =>
      isCrashOrIsolation(act) && (!('target' in act) || nodes.some((id) => id === act.target)),
  );
  if (!hadFault) return introCaption(context, group);
  return {
    id: 'cluster.all-back',
    facts: ['all-nodes', 'nodes-rejoin'],
    headline:
      view.groups.length > 1 || group.isAmongMany
        ? `Every group has its ${spellNumber(group.copies)} copies again.`
        : `All ${spellNumber(group.copies)} nodes are up again.`,
    detail: 'They fetch any redo records they missed from their peers, by gossip.',
    claim: { liveSegments: group.copies },
  };
}

/** During playback, replaces the welcome while the picture shows a read to which redo is applied. */
export function reconstructionCaption({ zones, writerId }: ClusterModel): Caption | null {
  const node = zones.flatMap(({ nodes }) => nodes).find(({ rebuild }) => rebuild);
  if (!node?.rebuild) return null;
  const { instance, applied, left, isCached } = node.rebuild;
  const records = applied.length + left.length;
  if (records === 0) return null;
  const reader = instance === writerId ? 'the writer' : 'the replica';
  return {
    id: isCached ? 'cluster.reconstructing-from-memory' : 'cluster.reconstructing',
    facts: ['welcome', 'reconstruction'],
    headline: 'Old page + redo = current page.',
    detail: isCached
      ? `For ${reader}, ${node.id} starts from the copy in its memory, and applies only ${spellCount(records, 'newer record')}.`
      : `For ${reader}, ${node.id} applies ${spellCount(records, 'record')} to a copy. The page on disk stays as it is.`,
    claim:
      applied.length > 0
        ? { served: { node: node.id, records, fromCache: isCached } }
        : { up: [node.id] },
  };
}
