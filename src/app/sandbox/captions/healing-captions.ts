/** The captions of the phases in which a cluster heals. */

import { WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { sentence } from '../../../lessons/captions/cluster/caption-parts.ts';
import { describeWrites } from '../../../lessons/captions/cluster/condition-caption.ts';
import { AWAITS_QUORUM_TEXT } from '../../../lessons/captions/cluster/quorum-captions.ts';
import { restartingCaption } from '../../../lessons/captions/cluster/storage-captions.ts';
import { REOPENED } from '../../../lessons/captions/library/failover.ts';
import { CATCHING_UP, GAP_FILLED, GOSSIP_SENT } from '../../../lessons/captions/library/gossip.ts';
import { WRITES_RESUME } from '../../../lessons/captions/library/outage.ts';
import {
  blocksWrites,
  findCondition,
  findFailingClients,
  findHoldUp,
  isDataLoss,
} from '../../../status/cluster/condition.ts';
import { hostOf } from '../../../status/components/groups.ts';
import { hasManyNodes, isActiveWriter } from '../../../status/components/nodes.ts';
import { laggingSegments } from '../../../status/components/segment-lag.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import type { Caption, CaptionContext } from './caption-parts.ts';

function gapsCaption(
  { view }: CaptionContext,
  nodes: readonly string[],
  writeStatus: string,
): Caption {
  const caption = CATCHING_UP.caption({ nodes });
  const detail = hasManyNodes(view)
    ? 'Each copy asks a peer in its own group for any redo records that it missed.'
    : caption.detail;
  return {
    ...caption,
    id: 'cluster.catching-up',
    facts: ['nodes-rejoin'],
    detail: `${detail} ${writeStatus}`,
  };
}

const nodesOf = ({ view }: CaptionContext, ids: readonly string[]): readonly string[] =>
  view.hosts.flatMap(({ id, segments }) => (segments.some((each) => ids.includes(each)) ? id : []));

/** `writeStatus` is a sentence that says whether writes continue. */
function catchUpCaption(context: CaptionContext, writeStatus: string): Caption | null {
  const { healing, group } = context;
  switch (healing?.kind) {
    case CATCHING_UP.stop:
      return gapsCaption(context, nodesOf(context, healing.segments), writeStatus);
    case GOSSIP_SENT.stop: {
      const [from, to] = [hostOf(group, healing.peer), hostOf(group, healing.segment)];
      return { ...GOSSIP_SENT.caption({ ...healing, from, to }), id: 'cluster.gossip-sent' };
    }
    case GAP_FILLED.stop: {
      const node = hostOf(group, healing.segment);
      const caption = {
        ...GAP_FILLED.caption({ nodes: [node] }),
        id: 'cluster.gap-filled',
      } as const;
      const others = nodesOf(context, healing.others);
      if (others.length === 0) return caption;
      const detail = `${formatNodesWithVerb(others)} catching up in the same way.`;
      return { ...caption, headline: `Gossip has filled the gap on ${node}.`, detail };
    }
    case WRITES_RESUME.stop:
      return blocksWrites(context.diagnosis) || findFailingClients(context.diagnosis)
        ? null
        : { ...WRITES_RESUME.caption(), facts: ['writes-resume', 'all-nodes'] };
    default:
      return null;
  }
}

function writeStatusOf(context: CaptionContext): string {
  const { view, diagnosis } = context;
  const holdUp = findHoldUp(diagnosis);
  const awaitsQuorum = holdUp
    ? holdUp.writes === 'wait' && ['no-quorum', 'catching-up'].includes(holdUp.kind)
    : view.volume.blockingRecord ||
      (view.volume.vdl < view.volume.allocated &&
        diagnosis.groups.some(({ lagging }) => lagging.length > 0));
  // The headline already has the cause.
  if (holdUp?.kind === 'catching-up' && !awaitsQuorum)
    return sentence(WRITE_EFFECTS[holdUp.writes]);
  return awaitsQuorum ? AWAITS_QUORUM_TEXT : describeWrites(context);
}

function storagePhaseCaption(context: CaptionContext): Caption | null {
  const { diagnosis, group, healing } = context;
  const restarting = findCondition(diagnosis, 'nodes-restarting');
  if (restarting)
    return restartingCaption(restarting, `${writeStatusOf(context)} Playback skips the wait.`);
  // Gossip cannot bring a node up to date unless a reachable peer is.
  if (healing === null || !diagnosis.groups.every(({ servesReads }) => servesReads)) return null;
  if (healing) return catchUpCaption(context, writeStatusOf(context));
  const behind = laggingSegments(group).map(({ host }) => host);
  return behind.length > 0 ? gapsCaption(context, behind, writeStatusOf(context)) : null;
}

/** Returns null if the diagnosis has its own words for the phase, or something graver to report. */
export function healingCaption(context: CaptionContext): Caption | null {
  const { view, healing, diagnosis } = context;
  if (diagnosis.conditions.some(isDataLoss)) return null;
  const writer = view.instances.find(isActiveWriter)?.id;
  if (!writer) return null;
  if (healing?.kind !== 'reconnecting') return storagePhaseCaption(context);
  const hasOtherTrouble =
    findFailingClients(diagnosis) ||
    diagnosis.conditions.some((each) => blocksWrites(each) && each.kind !== 'reconnecting');
  return hasOtherTrouble
    ? null
    : {
        ...REOPENED.caption({ writer, isRestart: writer === 'W' }),
        id: 'cluster.reopened',
        facts: ['reopened'],
      };
}
