import type { ClusterView } from '../../sim/aurora/view/view.ts';
import {
  isDownOrDestroyed,
  isNodeRestarting,
  nodeStatus,
  runningReplicas,
} from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import type { ClusterStatus } from './status-types.ts';
import { RESTART_CONTROL_PLANE_ACTION, suggestRestart } from './suggested-actions.ts';

/**
 * Returns a status if the writer and storage are healthy but the control plane is down, an instance
 * is restarting, or the last replica is down. Returns null otherwise.
 */
export function describeFailoverReadiness(view: ClusterView): ClusterStatus | null {
  const { instances } = view;
  const base = { blocksWrites: false, isWaiting: false } as const;
  if (!isControlPlaneUp(view)) {
    const detail = 'Failover and repair need the control plane, which is down.';
    return {
      ...base,
      id: 'status.no-failover',
      headline: 'Writes continue, but failover is unavailable.',
      detail,
      claim: { hasWriter: true, isControlPlaneUp: false },
      action: RESTART_CONTROL_PLANE_ACTION,
    };
  }
  const restarting = instances.find(isNodeRestarting);
  if (restarting) {
    const detail = 'Next it asks the control plane for its role: writer or replica.';
    return {
      ...base,
      id: 'status.instance-starting',
      headline: `Writes continue. ${restarting.id} is ${nodeStatus(restarting).label}.`,
      detail,
      claim: { canWrite: true, starting: [restarting.id] },
      action: null,
      isWaiting: true,
    };
  }
  const downInstance = instances.find(isDownOrDestroyed);
  if (!downInstance || runningReplicas(view).length > 0) return null;
  const detail = 'A failover would have to create a new instance, which takes longer.';
  // The default label calls W "the writer" even after it has lost that role.
  const { id } = downInstance;
  const action = { ...suggestRestart(id), label: `Restart ${id === 'W' ? 'the old writer' : id}` };
  return {
    ...base,
    id: 'status.no-replica',
    headline: 'Writes continue. No read replica is left.',
    detail,
    claim: { canWrite: true, liveInstances: 1 },
    action,
  };
}
