import type { GroupQuorumStatus } from '../../analysis/history/group-status.ts';
import { WRITES_CONTINUE, WRITES_STOP } from '../../lessons/captions/library/outage.ts';
import { classifyStorage, restartingHostIds } from '../../status/cluster/classify.ts';
import {
  describeBlockingRecord,
  describeHeldVdl,
} from '../../status/components/blocking-record.ts';
import { formatNodesWithVerb } from '../../status/components/node-names.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { spellCount, spellNumber } from '../../text/format.ts';
import { partsOf } from '../../text/subject.ts';
import {
  type CaptionContext,
  clickVerb,
  makeCaption,
  NO_CURRENT_NODE_TEXT,
  pointAt,
  type SandboxCaption,
} from './captions/caption-parts.ts';
import { catchUpCaption, gapsCaption, reopenedCaption } from './captions/healing-captions.ts';
import {
  failoverCaption,
  findLastAffectedReplica,
  lostCommitCaption,
  replicaBackCaption,
  replicaCaption,
  unreachableReplicas,
  writerCaption,
} from './captions/instance-captions.ts';
import {
  canQuorumsBeDisjoint,
  degradedCaption,
  partitionCaption,
  waitingWritesCaption,
  withGroupName,
  writesStoppedCaption,
} from './captions/outage-captions.ts';
import { isCrashOrIsolation } from './timeline-marks.ts';

export type { Caption, CaptionContext, ClusterCaptionId } from './captions/caption-parts.ts';

/**
 * Returns the caption shown before any fault. It explains the write quorum and prompts the user to
 * kill a node.
 */
function introCaption(context: CaptionContext): SandboxCaption {
  const { copies, writeQuorum } = context.quorumStatus;
  const sends = `sends each redo record to ${spellCount(copies, 'storage node')}`;
  const acks = spellCount(writeQuorum, 'ack');
  const kill = `${clickVerb(context)} any node to kill it.`;
  if (writeQuorum === 4 && copies === 6)
    return makeCaption(
      'cluster.healthy',
      { liveSegments: copies, writeQuorum },
      context.isHome ? 'Write a word. Crash the database. Read it back.' : `Aurora ${sends}.`,
      context.isHome
        ? 'Aurora sends each change to six storage nodes, and commits when four have it.'
        : 'A record is one change. Four copies make it durable.',
      undefined,
      kill,
    );
  return makeCaption(
    'cluster.other-quorum',
    { copies, writeQuorum },
    `What if the write quorum were ${writeQuorum} of ${copies}?`,
    `The writer ${sends} and commits after ${acks}.`,
    undefined,
    canQuorumsBeDisjoint(context.quorumStatus)
      ? `Kill any ${spellCount(writeQuorum, 'node')}.`
      : kill,
  );
}

/** Returns the caption for a write quorum of nodes that all missed the latest writes, or null. */
const staleNodesCaption = (status: GroupQuorumStatus): SandboxCaption | null =>
  status.writesOk && status.reachable < status.copies && canQuorumsBeDisjoint(status)
    ? makeCaption(
        'cluster.only-stale-nodes',
        { hasCurrentSegment: false },
        NO_CURRENT_NODE_TEXT,
        'Gossip cannot copy them from the failed nodes.',
        pointAt('the latest writes are missing', 'logs'),
        'Kill the writer.',
      )
    : null;

/**
 * Returns the caption for storage nodes that are restarting or catching up, or null if there are
 * none.
 */
function nodeRecoveryCaption(
  context: CaptionContext,
  hasRestartingNode: boolean,
  waiting: SandboxCaption | null,
): SandboxCaption | null {
  const { view, group, quorumStatus } = context;
  const behind = laggingSegments(group).map(({ host }) => host);
  const writeStatus =
    quorumStatus.writesOk && !quorumStatus.isWriteStalled
      ? (waiting?.headline ?? 'Writes continue.')
      : 'Writes wait for a write quorum.';
  if (hasRestartingNode)
    return makeCaption(
      'cluster.restarting',
      { restartingNodes: restartingHostIds(view) },
      `${formatNodesWithVerb(restartingHostIds(view))} restarting.`,
      `${writeStatus} Playback skips the wait.`,
      pointAt('restarting', ...partsOf('machine', restartingHostIds(view))),
    );
  // Gossip cannot bring a node up to date unless a reachable peer is.
  if (!quorumStatus.readsOk) return staleNodesCaption(quorumStatus);
  if (context.healing !== undefined) return catchUpCaption(context, writeStatus);
  return behind.length > 0 ? gapsCaption(behind, writeStatus) : null;
}

/** Returns the caption for the cluster's current state, worded for a first-time visitor. */
export function sandboxCaption(context: CaptionContext): SandboxCaption {
  const { view, group } = context;
  const storage = classifyStorage(view, group);
  const waiting = waitingWritesCaption(context);
  const priorityCaption =
    writerCaption(context) ??
    reopenedCaption(context) ??
    nodeRecoveryCaption(context, storage === 'restarting', waiting) ??
    waiting ??
    partitionCaption(context);
  if (priorityCaption) return priorityCaption;
  if (storage === WRITES_STOP.stop) return withGroupName(writesStoppedCaption(context), context);
  if (context.lostCommitCount > 0) return lostCommitCaption(context);
  const problem = view.application?.problem;
  if (problem)
    return makeCaption(
      'cluster.application-failing',
      { hasApplicationProblem: true, missingSegments: 0 },
      problem,
      'Storage has a write quorum.',
      pointAt('the application is failing', 'client'),
    );
  const affected = findLastAffectedReplica(context);
  if (affected) return replicaCaption(context, affected);
  if (storage === WRITES_CONTINUE.stop) return withGroupName(degradedCaption(context), context);
  return healthyStorageCaption(context);
}

/** Returns the caption for a cluster that has a writer and all of its storage nodes. */
function healthyStorageCaption(context: CaptionContext): SandboxCaption {
  const { view, quorumStatus, interventions, group } = context;
  const outcome = replicaBackCaption(context) ?? failoverCaption(context);
  if (outcome) return outcome;
  const [replica] = unreachableReplicas(view);
  if (replica) return replicaCaption(context, replica);
  const hadFault = interventions.some(
    ({ act }) =>
      isCrashOrIsolation(act) &&
      (!('target' in act) || group.segments.some(({ host }) => host === act.target)),
  );
  // Under a workload, such waits are brief, and the caption would flicker.
  const blocking =
    view.clients.every(({ kind }) => kind === 'console') && describeBlockingRecord(view);
  if (blocking)
    return makeCaption(
      'cluster.record-waits',
      { hasWriter: true, missingSegments: 0 },
      `${blocking}.`,
      describeHeldVdl(view),
      pointAt('waiting for acks', 'count', 'logs'),
    );
  if (!hadFault) return introCaption(context);
  return makeCaption(
    'cluster.all-back',
    { liveSegments: quorumStatus.copies },
    `All ${spellNumber(quorumStatus.copies)} nodes are up again.`,
    'They fetch any redo records they missed from their peers, by gossip.',
    undefined,
  );
}
