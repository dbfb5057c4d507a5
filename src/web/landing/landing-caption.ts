import type { GroupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  classifyStorage,
  classifyWriter,
  restartingHostIds,
} from '../../status/cluster/classify.ts';
import { findFailoverTarget } from '../../status/cluster/failover-target.ts';
import { formatNodesWithVerb } from '../../status/components/node-names.ts';
import {
  currentWriter,
  isNodeReachable,
  isNodeRestarting,
  isUp,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { downZoneIds, findOutageZone, zoneStatus } from '../../status/components/zones.ts';
import { capitalize, plural, spellCount, spellNumber } from '../../text/format.ts';
import { isCrashOrIsolation } from './timeline-marks.ts';

/** The text below the picture: a headline and a second line. */
export interface Caption {
  readonly headline: string;
  readonly detail: string;
  /** A suggestion of what to kill, restart or reconnect next. It is shown after a power icon. */
  readonly prompt?: string;
}

/** The state of the cluster that a caption describes. */
export type CaptionState =
  | 'healthy'
  | 'other-quorum'
  | 'nodes-down'
  | 'bare-quorum'
  | 'unsafe-quorum'
  | 'zone-down'
  | 'writes-stop'
  | 'below-read-quorum'
  | 'no-current-node'
  | 'all-down'
  | 'partitioned'
  | 'restarting'
  | 'catching-up'
  | 'node-back'
  | 'all-back'
  | 'writer-away'
  | 'writer-restarting'
  | 'recovery-blocked'
  | 'promoting'
  | 'promoted'
  | 'commit-lost'
  | 'application-failing';

interface LandingCaption extends Caption {
  readonly state: CaptionState;
}

/** The inputs from which a caption is generated. */
export interface CaptionContext {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly quorumStatus: GroupQuorumStatus;
  /** The interventions applied up to the current position. */
  readonly interventions: readonly Intervention[];
  /** The number of acknowledged commits that were lost. */
  readonly lostCommitCount: number;
  /** If true, prompts say "Tap" instead of "Click". */
  readonly isTouch?: boolean;
}

const makeCaption = (
  state: CaptionState,
  headline: string,
  detail: string,
  prompt = '',
): LandingCaption => ({
  state,
  headline: capitalize(headline),
  detail: capitalize(detail),
  prompt,
});

const clickVerb = ({ isTouch }: CaptionContext): string => (isTouch ? 'Tap' : 'Click');
const restartPrompt = (context: CaptionContext): string =>
  `${clickVerb(context)} a failed node to restart it.`;
const nodesLeftText = (count: number): string => `${spellCount(count, 'node')} left`;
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
  const kill = `${clickVerb(context)} a node to kill it.`;
  if (writeQuorum === 4 && copies === 6)
    return makeCaption('healthy', `Aurora ${sends}.`, `${acks} make a write quorum.`, kill);
  return makeCaption(
    'other-quorum',
    `What if the write quorum were ${writeQuorum} of ${copies}?`,
    `The writer ${sends} and waits for ${acks}.`,
    canQuorumsBeDisjoint(context.quorumStatus)
      ? `Kill any ${spellCount(writeQuorum, 'node')}.`
      : kill,
  );
}

/**
 * Returns the caption for a writer that is down or partitioned, when no instance has started
 * recovery yet.
 */
function writerUnavailableCaption(
  context: CaptionContext,
  writer: InstanceView,
  failoverTarget: InstanceView | undefined,
): LandingCaption {
  const headline = isUp(writer)
    ? 'The writer is running, but partitioned.'
    : 'The writer is down. Storage still has the data.';
  if (failoverTarget) {
    const detail = isNodeRestarting(failoverTarget)
      ? `${failoverTarget.id} is starting and will become the writer.`
      : 'Failover to a read replica begins once the writer has missed enough heartbeats.';
    return makeCaption('writer-away', headline, detail);
  }
  const outage = findOutageZone(context.view, writer.id);
  const target = outage ? `AZ ${outage}` : 'the writer';
  const prompt = `${clickVerb(context)} ${target} to ${isUp(writer) ? 'reconnect' : 'restart'} it.`;
  return makeCaption('writer-away', headline, 'No read replica is available for failover.', prompt);
}

