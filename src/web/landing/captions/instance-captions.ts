import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { classifyWriter } from '../../../status/cluster/classify.ts';
import {
  describeRecoveryTimeout,
  findFailoverTarget,
} from '../../../status/cluster/failover-target.ts';
import { groupQuorumShortfall } from '../../../status/cluster/reachability.ts';
import {
  claimStates,
  currentWriter,
  findPreferredInstance,
  isComingOnline,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  isUp,
  nodeStatus,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import { findOutageZone } from '../../../status/components/zones.ts';
import type { Clause } from '../../../text/caption.ts';
import { FAILOVER_TIME_CAVEAT } from '../../../text/failover-time.ts';
import { capitalize, spellNumber } from '../../../text/format.ts';
import {
  type CaptionContext,
  claimNodesLeft,
  clickVerb,
  type LandingCaption,
  makeCaption,
  NO_CURRENT_NODE_TEXT,
  nodesLeftText,
  restartPrompt,
} from './caption-parts.ts';

/** Prompts the user to repair an instance, or its AZ if the instance cannot start without it. */
function repairPrompt(context: CaptionContext, instance: InstanceView, name: string): string {
  const outage = findOutageZone(context.view, instance.id);
  const verb = isUp(instance) ? 'reconnect' : 'restart';
  return `${clickVerb(context)} ${outage ? `AZ ${outage}` : name} to ${verb} it.`;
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
  const outage = findOutageZone(context.view, writer.id);
  const data = context.quorumStatus.readsOk ? 'Storage still has the data.' : NO_CURRENT_NODE_TEXT;
  const down = outage
    ? `Availability Zone ${outage} is down, and the writer was in it.`
    : `The writer is down. ${data}`;
  const headline = isUp(writer) ? 'The writer is running, but partitioned.' : down;
  const claim = {
    hasWriter: false,
    ...(isUp(writer) ? { partitioned: [writer.id] } : claimStates([writer])),
    ...(outage ? { zoneDown: outage } : { hasCurrentSegment: context.quorumStatus.readsOk }),
  };
  if (failoverTarget) {
    const { id, az } = failoverTarget;
    const failover = outage
      ? `The writer runs in one AZ, but its storage spans three. Failover will promote ${id} in AZ ${az}.`
      : 'Failover to a read replica begins once the writer has missed enough heartbeats.';
    const detail = isNodeRestarting(failoverTarget)
      ? `${id} is starting and will become the writer.`
      : failover;
    return makeCaption('cluster.writer-away', { ...claim, notDown: [id] }, headline, detail);
  }
  const prompt = repairPrompt(context, writer, 'the writer');
  return makeCaption(
    'cluster.writer-away',
    { ...claim, liveInstances: 0 },
    headline,
    'No read replica is available for failover.',
    prompt,
  );
}

/** Returns the caption for a failover whose target may give way to another instance, or null. */
function changingTargetCaption(view: ClusterView): LandingCaption | null {
  const { state, instance } = classifyWriter(view);
  if (state === 'recovering') {
    const detail =
      view.groups.some((group) => groupQuorumShortfall(view, group, instance) > 0) &&
      describeRecoveryTimeout(view, instance);
    return detail
      ? makeCaption(
          'cluster.recovery-cut-off',
          { recovering: instance.id },
          `${instance.id} cannot reach a write quorum.`,
          detail,
        )
      : null;
  }
  const preferred = findPreferredInstance(view);
  if (!preferred) return null;
  return makeCaption(
    'cluster.target-changed',
    { notDown: [preferred.id], hasWriter: false },
    `${preferred.id} is back and will become the writer.`,
    `It is ready sooner than ${view.control.failover?.target}, which is still being created.`,
  );
}

/** Returns the caption for the later phase of detection or of recovery, or null in other phases. */
function failoverPhaseCaption({ healing }: CaptionContext, successor: InstanceView | undefined) {
  if (!successor || isNodeRestarting(successor)) return null;
  if (healing?.kind === 'detecting')
    return makeCaption(
      'cluster.detecting',
      { notDown: [successor.id], hasWriter: false },
      'The writer’s heartbeats have stopped.',
      `The control plane waits a few seconds to be sure, then promotes ${successor.id}.`,
    );
  if (healing?.kind !== 'truncating') return null;
  return makeCaption(
    'cluster.log-end',
    { recovering: successor.id },
    'Recovery has found where the log ends.',
    'Storage keeps every change up to there, and new writes will follow it.',
  );
}

/**
 * Returns the caption for a writer outage, restart or failover, or null if the writer is reachable.
 */
export function writerCaption(context: CaptionContext): LandingCaption | null {
  const { view, quorumStatus } = context;
  const writer = currentWriter(view);
  // While the old writer is reachable, the caption describes storage, even if another instance is
  // recovering.
  if (!writer || isNodeReachable(writer)) return null;
  const { state, instance } = classifyWriter(view);
  const failoverTarget = findFailoverTarget(view);
  if ((state === 'recovering' || failoverTarget) && !quorumStatus.writesOk) {
    const { reachable, readQuorum, writeQuorum, copies } = quorumStatus;
    const outage = findOutageZone(view, writer.id);
    const subject = outage ? `The writer was in AZ ${outage}. A new one` : 'It';
    return makeCaption(
      'cluster.recovery-blocked',
      { ...claimNodesLeft(reachable, false), readQuorum, writeQuorum },
      `${nodesLeftText(reachable)}: a new writer cannot start.`,
      `${subject} needs ${readQuorum} of ${copies} nodes to find every commit, and ${writeQuorum} to reopen for writes.`,
      restartPrompt(context),
    );
  }
  const changing = changingTargetCaption(view);
  if (changing) return changing;
  const recoveryText = 'It asks a read quorum of storage nodes which redo records are durable.';
  const phase = failoverPhaseCaption(context, state === 'recovering' ? instance : failoverTarget);
  if (phase) return phase;
  if (state === 'unavailable') return writerUnavailableCaption(context, writer, failoverTarget);
  return instance === writer
    ? makeCaption(
        'cluster.writer-restarting',
        { starting: [writer.id] },
        'The writer is restarting.',
        recoveryText,
      )
    : makeCaption(
        'cluster.promoting',
        { starting: [instance.id] },
        `Failover: ${instance.id} is being promoted.`,
        recoveryText,
      );
}

/** Returns the caption for a recovery that lost an acknowledged commit. */
export const lostCommitCaption = ({ view }: CaptionContext): LandingCaption =>
  makeCaption(
    'cluster.commit-lost',
    { writer: currentWriter(view)?.id, keepsCommits: false },
    `${currentWriter(view)?.id} recovered, but a committed write is lost.`,
    'None of the storage nodes in its read quorum had that write.',
  );

/**
 * Returns the caption for a completed failover, or null if the original writer (W) is still the
 * writer.
 */
export function failoverCaption(context: CaptionContext): LandingCaption | null {
  const { view } = context;
  const writer = currentWriter(view)?.id;
  if (writer === 'W') return null;
  const down = unreachableReplicas(view).find(isDownOrDestroyed);
  // A failover skips the restart and DNS delays unless the scenario has a deployment. Only an
  // instance in a deployment has a size.
  const isShortened = writer?.startsWith('R') && !currentWriter(view)?.size;
  return makeCaption(
    'cluster.promoted',
    { writer, keepsCommits: true },
    `${writer} is now the writer. No commit was lost.`,
    isShortened
      ? `No data was copied. ${FAILOVER_TIME_CAVEAT}`
      : 'A failover copies no data, because the new writer uses the same storage.',
    down && `Restart ${down.id} as a read replica.`,
  );
}

/**
 * Returns the replica that the latest intervention acted on, if it is unreachable. After a failover,
 * a failed replica may have been the writer, so only one that is starting counts.
 */
export function findLastAffectedReplica({
  view,
  interventions,
}: CaptionContext): InstanceView | undefined {
  const act = interventions.at(-1)?.act;
  const replica = unreachableReplicas(view).find(
    ({ id }) => act && 'target' in act && act.target === id,
  );
  return replica && (currentWriter(view)?.id === 'W' || isComingOnline(replica))
    ? replica
    : undefined;
}

export const unreachableReplicas = (view: ClusterView): readonly InstanceView[] =>
  view.instances.filter((each) => each.role === 'replica' && !isNodeReachable(each));

/** Returns the caption for an unreachable replica. The caller checks that writes continue. */
export function replicaCaption(context: CaptionContext, replica: InstanceView): LandingCaption {
  const { view } = context;
  const headline = `Read replica ${replica.id} is ${nodeStatus(replica).label}: writes continue.`;
  const claim = { ...claimStates([replica]), replica: replica.id, canWrite: true };
  if (isComingOnline(replica))
    return makeCaption(
      'cluster.replica-away',
      claim,
      headline,
      'It copies no data, because it reads the same storage as the writer.',
    );
  const hasOther = runningReplicas(view).some(isNodeReachable);
  const failover = hasOther
    ? 'and another replica is ready for failover'
    : 'but no replica is ready for failover now';
  const detail = `It is not part of the write quorum, ${failover}.`;
  return makeCaption(
    'cluster.replica-away',
    { ...claim, liveInstances: hasOther ? { min: 2 } : 1 },
    headline,
    detail,
    repairPrompt(context, replica, replica.id),
  );
}

/** Returns the caption for a replica that the latest intervention restarted, once it is running. */
export function replicaBackCaption({ view, interventions }: CaptionContext): LandingCaption | null {
  const act = interventions.at(-1)?.act;
  if (act?.op !== 'restore' || unreachableReplicas(view).length > 0) return null;
  if (!runningReplicas(view).some(({ id }) => id === act.target)) return null;
  return makeCaption(
    'cluster.replica-back',
    { replica: act.target, up: [act.target] },
    `${act.target} is back as a read replica.`,
    'It follows the writer’s redo stream, and reads pages from the same storage.',
  );
}

/** Returns a sentence about the instances that an AZ's outage took down, or null if it had none. */
export function describeZoneInstances(view: ClusterView, az: string): Clause | null {
  const down = view.instances.filter((each) => each.az === az && isDownOrDestroyed(each));
  const [first] = down;
  if (!first) return null;
  const writer = currentWriter(view);
  if (writer && writer.id !== 'W')
    return {
      text: `${writer.id} in AZ ${writer.az} is now the writer.`,
      claim: { writer: writer.id },
    };
  const subject =
    down.length > 1
      ? `${spellNumber(down.length)} read replicas were`
      : `read replica ${first.id} was`;
  return { text: `${capitalize(subject)} also in AZ ${az}.`, claim: claimStates(down) };
}
