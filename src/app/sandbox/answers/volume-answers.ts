/** Answers the acts that damage, maintain, grow or restore the volume. */

import { describeCause } from '../../../analysis/wording/causes.ts';
import { patchCaption } from '../../../lessons/captions/cluster/writer-captions.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import { whyCannotPatchInstance } from '../../../scenario/acts/preconditions.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';
import {
  claimStates,
  findInstanceView,
  hasManyNodes,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { isGrowing } from '../../../status/components/services.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { formatClockTime } from '../../../text/time.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  CONTROL_PLANE_PART,
  hostOfTarget,
  unchanged,
} from './answer.ts';

const segmentsAt = ({ groups }: ClusterView, target: string) =>
  groups.flatMap(({ segments }) => segments.filter(({ id, host }) => [id, host].includes(target)));

function corruptAnswer({ target, page }: ActOf<'corrupt'>, facts: AnswerFacts): Answer {
  const { view } = facts;
  const [segment] = segmentsAt(view, target);
  const node = hostOfTarget(facts, target);
  const part = `machine:${node}` as const;
  const group =
    segment?.kind === 'full' && isSegmentDataIntact(view, segment) && view.groups[segment.group];
  if (!group || page < group.firstPage || page > group.lastPage)
    return unchanged('there is no such page', `${node} holds no such copy of page ${page}.`, part);
  const state = segment.damage.find((each) => each.page === page)?.state;
  const base = { claim: { corruptPage: { node, page, isCorrupt: !!state } }, parts: [part] };
  if (!state)
    return {
      ...base,
      id: 'page-sound',
      result: `Page ${page} on ${node} is intact again`,
      detail: 'A good version has taken the place of the corrupt one.',
    };
  return {
    ...base,
    id: 'page-corrupt',
    result: `Page ${page} on ${node} is corrupt`,
    ...(state === 'unnoticed'
      ? {
          effect: 'not detected yet',
          detail:
            'The node checks a page’s checksum whenever it uses the page, and in a background scrub.',
        }
      : {
          effect: 'its checksum failed',
          detail: 'The node stops using that version, and asks a peer for a good one.',
        }),
  };
}

function replaceAnswer({ target }: ActOf<'replace'>, facts: AnswerFacts): Answer {
  const { view, before } = facts;
  const node = hostOfTarget(facts, target);
  const part = `machine:${node}` as const;
  const old = segmentsAt(before(), target);
  const places = old.flatMap(
    ({ group, slot }) => view.groups[group]?.places.find((each) => each.slot === slot) ?? [],
  );
  const [first] = places;
  if (!first) return unchanged('there is nothing to replace', `${node} holds no such copy.`, part);
  const copying = places.find(({ replacement }) => replacement)?.replacement?.host;
  if (copying)
    return {
      id: 'replacing',
      result: `${copying} is replacing ${node}`,
      concernsWrites: true,
      detail: 'The old copy stays a member until the new one is complete.',
      claim: { holders: [copying, node] },
      parts: [`machine:${copying}`, part],
    };
  const isRequested = old.every(
    ({ group }) => view.groups[group]?.membershipEpoch === before().groups[group]?.membershipEpoch,
  );
  if (places.some(({ segment }) => old.some(({ id }) => id === segment)))
    return {
      id: 'not-replaced',
      result: isRequested
        ? `A replacement for ${node} is requested`
        : `${node} still holds its copy`,
      detail:
        'A replacement needs a spare node in its AZ and a read quorum. It is called off if a suspected node responds.',
      claim: { holders: [node] },
      parts: [part],
    };
  const successor = hostOfTarget(facts, first.segment);
  return {
    id: 'replaced',
    result: `${successor} has a new copy`,
    concernsWrites: true,
    detail: `It was rebuilt from its peers, and replaces the copy that ${node} held.`,
    claim: { holders: [successor] },
    parts: [`machine:${successor}`],
  };
}

function writerPatchAnswer(id: string, { view, before }: AnswerFacts): Answer {
  const patch = findInstanceView(view, id)?.patch;
  const part = `machine:${id}` as const;
  const base = { id: 'writer-patch', yieldsTo: [`names ${id}`], parts: [part] } as const;
  if (patch) {
    const condition = { kind: 'patch', writes: 'commit', writer: id, ...patch } as const;
    const { detail, claim } = patchCaption(condition);
    return { ...base, result: describeCause(condition), detail, claim };
  }
  const refusal = whyCannotPatchInstance(before(), id);
  if (refusal) return unchanged('it cannot be patched', refusal, part);
  // The view forgets a patch soon, but the patch's restart has opened a new epoch.
  const isPatched = view.endpoint.writer === id && view.volume.epoch > before().volume.epoch;
  return {
    ...base,
    result: isPatched ? 'The writer is patched' : 'The writer’s patch did not finish',
    concernsWrites: true,
    detail: 'A patch waits until no transaction is open, and keeps the sessions connected.',
    claim: {},
  };
}

