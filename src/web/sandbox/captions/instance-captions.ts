import {
  LOG_END,
  RECOVERY_BLOCKED,
  TAKEOVER,
  WRITER_DOWN,
} from '../../../lessons/captions/library/failover.ts';
import { nodesLeftText } from '../../../lessons/captions/library/outage.ts';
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
  makeCaption,
  NO_CURRENT_NODE_TEXT,
  outageOf,
  pointAt,
  restartPrompt,
  type SandboxCaption,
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
): SandboxCaption {
  const outage = findOutageZone(context.view, writer.id);
  const down = WRITER_DOWN.caption({ writer: writer.id, zone: outage });
  const data = context.quorumStatus.readsOk ? down.detail : NO_CURRENT_NODE_TEXT;
  const headline = isUp(writer) ? 'The writer is running, but partitioned.' : down.headline;
  const subject = isUp(writer)
    ? { ...down.subject, label: 'running, but partitioned' }
    : down.subject;
  const claim = {
    hasWriter: false,
    ...(isUp(writer) ? { partitioned: [writer.id] } : claimStates([writer])),
    ...(outage ? { zoneDown: outage } : { hasCurrentSegment: context.quorumStatus.readsOk }),
  };
  if (failoverTarget) {
    const { id, az } = failoverTarget;
    const failover = outage
      ? `Its storage spans three AZs. Failover will promote ${id} in AZ ${az}.`
      : `${data} Failover begins after a few missed heartbeats.`;
    const detail = isNodeRestarting(failoverTarget)
      ? `${id} is starting and will become the writer.`
      : failover;
    return makeCaption(
      'cluster.writer-away',
      { ...claim, notDown: [id] },
      headline,
      detail,
      subject,
    );
  }
  const prompt = repairPrompt(context, writer, 'the writer');
  return makeCaption(
    'cluster.writer-away',
    { ...claim, liveInstances: 0 },
    headline,
    `${data} No read replica is available for failover.`,
    subject,
    prompt,
  );
}

/** Returns the caption for a failover whose target may give way to another instance, or null. */
function changingTargetCaption(view: ClusterView): SandboxCaption | null {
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
          pointAt('cannot reach enough nodes', `machine:${instance.id}`),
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
    pointAt('will become the writer', `machine:${preferred.id}`),
  );
}

/** Returns the caption for the later phase of detection or of recovery, or null in other phases. */
function failoverPhaseCaption(
  { view, healing }: CaptionContext,
  successor: InstanceView | undefined,
): SandboxCaption | null {
  if (!successor || isNodeRestarting(successor)) return null;
  if (healing?.kind === 'detecting')
    return makeCaption(
      'cluster.detecting',
      { notDown: [successor.id], hasWriter: false },
      'The writer’s heartbeats have stopped.',
      `The control plane waits a few seconds to be sure, then promotes ${successor.id}.`,
      pointAt('no heartbeats', `machine:${view.endpoint.writer}`, `machine:${successor.id}`),
    );
  if (healing?.kind !== 'truncating') return null;
  return { ...LOG_END.caption({ writer: successor.id }), id: 'cluster.log-end' };
}

/**
 * Returns the caption for a writer outage, restart or failover, or null if the writer is reachable.
 */
export function writerCaption(context: CaptionContext): SandboxCaption | null {
  const { view, quorumStatus } = context;
  const writer = currentWriter(view);
  // While the old writer is reachable, the caption describes storage, even if another instance is
  // recovering.
  if (!writer || isNodeReachable(writer)) return null;
  const { state, instance } = classifyWriter(view);
  const failoverTarget = findFailoverTarget(view);
  if ((state === 'recovering' || failoverTarget) && !quorumStatus.writesOk) {
    const facts = outageOf(context);
    const caption = RECOVERY_BLOCKED.caption({
      ...facts,
      hasReadQuorum: facts.left >= facts.readQuorum,
    });
    const zone = findOutageZone(view, writer.id);
    return {
      ...caption,
      id: 'cluster.recovery-blocked',
      headline: `${nodesLeftText(facts.left)}: a new writer cannot start.`,
      detail: `${zone ? `The writer was in AZ ${zone}. ` : ''}${caption.detail}`,
      claim: { ...caption.claim, ...claimNodesLeft(facts.left, false) },
      prompt: restartPrompt(context),
    };
  }
  const changing = changingTargetCaption(view);
  if (changing) return changing;
  const phase = failoverPhaseCaption(context, state === 'recovering' ? instance : failoverTarget);
  if (phase) return phase;
  if (state === 'unavailable') return writerUnavailableCaption(context, writer, failoverTarget);
  const isRestart = instance === writer;
  return {
    ...TAKEOVER.caption({ writer: instance.id, isRestart }),
    id: isRestart ? 'cluster.writer-restarting' : 'cluster.promoting',
  };
}

/** Returns the caption for a recovery that lost an acknowledged commit. */
export const lostCommitCaption = ({ view }: CaptionContext): SandboxCaption =>
  makeCaption(
    'cluster.commit-lost',
    { writer: currentWriter(view)?.id, keepsCommits: false },
    `${currentWriter(view)?.id} recovered, but a committed write is lost.`,
    'None of the storage nodes in its read quorum had that write.',
    pointAt('a commit is missing', 'logs'),
  );

/**
 * Returns the caption for a completed failover, or null if the original writer (W) is still the
 * writer.
 */
export function failoverCaption(context: CaptionContext): SandboxCaption | null {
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
    down &&
      pointAt(
        'new writer, nothing lost',
        `machine:${writer}`,
        'nodes',
        'wires',
        'messages:redo',
        'messages:ack',
      ),
    down && `Restart ${down.id === 'W' ? 'the old writer' : down.id} as a read replica.`,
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
export function replicaCaption(context: CaptionContext, replica: InstanceView): SandboxCaption {
  const { view } = context;
  const headline = `Read replica ${replica.id} is ${nodeStatus(replica).label}: writes continue.`;
  const claim = { ...claimStates([replica]), replica: replica.id, canWrite: true };
  if (isComingOnline(replica))
    return makeCaption(
      'cluster.replica-away',
      claim,
      headline,
      'It copies no data, because it reads the same storage as the writer.',
      pointAt('not needed for a commit', `machine:${replica.id}`, 'count', 'client'),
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
    pointAt('not needed for a commit', `machine:${replica.id}`, 'count', 'client'),
    repairPrompt(context, replica, replica.id),
  );
}

/** Returns the caption for a replica that the latest intervention restarted, once it is running. */
export function replicaBackCaption({ view, interventions }: CaptionContext): SandboxCaption | null {
  const act = interventions.at(-1)?.act;
  if (act?.op !== 'restore' || unreachableReplicas(view).length > 0) return null;
  if (!runningReplicas(view).some(({ id }) => id === act.target)) return null;
  return makeCaption(
    'cluster.replica-back',
    { replica: act.target, up: [act.target] },
    `${act.target} is back as a read replica.`,
    'It copied no data, because it reads the same storage as the writer.',
    undefined,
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
