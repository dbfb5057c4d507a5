/** Chooses between a restart, a repair and the backup for a group that lacks copies. */

import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  isActiveWriter,
  isNodeReachable,
  isNodeRestarting,
  isUp,
} from '../components/nodes.ts';
import { groupRepairs } from '../components/repair-outlook.ts';
import { isControlPlaneUp } from '../components/services.ts';
import type { Condition, Remedy, RemedyAction } from './condition.ts';
import { connectedWriter, type GroupCopies } from './group-copies.ts';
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

export interface RemedyContext {
  readonly view: ClusterView;
  readonly conditions: readonly Condition[];
  readonly detectsFailures: boolean;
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

export function storageRemedy(group: GroupCopies, context: RemedyContext): Remedy {
  const remedy = group.isRecoverable && restartOrRepair(group, context);
  if (remedy && (remedy.action || remedy.isAutomatic || group.shortfall === 0)) return remedy;
  const spare = group.isRecoverable ? suggestSpare(group, context.view) : null;
  return { action: spare ?? suggestBackupRestore(context.view), isAutomatic: false };
}
