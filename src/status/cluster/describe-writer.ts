import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Claim } from '../../text/caption.ts';
import { capitalize, formatCount } from '../../text/format.ts';
import {
  findInstanceView,
  findPreferredInstance,
  isDownOrDestroyed,
  isNodeRestarting,
  nodeStatus,
} from '../components/nodes.ts';
import { spellOrdinal } from '../components/ordinals.ts';
import { isControlPlaneUp } from '../components/services.ts';
import { findRecreationZone } from '../components/zones.ts';
import { classifyWriter, restartingHostIds } from './classify.ts';
import { hasWorkloadFound } from './describe-clients.ts';
import { describePatchStatus } from './describe-patch.ts';
import {
  describeRepairProgress,
  describeRestartingNodes,
  formatGroupSuffix,
  formatMoreSegments,
} from './describe-storage.ts';
import { describeRecoveryTimeout, findFailoverTarget } from './failover-target.ts';
import { canReachReadQuorum, reachableSegments } from './reachability.ts';
import { findRemedyOrBackup } from './remedy.ts';
import { repairProgressPercent } from './repair.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';
import {
  instanceDisplayName,
  RESTART_CONTROL_PLANE_ACTION,
  type SuggestedAction,
  suggestReconnect,
  suggestReconnectLinks,
  suggestRestartWithZone,
} from './suggested-actions.ts';

const blockedStatus = (
  id: string,
  claim: Claim,
  headline: string,
  detail: string,
  isWaiting: boolean,
  action: SuggestedAction | null = null,
): ClusterStatus => ({ id, headline, detail, claim, isWaiting, action, blocksWrites: true });

const FAILOVER_ACTION: SuggestedAction = {
  label: 'Fail over',
  act: { op: 'promote', target: null },
  target: 'control',
};

const capitalizedName = (id: string): string => capitalize(instanceDisplayName(id));

/**
 * True if recovery can advance without intervention: its current phase does not need more segments
 * than are reachable, or a reachable segment has not replied yet.
 */
function canRecoveryProgress({ view }: StatusContext, instance: InstanceView): boolean {
  const { recovery } = instance;
  if (!recovery || recovery.phase === 'claiming') return true;
  if (
    recovery.phase === 'polling' &&
    view.groups.every((group) => canReachReadQuorum(view, group, instance))
  )
    return true;
  return recovery.groups.some(({ id, answered }) => {
    const group = view.groups[id];
    return (
      group &&
      reachableSegments(view, group, instance).some((segment) => !answered.includes(segment.id))
    );
  });
}

/**
 * Describes an instance that is recovering the volume, including anything that blocks the recovery.
 */
function describeRecovery(context: StatusContext, instance: InstanceView): ClusterStatus {
  const { view, quorumShortfall, detection } = context;
  const subject = capitalizedName(instance.id);
  if (instance.isolated)
    return blockedStatus(
      'status.recovery-partitioned',
      { starting: [instance.id], partitioned: [instance.id] },
      `${subject} cannot recover the volume: it is partitioned.`,
      'After a timeout, the control plane tries another instance.',
      detection.on,
      suggestReconnect(instance.id),
    );
  if (quorumShortfall === 0) {
    // Lagging segments fetch missing records from their peers, so a partition between storage nodes
    // can stall recovery.
    const reconnectAction = view.hosts.some(({ cutFrom }) => cutFrom.length > 0)
      ? suggestReconnectLinks(view)
      : null;
    const detail = 'It asks a read quorum of segments where the redo log ends.';
    return blockedStatus(
      'status.recovering',
      { starting: [instance.id] },
      `${subject} is recovering the volume.`,
      detail,
      reconnectAction === null,
      reconnectAction,
    );
  }
  const starting = restartingHostIds(view);
  if (starting.length > 0)
    return blockedStatus(
      'status.recovery-awaits-restart',
      { starting: [instance.id], restartingNodes: starting },
      `${subject} cannot finish recovery: ${describeRestartingNodes(starting)}.`,
      'Until then, too few segments are available for a quorum.',
      true,
    );
  return describeMissingQuorum(context, instance);
}

/** Describes a recovering instance that can reach too few segments. */
function describeMissingQuorum(context: StatusContext, instance: InstanceView): ClusterStatus {
  const { view, group, quorumShortfall } = context;
  const subject = capitalizedName(instance.id);
  const groupSuffix = formatGroupSuffix(view, group);
  const { action, isWaiting } = findRemedyOrBackup(context);
  const starting = [instance.id];
  const timeout = describeRecoveryTimeout(view, instance);
  if (timeout)
    return blockedStatus(
      'status.recovery-cut-off',
      { starting },
      `${subject} cannot recover: it cannot reach a quorum.`,
      timeout,
      true,
      action,
    );
  const willProgress = isWaiting || canRecoveryProgress(context, instance);
  if (!canReachReadQuorum(view, group, instance)) {
    const headline = `${subject} cannot recover yet: it needs ${formatMoreSegments(quorumShortfall)}${groupSuffix}.`;
    return blockedStatus(
      'status.no-read-quorum',
      { starting, missingSegments: quorumShortfall },
      headline,
      'Without a read quorum, it cannot find every commit.',
      willProgress,
      action,
    );
  }
  const percent = repairProgressPercent(view, group);
  const cause = percent === null ? 'no write quorum' : 'repair is in progress';
  // Keep the headline short enough for two lines on a phone, even when a membership change combines
  // several quorums.
  const headline =
    quorumShortfall === 1 && 'k' in group.write
      ? `${subject} needs a ${spellOrdinal(group.write.k)} segment${groupSuffix} to reopen for writes.`
      : `${subject} cannot reopen yet: ${cause}${groupSuffix}.`;
  const detail =
    percent === null
      ? 'Finding every commit takes a read quorum, but reopening for writes takes a write quorum.'
      : describeRepairProgress(percent);
  return blockedStatus(
    'status.cannot-reopen',
    {
      starting,
      ...(percent === null ? { missingSegments: quorumShortfall } : { repairs: { min: 1 } }),
    },
    headline,
    detail,
    willProgress,
    action,
  );
}

