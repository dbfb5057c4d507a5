/** Chooses the user's next step for the gravest condition, and says whether time alone helps. */

import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findInstanceView,
  isActiveWriter,
  isComingOnline,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  isUp,
  runningReplicas,
} from '../components/nodes.ts';
import { groupRepairs } from '../components/repair-outlook.ts';
import { isControlPlaneUp } from '../components/services.ts';
import { type Condition, findCondition, type Remedy, type RemedyAction } from './condition.ts';
import { findFailoverTarget } from './failover-target.ts';
import { connectedWriter, countGroupCopies, type GroupCopies } from './group-copies.ts';
import { reachableSegments } from './reachability.ts';
import {
  repairProgressPercent,
  replaceableSegments,
  suggestBackupRestore,
  suggestSegmentReplacement,
} from './repair.ts';
import {
  RESTART_CONTROL_PLANE_ACTION,
  suggestReconnect,
  suggestReconnectLinks,
  suggestRestartWithZone,
  suggestSegmentRestore,
} from './suggested-actions.ts';
import { findCandidate } from './writer-conditions.ts';

interface RemedyContext {
  readonly view: ClusterView;
  readonly conditions: readonly Condition[];
  readonly detectsFailures: boolean;
}

const NONE: Remedy = { action: null, isAutomatic: false };
const WAIT: Remedy = { action: null, isAutomatic: true };
const manual = (action: RemedyAction | null): Remedy => ({ action, isAutomatic: false });
const FAIL_OVER: RemedyAction = { act: { op: 'promote', target: null }, target: 'control' };

/** Restores the instance that is expected to become the writer, or else any that is down. */
function suggestInstanceRestore(view: ClusterView): RemedyAction | null {
  const candidate = findCandidate(view);
  if (candidate?.isolated) return suggestReconnect(candidate.id);
  const down = [candidate, ...view.instances].find((each) => each && isDownOrDestroyed(each));
  return down ? suggestRestartWithZone(view, down) : null;
}

function suggestRecovery(view: ClusterView): RemedyAction {
  const [target, successor] = [view.endpoint.writer, findFailoverTarget(view)];
  // Left to choose, the control plane may try a replica whose failure it has not noticed.
  return successor
    ? { ...FAIL_OVER, act: { op: 'promote', target: successor.id } }
    : { act: { op: 'crash', target }, target };
}

function noWriterRemedy({ failover }: Condition<'no-writer'>, context: RemedyContext): Remedy {
  const { view } = context;
  switch (failover) {
    case 'no-control-plane':
      return manual(RESTART_CONTROL_PLANE_ACTION);
    case 'no-zone': {
      const az = view.zones.find((zone) => !zone.unavailable && !zone.isFull)?.az;
      return manual(
        az ? { act: { op: 'add-instance', az }, target: 'control' } : suggestInstanceRestore(view),
      );
    }
    case 'turned-off':
    case 'creation':
      return {
        action: suggestInstanceRestore(view) ?? FAIL_OVER,
        isAutomatic: failover === 'creation',
      };
    default:
      return WAIT;
  }
}

/** True if recovery's current phase needs no more nodes than it reaches, or one has yet to reply. */
function canRecoveryProgress(view: ClusterView, instance: InstanceView | undefined): boolean {
  const recovery = instance?.recovery;
  if (!recovery || recovery.phase === 'claiming') return true;
  if (recovery.phase === 'polling' && countGroupCopies(view).every((each) => each.hasReadQuorum))
    return true;
  return recovery.groups.some(({ id, answered }) => {
    const group = view.groups[id];
    return (
      group && reachableSegments(view, group, instance).some((each) => !answered.includes(each.id))
    );
  });
}

const hasCutLinks = (machines: readonly Pick<InstanceView, 'cutFrom'>[]): boolean =>
  machines.some(({ cutFrom }) => cutFrom.length > 0);

function recoveryRemedy(
  { instance, obstacle }: Condition<'recovering'>,
  context: RemedyContext,
): Remedy {
  const { view, detectsFailures } = context;
  if (obstacle === 'control-plane') return manual(RESTART_CONTROL_PLANE_ACTION);
  if (obstacle === 'partition')
    return { action: suggestReconnect(instance), isAutomatic: detectsFailures };
  if (obstacle === 'links') return WAIT;
  if (findCondition(context, 'no-quorum'))
    return canRecoveryProgress(view, findInstanceView(view, instance)) ? WAIT : NONE;
  // A lagging node fetches records from its peers, so a cut between nodes can stall a recovery.
  return hasCutLinks(view.hosts) ? manual(suggestReconnectLinks(view)) : WAIT;
}

/**
 * True if the cluster is already recovering without intervention: a node is restarting, a replica
 * is attaching, or a segment is being repaired.
 */
function isSelfHealing(view: ClusterView): boolean {
  const { hosts, instances, groups } = view;
  if (hosts.some(isNodeRestarting)) return true;
  if (!isControlPlaneUp(view)) return false;
  const writer = currentWriter(view);
  const reachesWriter = ({ id, cutFrom }: InstanceView): boolean =>
    writer !== undefined &&
    isActiveWriter(writer) &&
    !cutFrom.includes(writer.id) &&
    !writer.cutFrom.includes(id);
  const isComingUp = (each: InstanceView): boolean =>
    !each.isolated &&
    (isNodeRestarting(each) || (each.state === 'attaching' && reachesWriter(each)));
  return (
    instances.some(isComingUp) ||
    groups.some((group) => repairProgressPercent(view, group) !== null)
  );
}

