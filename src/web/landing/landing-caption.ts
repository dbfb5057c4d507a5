import type { GroupQuorumStatus } from '../../analysis/history/group-status.ts';
import { nodesLeftText, WRITES_CONTINUE, WRITES_STOP } from '../../lessons/step-library/outage.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { classifyStorage, restartingHostIds } from '../../status/cluster/classify.ts';
import { describeWaitingWrites } from '../../status/cluster/describe-waiting-writes.ts';
import {
  describeBlockingRecord,
  describeHeldVdl,
} from '../../status/components/blocking-record.ts';
import { formatNodesWithVerb } from '../../status/components/node-names.ts';
import { isActiveWriter, isNodeReachable, nodeStatus } from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { downZoneIds, hasRunningInstance, zoneStatus } from '../../status/components/zones.ts';
import type { Clause } from '../../text/caption.ts';
import { formatList, plural, spellCount, spellNumber } from '../../text/format.ts';
import { partsOf } from '../../text/subject.ts';
import {
  type CaptionContext,
  claimNodesLeft,
  clickVerb,
  type LandingCaption,
  makeCaption,
  NO_CURRENT_NODE_TEXT,
  outageOf,
  pointAt,
  restartPrompt,
} from './captions/caption-parts.ts';
import { catchUpCaption, gapsCaption, reopenedCaption } from './captions/healing-captions.ts';
import {
  describeZoneInstances,
  failoverCaption,
  findLastAffectedReplica,
  lostCommitCaption,
  replicaBackCaption,
  replicaCaption,
  unreachableReplicas,
  writerCaption,
} from './captions/instance-captions.ts';
import { isCrashOrIsolation } from './timeline-marks.ts';

export type { Caption, CaptionContext, ClusterCaptionId } from './captions/caption-parts.ts';

const writeStatusText = ({ writesOk }: GroupQuorumStatus): string =>
  `writes ${writesOk ? 'continue' : 'stop'}`;
const writeQuorumText = ({ writeQuorum, copies }: GroupQuorumStatus): string =>
  `The write quorum is ${writeQuorum} of ${copies}.`;

/**
 * True if two write quorums can have no node in common, so that one can miss the other's writes.
 */
const canQuorumsBeDisjoint = ({ copies, writeQuorum }: GroupQuorumStatus): boolean =>
  2 * writeQuorum <= copies;

/**
 * Returns the caption shown before any fault. It explains the write quorum and prompts the user to
 * kill a node.
 */