/**
 * Returns the caption for a writer outage, restart or failover, or null if the writer is reachable.
 */
function writerCaption(context: CaptionContext): LandingCaption | null {
  const { view, quorumStatus } = context;
  const writer = currentWriter(view);
  // While the old writer is reachable, the caption describes storage, even if another instance is
  // recovering.
  if (!writer || isNodeReachable(writer)) return null;
  const { state, instance } = classifyWriter(view);
  const failoverTarget = findFailoverTarget(view);
  if ((state === 'recovering' || failoverTarget) && !quorumStatus.writesOk) {
    const { reachable, readQuorum, writeQuorum, copies } = quorumStatus;
    return makeCaption(
      'recovery-blocked',
      `${nodesLeftText(reachable)}: a new writer cannot start.`,
      `It needs a read quorum (${readQuorum} of ${copies}) to recover, and a write quorum (${writeQuorum} of ${copies}) to resume.`,
      restartPrompt(context),
    );
  }
  const recoveryText = 'It asks a read quorum of storage nodes which redo records are durable.';
  if (state === 'unavailable') return writerUnavailableCaption(context, writer, failoverTarget);
  return instance === writer
    ? makeCaption('writer-restarting', 'The writer is restarting.', recoveryText)
    : makeCaption('promoting', `Failover: ${instance.id} is being promoted.`, recoveryText);
}

/** Returns the caption for a recovery that lost an acknowledged commit. */
const lostCommitCaption = ({ view }: CaptionContext): LandingCaption =>
  makeCaption(
    'commit-lost',
    `${currentWriter(view)?.id} recovered, but a committed write is lost.`,
    'None of the storage nodes in its read quorum had that write.',
  );

/**
 * Returns the caption for a completed failover, or null if the original writer (W) is still the
 * writer.
 */
function failoverCaption({ view }: CaptionContext): LandingCaption | null {
  const writer = currentWriter(view)?.id;
  if (writer === 'W') return null;
  return makeCaption(
    'promoted',
    `${writer} is now the writer. No commit was lost.`,
    'A failover copies no data, because all instances share the same storage.',
  );
}

/**
 * Returns the caption for storage nodes that are restarting or catching up, or null if there are
 * none.
 */