function restartOrRepair({ id }: GroupCopies, { view, detectsFailures }: RemedyContext): Remedy {
  const group = view.groups[id];
  const action = suggestSegmentRestore(view, connectedWriter(view));
  const isAutomatic = isSelfHealing(view);
  if (action || isAutomatic || !group) return { action, isAutomatic };
  if (groupRepairs(view, group).some(({ obstacle }) => obstacle?.kind === 'cut-links'))
    return { action: suggestReconnectLinks(view), isAutomatic };
  const [lost] = replaceableSegments(view, group);
  if (!lost && repairProgressPercent(view, group) === null) return { action, isAutomatic };
  if (!isControlPlaneUp(view)) return { action: RESTART_CONTROL_PLANE_ACTION, isAutomatic };
  return { action: lost ? suggestSegmentReplacement(lost) : null, isAutomatic: detectsFailures };
}

/** A failed node without a copy of the group can take a replacement, even if it restarts empty. */
function suggestSpare({ nodes, destroyed }: GroupCopies, view: ClusterView): RemedyAction | null {
  const zones = view.hosts.flatMap(({ id, az }) => (destroyed.includes(id) ? az : []));
  const spare = view.hosts.find(
    (each) => zones.includes(each.az) && !nodes.includes(each.id) && !isNodeReachable(each),
  );
  if (!spare) return null;
  return isUp(spare) ? suggestReconnect(spare.id) : suggestRestartWithZone(view, spare);
}

function storageRemedy(group: GroupCopies, context: RemedyContext): Remedy {
  const remedy = group.isRecoverable && restartOrRepair(group, context);
  if (remedy && (remedy.action || remedy.isAutomatic || group.shortfall === 0)) return remedy;
  const spare = group.isRecoverable ? suggestSpare(group, context.view) : null;
  return { action: spare ?? suggestBackupRestore(context.view), isAutomatic: false };
}

/** No writer can open the volume without a quorum, so storage comes first. */
function quorumRemedy({ count, cause }: Condition<'no-quorum'>, context: RemedyContext): Remedy {
  const { view } = context;
  if (cause === 'injected-fault')
    return { action: suggestSegmentRestore(view, connectedWriter(view)), isAutomatic: true };
  if (view.hosts.some(isNodeRestarting)) return WAIT;
  const storage = storageRemedy(count, context);
  const outage = findCondition(context, 'no-writer', 'recovering');
  const writer = outage ? remedyOf(outage, context) : NONE;
  return {
    action: storage.action ?? writer.action,
    isAutomatic: storage.isAutomatic || writer.isAutomatic,
  };
}

/** Undoes a fault that may be the cause. If there is none, the writer's retries end the wait. */
function stallRemedy(context: RemedyContext): Remedy {
  const { view } = context;
  if (hasCutLinks([...view.hosts, ...view.instances])) return manual(suggestReconnectLinks(view));
  const degraded = findCondition(context, 'degraded');
  const action = degraded && remedyOf(degraded, context).action;
  return action ? manual(action) : WAIT;
}

function replicaRemedy({ view }: RemedyContext): Remedy {
  // A partitioned instance cannot finish its restart.
  if (view.instances.some((each) => isNodeRestarting(each) && !each.isolated)) return WAIT;
  const down = runningReplicas(view).length === 0 && view.instances.find(isDownOrDestroyed);
  return manual(down ? suggestRestartWithZone(view, down) : null);
}

function remedyOf(condition: Condition, context: RemedyContext): Remedy {
  const { view } = context;
  const restore = () => suggestSegmentRestore(view, connectedWriter(view));
  switch (condition.kind) {
    case 'no-quorum':
      return quorumRemedy(condition, context);
    case 'beyond-repair':
    case 'degraded':
      return storageRemedy(condition.count, context);
    case 'no-writer':
      return noWriterRemedy(condition, context);
    case 'recovering':
      return recoveryRemedy(condition, context);
    case 'endpoint-unknown':
    case 'control-plane-down':
      return manual(RESTART_CONTROL_PLANE_ACTION);
    // If the latest writes are on no disk, only a recovery moves the writer past them.
    case 'stale-nodes':
      return view.hosts.some(isComingOnline) ? WAIT : manual(restore() ?? suggestRecovery(view));
    case 'catching-up':
      return { action: stallRemedy(context).action, isAutomatic: !hasCutLinks(view.hosts) };
    case 'injected-fault':
      return { action: restore(), isAutomatic: true };
    case 'stalled':
    case 'via-gossip':
      return stallRemedy(context);
    case 'message-loss':
      return manual(
        condition.writes === 'wait' ? { act: { op: 'loss', ppm: 0 }, target: '' } : null,
      );
    case 'patch': {
      const { phase, writer: target } = condition;
      if (phase === 'done') return NONE;
      return phase === 'given up' ? manual({ act: { op: 'patch', target }, target }) : WAIT;
    }
    case 'replica-away':
      return replicaRemedy(context);
    case 'reconnecting':
    case 'undo-held':
    case 'nodes-restarting':
      return WAIT;
    default:
      return NONE;
  }
}

export function findRemedy(context: RemedyContext): Remedy {
  // Neither a recovery nor a repair can finish while no message arrives.
  const loss = findCondition(context, 'message-loss');
  if (loss?.writes === 'wait') return remedyOf(loss, context);
  for (const condition of context.conditions) {
    const remedy = remedyOf(condition, context);
    // A lesser condition's remedy would not let these writes go on.
    const isDecisive = condition.writes === 'wait' && condition.kind !== 'all-down';
    if (remedy.action || remedy.isAutomatic || isDecisive) return remedy;
  }
  return NONE;
}
