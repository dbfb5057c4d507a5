import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isActiveWriter, isNodeRestarting } from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import {
  repairProgressPercent,
  replaceableSegments,
  suggestBackupRestore,
  suggestSegmentReplacement,
} from './repair.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';
import { RESTART_CONTROL_PLANE_ACTION, suggestSegmentRestore } from './suggested-actions.ts';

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
    groups.some((group) => group.readsOk && repairProgressPercent(view, group) !== null)
  );
}

type Remedy = Pick<ClusterStatus, 'action' | 'isWaiting'>;

/**
 * Returns the action that would restore the group's unavailable segments, and whether waiting alone
 * would help.
 */
export function findRemedy({ view, group, writer, detection }: StatusContext): Remedy {
  const [action, isWaiting] = [suggestSegmentRestore(view, writer), isSelfHealing(view)];
  // Replacing a segment requires a read quorum, so do not suggest it without one.
  if (action || isWaiting || !group.readsOk) return { action, isWaiting };
  const [lost] = replaceableSegments(view, group);
  if (!lost && repairProgressPercent(view, group) === null)
    return { action: null, isWaiting: false };
  if (!isControlPlaneUp(view)) return { action: RESTART_CONTROL_PLANE_ACTION, isWaiting: false };
  return { action: lost ? suggestSegmentReplacement(lost) : null, isWaiting: detection.on };
}

/**
 * Like `findRemedy`, but for when writes are blocked. If neither an action nor waiting would help,
 * suggests restoring from the backup.
 */
export function findRemedyOrBackup(context: StatusContext): Remedy {
  const { action, isWaiting } = findRemedy(context);
  return { action: action ?? (isWaiting ? null : suggestBackupRestore(context.view)), isWaiting };
}