/**
 * Suggests reconnecting or restarting `candidate`, the instance expected to become the writer. If
 * it needs neither, suggests restarting another instance that is down. Returns null if no instance
 * is down.
 */
function suggestInstanceRestore(
  view: ClusterView,
  candidate: InstanceView | undefined,
): SuggestedAction | null {
  if (candidate?.isolated) return suggestReconnect(candidate.id);
  const downInstance =
    candidate && isDownOrDestroyed(candidate) ? candidate : view.instances.find(isDownOrDestroyed);
  return downInstance ? suggestRestartWithZone(view, downInstance) : null;
}

/**
 * Returns a status if there is no instance to promote and the control plane cannot create one
 * because the writer's zone is unavailable. Returns null otherwise.
 */
function describeBlockedFailover(
  view: ClusterView,
  candidate: InstanceView | undefined,
): ClusterStatus | null {
  const writerZone = findRecreationZone(view);
  if (!writerZone?.unavailable || findFailoverTarget(view)) return null;
  const az = view.zones.find((zone) => !zone.unavailable && !zone.isFull)?.az;
  const create: SuggestedAction | undefined = az && {
    label: `Create an instance in AZ ${az}`,
    act: { op: 'add-instance', az },
    target: 'control',
  };
  return blockedStatus(
    'status.writer-zone-down',
    { hasWriter: false, ...(writerZone.unavailable === 'outage' && { zoneDown: writerZone.az }) },
    `No writer: Availability Zone ${writerZone.az} is ${writerZone.unavailable === 'outage' ? 'down' : 'partitioned'}.`,
    'There is no replica to promote.',
    false,
    create ?? suggestInstanceRestore(view, candidate),
  );
}

/** Describes a cluster that has no writer and in which no instance has started recovery. */
function describeMissingWriter(context: StatusContext): ClusterStatus {
  const { view, detection, quorumShortfall } = context;
  const { control, endpoint } = view;
  const candidate = findInstanceView(view, control.failover?.target ?? endpoint.writer);
  const storageAction = quorumShortfall > 0 ? findRemedyOrBackup(context).action : null;
  const preferred = findPreferredInstance(view);
  if (preferred)
    return blockedStatus(
      'status.target-changed',
      { hasWriter: false, notDown: [preferred.id] },
      `No writer: ${preferred.id} will be promoted.`,
      `It is ready sooner than ${candidate?.id}, which is still being created.`,
      true,
      storageAction,
    );
  if (candidate && isNodeRestarting(candidate)) {
    const detail = candidate.isNew
      ? 'Creating an instance takes much longer than promoting a replica.'
      : 'Next it asks a read quorum of segments where the redo log ends.';
    return blockedStatus(
      'status.writer-starting',
      { starting: [candidate.id] },
      `${capitalizedName(candidate.id)} is ${nodeStatus(candidate).label}.`,
      detail,
      true,
      storageAction,
    );
  }
  const blocked = describeBlockedFailover(view, candidate);
  if (blocked) return blocked;
  const failoverTarget = findFailoverTarget(view);
  const seconds = detection.instanceUs / 1_000_000;
  if (detection.on && failoverTarget)
    return blockedStatus(
      'status.failover-pending',
      { hasWriter: false, notDown: [failoverTarget.id] },
      `No writer: ${failoverTarget.id} will be promoted.`,
      `Failover starts after ${formatCount(seconds, 'second')} without a heartbeat, in case the network is just slow.`,
      true,
      // If storage lacks a quorum, suggest restoring it, because the promoted instance could not
      // open the volume.
      storageAction,
    );
  const detail = 'Storage still has every committed write.';
  return blockedStatus(
    'status.no-writer',
    { hasWriter: false },
    'No writer is available.',
    detail,
    detection.on,
    suggestInstanceRestore(view, candidate) ?? FAILOVER_ACTION,
  );
}

/**
 * True if a restarting instance can reopen the volume: storage has a quorum, the instance is not
 * partitioned, and no failover is in progress.
 */
const canReopenVolume = (
  { view, quorumShortfall }: StatusContext,
  { isolated }: InstanceView,
): boolean => quorumShortfall === 0 && !isolated && !view.control.failover;

/**
 * Describes why the cluster has no usable writer, and what it is waiting for. Returns null if a
 * writer is available.
 */
export function describeWriterStatus(context: StatusContext): ClusterStatus | null {
  const { view } = context;
  const { state, instance } = classifyWriter(view);
  const hasWriter = state === 'writing';
  if (hasWriter && (isControlPlaneUp(view) || hasWorkloadFound(view, instance))) return null;
  if (!isControlPlaneUp(view)) {
    const subject = hasWriter
      ? `Clients cannot find ${instanceDisplayName(instance.id)}`
      : 'No failover';
    const detail = 'The control plane chooses the writer and points the cluster endpoint at it.';
    return blockedStatus(
      'status.control-plane-down',
      { isControlPlaneUp: false, hasWriter },
      `${subject}: the control plane is down.`,
      detail,
      false,
      RESTART_CONTROL_PLANE_ACTION,
    );
  }
  if (instance?.patching && canReopenVolume(context, instance))
    return describePatchStatus(instance);
  return state === 'recovering'
    ? describeRecovery(context, instance)
    : describeMissingWriter(context);
}