function introCaption(context: CaptionContext): LandingCaption {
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
const staleNodesCaption = (status: GroupQuorumStatus): LandingCaption | null =>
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
  waiting: LandingCaption | null,
): LandingCaption | null {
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

/**
 * Returns the caption for storage nodes that are running but partitioned, or null if there are
 * none.
 */
function partitionCaption(context: CaptionContext): LandingCaption | null {
  const { view, group, quorumStatus } = context;
  const partitioned = view.hosts.filter(
    (node) =>
      nodeStatus(node).name === 'isolated' && group.segments.some(({ host }) => host === node.id),
  );
  const [first] = partitioned;
  if (!first) return null;
  const isZone = partitioned.length === 2 && partitioned.every(({ az }) => az === first.az);
  const names = isZone
    ? `Availability Zone ${first.az} is`
    : formatNodesWithVerb(partitioned.map(({ id }) => id));
  return makeCaption(
    'cluster.partitioned',
    {
      partitioned: partitioned.map(({ id }) => id),
      liveSegments: quorumStatus.reachable,
      canWrite: quorumStatus.writesOk,
    },
    `${names} partitioned: ${writeStatusText(quorumStatus)}.`,
    `The writer can reach ${spellCount(quorumStatus.reachable, 'node')}. ${writeQuorumText(quorumStatus)}`,
    pointAt(
      `partitioned: ${writeStatusText(quorumStatus)}`,
      ...partitioned.map(({ id }) => `machine:${id}` as const),
      'count',
    ),
    `${clickVerb(context)} ${partitioned.length > 1 ? 'a partitioned node' : first.id} to reconnect it.`,
  );
}

/**
 * Returns the zone that is down if all other zones are healthy, and null otherwise. This is the
 * failure that the six copies are designed to tolerate.
 */
function findOnlyDownZone(view: ClusterView): string | null {
  const unhealthyZones = view.zones.filter((zone) => zoneStatus(view, zone).name !== 'healthy');
  const [only] = downZoneIds(view);
  return unhealthyZones.length === 1 && only && !hasRunningInstance(view, only) ? only : null;
}

/**
 * Returns the name of the node or zone that the latest intervention restarted, or null if it did
 * something else.
 */
function lastRestarted({ interventions, group }: CaptionContext): Clause | null {
  const act = interventions.at(-1)?.act;
  if (act?.op === 'restore' && group.segments.some(({ host }) => host === act.target))
    return { text: act.target, claim: { up: [act.target] } };
  return act?.op === 'restore-zone' ? { text: `Availability Zone ${act.az}`, claim: {} } : null;
}

/** Returns the caption for when some storage nodes are down but a write quorum remains. */
function degradedCaption(context: CaptionContext): LandingCaption {
  const { view, group, quorumStatus } = context;
  const { reachable, writeQuorum } = quorumStatus;
  const zone = findOnlyDownZone(view);
  const {
    headline: continues,
    detail: rule,
    subject,
  } = WRITES_CONTINUE.caption({ ...outageOf(context), zone });
  const claim = { ...claimNodesLeft(reachable, true), writeQuorum };
  const restarted = lastRestarted(context);
  if (restarted) {
    const headline = `${restarted.text} is back: writes continue.`;
    return makeCaption(
      'cluster.node-back',
      { ...claim, ...restarted.claim, keepsCommits: true },
      headline,
      `${nodesUpText(reachable)} ${rule}`,
      subject,
      restartPrompt(context),
    );
  }
  if (reachable === writeQuorum && canQuorumsBeDisjoint(quorumStatus)) {
    const members = view.hosts.filter(({ id }) => group.segments.some(({ host }) => host === id));
    const ids = (isUp: boolean) =>
      members.filter((node) => isNodeReachable(node) === isUp).map(({ id }) => id);
    const prompt = `Kill ${formatList(ids(true))}. Restart ${formatList(ids(false))}. Then kill the writer.`;
    return makeCaption(
      'cluster.unsafe-quorum',
      { ...claim, up: ids(true), unreachable: ids(false) },
      continues,
      'The other nodes miss these writes.',
      subject,
      prompt,
    );
  }
  if (zone !== null) {
    const instances = describeZoneInstances(view, zone);
    return makeCaption(
      'cluster.zone-down',
      { ...claim, zoneDown: zone, ...instances?.claim },
      continues,
      `${nodesUpText(reachable)} ${instances?.text ?? rule}`,
      subject,
      'Kill one more.',
    );
  }
  if (reachable > writeQuorum)
    return makeCaption('cluster.nodes-down', claim, continues, rule, subject, 'Kill another.');
  return makeCaption(
    'cluster.bare-quorum',
    claim,
    `${nodesLeftText(reachable)}: just enough for a write quorum.`,
    `Every write now waits for the slowest of the ${spellNumber(reachable)}.`,
    { ...subject, label: `${reachable} left: just enough`, phrase: 'just enough' },
    'Kill one more.',
  );
}

const nodesUpText = (count: number): string =>
  `${spellCount(count, 'node')} ${plural(count, 'is', 'are')} up.`;

/** Returns the caption for when too few storage nodes remain for a write quorum. */
function writesStoppedCaption(context: CaptionContext): LandingCaption {
  const { reachable, copies, readQuorum, readsOk } = context.quorumStatus;
  const prompt = restartPrompt(context);
  const claim = claimNodesLeft(reachable, false);
  const { headline, detail, subject } = WRITES_STOP.caption(outageOf(context));
  const cachedOnly = 'Only pages already in a buffer cache can be read.';
  if (reachable === 0)
    return makeCaption(
      'cluster.all-down',
      { liveSegments: 0, canWrite: false },
      `All ${spellNumber(copies)} nodes are down.`,
      cachedOnly,
      pointAt('no storage left', 'nodes'),
      prompt,
    );
  if (!readsOk) {
    return makeCaption(
      'cluster.no-current-node',
      { ...claim, hasCurrentSegment: false, showsDurable: false },
      headline,
      `No running node has the latest writes. ${cachedOnly}`,
      subject,
      prompt,
    );
  }
  if (reachable < readQuorum)
    return makeCaption(
      'cluster.below-read-quorum',
      { ...claim, hasCurrentSegment: true, readQuorum },
      `${nodesLeftText(reachable)}: only reads still work.`,
      `A read asks one up-to-date node. Crash recovery would need a read quorum of ${spellNumber(readQuorum)}.`,
      { ...subject, label: `${reachable} left: reads only`, phrase: 'only reads' },
      prompt,
    );
  return makeCaption(
    'cluster.writes-stop',
    { ...claim, hasCurrentSegment: true, readQuorum, showsDurable: false },
    headline,
    detail,
    subject,
    prompt,
  );
}

/** Returns the caption for writes that wait although enough storage nodes are up, or else null. */
function waitingWritesCaption({ view, group }: CaptionContext): LandingCaption | null {
  if (!group.writesOk || !view.instances.some(isActiveWriter)) return null;
  if (group.health !== 'writes continue')
    return makeCaption(
      'cluster.links-cut',
      { hasWriter: true, missingSegments: 0 },
      'Links to storage are cut: writes stop.',
      'Too few acks reach the writer for a write quorum.',
      pointAt('too few acks arrive', 'count', 'wires'),
    );
  const status = describeWaitingWrites(view);
  return (
    status &&
    makeCaption(
      'cluster.writes-wait',
      status.claim,
      status.headline,
      status.detail,
      pointAt('writes wait', 'client', 'count'),
    )
  );
}

/** Returns the caption for the cluster's current state, worded for a first-time visitor. */
export function landingCaption(context: CaptionContext): LandingCaption {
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
  if (storage === WRITES_STOP.stop) return writesStoppedCaption(context);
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
  if (storage === WRITES_CONTINUE.stop) return degradedCaption(context);
  return healthyStorageCaption(context);
}

/** Returns the caption for a cluster that has a writer and all of its storage nodes. */
function healthyStorageCaption(context: CaptionContext): LandingCaption {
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
