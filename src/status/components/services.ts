import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './condition.ts';

const SERVICE = defineStatusTable({
  down: ['cross', 'fail', 'down'],
  'being made': ['copy', 'warn', 'restoring'],
  well: [null, 'well', 'available'],
});

export type ServiceStatus = (typeof SERVICE)[keyof typeof SERVICE];

export const isControlUp = ({ control }: ClusterView): boolean => control.state === 'available';

/** How control plane, object store or restored volume stand; null for one that is not there. */
export function serviceStatus(view: ClusterView, id: string): ServiceStatus | null {
  if (id === 'control') return isControlUp(view) ? SERVICE.well : SERVICE.down;
  if (id === 'S3') return view.store && SERVICE.well;
  return view.restored && SERVICE[view.restored.state === 'open' ? 'well' : 'being made'];
}
