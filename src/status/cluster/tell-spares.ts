import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isOff, isStarting, nodeStatus, openReplicas } from '../components/machines.ts';
import { isControlUp } from '../components/services.ts';
import type { ClusterStatus } from './contract.ts';
import { bringBack, CONTROL_BACK } from './help.ts';

/** Writer and copies are well, but whoever would step in for them is not; null while all are. */
export function describeFailoverReadiness(view: ClusterView): ClusterStatus | null {
  const { instances } = view;
  const flows = { isHalted: false, awaits: false } as const;
  if (!isControlUp(view)) {
    const why = 'Failover and repair need the control plane, which is down.';
    return {
      ...flows,
      headline: 'Writes continue, but failover is unavailable.',
      why,
      action: CONTROL_BACK,
    };
  }
  const starts = instances.find(isStarting);
  if (starts) {
    const why = 'Next it asks the control plane for its role: writer or replica.';
    return {
      ...flows,
      headline: `Writes continue. ${starts.id} is ${nodeStatus(starts).label}.`,
      why,
      action: null,
      awaits: true,
    };
  }
  const dead = instances.find(isOff);
  if (!dead || openReplicas(view).length > 0) return null;
  const why = 'A failover would have to create a new instance, which takes longer.';
  // Whoever wrote once is one among others.
  const action = { ...bringBack(dead.id), label: `Restart ${dead.id}` };
  return { ...flows, headline: 'Writes continue. No read replica is left.', why, action };
}
