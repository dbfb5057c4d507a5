import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './component-status.ts';
import { isControlPlaneUp } from './services.ts';

const SERVICE_STATUSES = defineStatusTable({
  down: ['cross', 'fail', 'down'],
  restoring: ['copy', 'warn', 'restoring'],
  healthy: [null, 'healthy', 'available'],
});

type ServiceStatus = (typeof SERVICE_STATUSES)[keyof typeof SERVICE_STATUSES];

/**
 * Returns the status of the control plane, the S3 object store or the restored volume, or null if
 * that service does not exist.
 */
export function serviceStatus(view: ClusterView, id: string): ServiceStatus | null {
  if (id === 'control')
    return isControlPlaneUp(view) ? SERVICE_STATUSES.healthy : SERVICE_STATUSES.down;
  if (id === 'S3') return view.store && SERVICE_STATUSES.healthy;
  return (
    view.restored && SERVICE_STATUSES[view.restored.state === 'open' ? 'healthy' : 'restoring']
  );
}