function patchAnswer({ target }: ActOf<'patch'>, facts: AnswerFacts): Answer {
  if (isInstanceId(target)) return writerPatchAnswer(target, facts);
  const { hosts, control } = facts.view;
  const nodes = hosts.filter(({ id, az }) => [id, az].includes(target));
  const isZone = nodes[0]?.az === target;
  const waiting = nodes.some(({ patching }) => patching)
    ? 'is being patched'
    : 'is in the patch queue';
  const ended = nodes.every(isNodeReachable) ? 'is patched' : 'is not fully patched';
  return {
    id: 'patch',
    result: `${isZone ? 'AZ ' : ''}${target} ${nodes.some(({ id }) => control.patching.includes(id)) ? waiting : ended}`,
    concernsWrites: true,
    detail: 'Running nodes restart one at a time, so a patch takes away only one copy.',
    claim: claimStates(nodes),
    parts: [`${isZone ? 'zone' : 'machine'}:${target}`],
  };
}

function zoneExclusionAnswer(
  { az, on }: ActOf<'extended-loss'>,
  { view, before }: AnswerFacts,
): Answer {
  const part = `zone:${az}` as const;
  if (view.control.withoutZone === before().control.withoutZone)
    return unchanged(
      'the quorum stays as it is',
      on
        ? 'Only a quorum of 4 of 6 can leave out an AZ, and only one at a time.'
        : `AZ ${az} was not left out.`,
      part,
    );
  const [writeQuorum, copies] = on ? [3, 4] : [4, 6];
  const isDone = view.groups.every((group) => group.copies === copies && 'k' in group.write);
  return isDone
    ? {
        id: 'quorum-changed',
        result: `AZ ${az} ${on ? 'is left out' : 'counts again'}`,
        effect: `a write needs ${writeQuorum} of ${copies}`,
        detail: `The quorum counts the nodes of ${on ? 'the other two' : 'all three'} AZs.`,
        claim: { writeQuorum, copies },
        parts: [part, 'count'],
      }
    : {
        id: 'quorum-changing',
        result: `AZ ${az} is ${on ? 'leaving' : 'rejoining'} the quorum`,
        detail: `The write quorum becomes ${writeQuorum} of ${copies} once enough of those nodes are up to date.`,
        claim: {},
        parts: [part, 'count'],
      };
}

function growAnswer({ count = 1 }: ActOf<'grow'>, { view, before, network }: AnswerFacts): Answer {
  const groups = view.groups.length;
  const { groupCount } = view.control;
  const hasGrown = groupCount > before().control.groupCount && !isGrowing(view);
  // Only a running writer adopts the new groups, and the picture shows no others.
  const isAdopted = hasGrown && groups === groupCount;
  if (!hasGrown && groupCount >= network.cluster.config.maxGroups)
    return unchanged(
      'the volume is at its limit',
      `This run allows ${formatCount(groupCount, 'protection group')}.`,
      'nodes',
      { groups },
    );
  const nodes = view.groups.at(-1)?.segments.map(({ host }) => host) ?? [];
  if (isAdopted && count === 1 && hasManyNodes(view))
    return {
      id: 'grown',
      result: `The volume has a new group, number ${groups - 1}`,
      concernsWrites: true,
      detail: `Its copies are on ${formatList(nodes)}. It adds 10 GB, and no data has to move.`,
      claim: { groups, holders: nodes },
      parts: partsOf('machine', nodes),
    };
  const grew = isAdopted ? `grew to ${groups} groups` : 'has grown';
  return {
    id: hasGrown ? 'grown' : 'growing',
    facts: hasGrown ? [] : ['growing'],
    result: `The volume ${hasGrown ? grew : 'is growing'}`,
    effect: 'no data has to move',
    detail: 'A new protection group adds 10 GB, with its own copies and its own quorum.',
    claim: { groups },
    parts: hasGrown ? ['nodes'] : [CONTROL_PLANE_PART, 'nodes'],
  };
}

function restoreAnswer(
  { toUs }: ActOf<'restore-volume'>,
  { view: { store, restored } }: AnswerFacts,
): Answer {
  if (!store) return unchanged('there is no backup', 'Backups are off in this run.', 'nodes');
  const isOpen = restored?.state === 'open';
  const contents = restored
    ? `It has the data as of ${formatClockTime(restored.asOfUs)}. `
    : `The request is for the data as of ${formatClockTime(toUs)}. `;
  return {
    id: isOpen ? 'restored' : 'restoring',
    result: isOpen ? 'The restored volume is ready' : 'A backup is being restored',
    detail: `${contents}A restore makes a new volume, and leaves this one as it is.`,
    claim: { hasRestoredVolume: isOpen },
    parts: [restored ? 'service:restored' : 'service:S3'],
  };
}

export const VOLUME_ANSWERS = {
  corrupt: corruptAnswer,
  replace: replaceAnswer,
  patch: patchAnswer,
  'extended-loss': zoneExclusionAnswer,
  grow: growAnswer,
  'restore-volume': restoreAnswer,
} satisfies Partial<Answerers>;