function nodeRecoveryCaption(
  { view, group, quorumStatus }: CaptionContext,
  hasRestartingNode: boolean,
): LandingCaption | null {
  const behind = laggingSegments(group).map(({ host }) => host);
  const writeStatus =
    quorumStatus.writesOk && !quorumStatus.isWriteStalled ? 'continue' : 'wait for a write quorum';
  const detail = `Writes ${writeStatus}. Playback speeds up in the meantime.`;
  if (hasRestartingNode)
    return makeCaption(
      'restarting',
      `${formatNodesWithVerb(restartingHostIds(view))} restarting.`,
      detail,
    );
  if (behind.length === 0) return null;
  return makeCaption(
    'catching-up',
    `${formatNodesWithVerb(behind)} catching up by gossip.`,
    detail,
  );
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
  const subject = isZone
    ? `Availability Zone ${first.az} is`
    : formatNodesWithVerb(partitioned.map(({ id }) => id));
  return makeCaption(
    'partitioned',
    `${subject} partitioned: ${writeStatusText(quorumStatus)}.`,
    `The writer can reach ${spellCount(quorumStatus.reachable, 'node')}. ${writeQuorumText(quorumStatus)}`,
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
  return unhealthyZones.length === 1 && only ? only : null;
}

/**
 * Returns the name of the node or zone that the latest intervention restarted, or null if it did
 * something else.
 */
function lastRestartedName({ interventions, group }: CaptionContext): string | null {
  const act = interventions.at(-1)?.act;
  if (act?.op === 'restore')
    return group.segments.some(({ host }) => host === act.target) ? act.target : null;
  return act?.op === 'restore-zone' ? `Availability Zone ${act.az}` : null;
}

/** Returns the caption for when some storage nodes are down but a write quorum remains. */
function degradedCaption(context: CaptionContext): LandingCaption {
  const { view, quorumStatus } = context;
  const { reachable, writeQuorum } = quorumStatus;
  const rule = writeQuorumText(quorumStatus);
  const restartedName = lastRestartedName(context);
  if (restartedName !== null) {
    const headline = `${restartedName} is back: writes continue.`;
    return makeCaption(
      'node-back',
      headline,
      `${nodesUpText(reachable)} ${rule}`,
      restartPrompt(context),
    );
  }
  const continues = `${nodesLeftText(reachable)}: writes continue.`;
  if (reachable === writeQuorum && canQuorumsBeDisjoint(quorumStatus)) {
    const prompt = 'Kill these, restart the others, then kill the writer.';
    return makeCaption('unsafe-quorum', continues, 'The other nodes miss these writes.', prompt);
  }
  const zone = findOnlyDownZone(view);
  if (zone !== null) {
    const headline = `Availability Zone ${zone} is down: writes continue.`;
    return makeCaption(
      'zone-down',
      headline,
      `${nodesUpText(reachable)} ${rule}`,
      'Kill one more.',
    );
  }
  if (reachable > writeQuorum) return makeCaption('nodes-down', continues, rule, 'Kill another.');
  return makeCaption(
    'bare-quorum',
    `${nodesLeftText(reachable)}: just enough for a write quorum.`,
    `Every write now waits for the slowest of the ${spellNumber(reachable)}.`,
    'Kill one more.',
  );
}

const nodesUpText = (count: number): string =>
  `${spellCount(count, 'node')} ${plural(count, 'is', 'are')} up.`;

/** Returns the caption for when too few storage nodes remain for a write quorum. */
function writesStoppedCaption(context: CaptionContext): LandingCaption {
  const { reachable, copies, readQuorum, readsOk } = context.quorumStatus;
  const prompt = restartPrompt(context);
  const cachedOnly = 'Only pages already in a buffer cache can be read.';
  if (reachable === 0)
    return makeCaption(
      'all-down',
      `All ${spellNumber(copies)} nodes are down.`,
      cachedOnly,
      prompt,
    );
  if (!readsOk) {
    const detail = `No running node has the latest writes. ${cachedOnly}`;
    return makeCaption(
      'no-current-node',
      `${nodesLeftText(reachable)}: writes stop.`,
      detail,
      prompt,
    );
  }
  if (reachable < readQuorum)
    return makeCaption(
      'below-read-quorum',
      `${nodesLeftText(reachable)}: below the read quorum of ${spellNumber(readQuorum)}.`,
      'A running instance can still read from an up-to-date node, but a new writer could not recover.',
      prompt,
    );
  const detail = `Nothing is lost. A read quorum (${readQuorum} of ${copies}) still has every committed write.`;
  return makeCaption('writes-stop', `${nodesLeftText(reachable)}: writes stop.`, detail, prompt);
}

/** Returns the caption for the cluster's current state, worded for a first-time visitor. */
export function landingCaption(context: CaptionContext): LandingCaption {
  const { view, quorumStatus, interventions, group } = context;
  const storage = classifyStorage(view, group);
  const priorityCaption =
    writerCaption(context) ??
    nodeRecoveryCaption(context, storage === 'restarting') ??
    partitionCaption(context);
  if (priorityCaption) return priorityCaption;
  if (storage === 'no-quorum') return writesStoppedCaption(context);
  if (context.lostCommitCount > 0) return lostCommitCaption(context);
  const problem = view.application?.problem;
  if (problem) return makeCaption('application-failing', problem, 'Storage has a write quorum.');
  if (storage === 'degraded') return degradedCaption(context);
  const promoted = failoverCaption(context);
  if (promoted) return promoted;
  const hadFault = interventions.some(
    ({ act }) =>
      isCrashOrIsolation(act) &&
      (!('target' in act) || group.segments.some(({ host }) => host === act.target)),
  );
  if (!hadFault) return introCaption(context);
  return makeCaption(
    'all-back',
    `All ${spellNumber(quorumStatus.copies)} nodes are up again.`,
    'They fetch any redo records they missed from their peers, by gossip.',
  );
}
