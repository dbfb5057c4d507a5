import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { thingConditions } from './condition.ts';

const SERVICE = thingConditions({
  down: ['cross', 'fail', 'down'],
  'being made': ['copy', 'warn', 'restoring'],
  well: [null, 'well', 'available'],
});

export type ServiceCondition = (typeof SERVICE)[keyof typeof SERVICE];

export const isControlUp = ({ control }: ClusterView): boolean => control.state === 'available';

/** How control plane, object store or restored volume stand; null for one that is not there. */
export function serviceCondition(view: ClusterView, id: string): ServiceCondition | null {
  if (id === 'control') return isControlUp(view) ? SERVICE.well : SERVICE.down;
  if (id === 'S3') return view.store && SERVICE.well;
  return view.restored && SERVICE[view.restored.state === 'open' ? 'well' : 'being made'];
}
