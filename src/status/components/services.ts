import type { ClusterView } from '../../sim/aurora/view/view.ts';

export const isControlPlaneUp = ({ control }: ClusterView): boolean =>
  control.state === 'available';

/** True while a protection group is being created, or queued. */
export const isGrowing = ({ control }: ClusterView): boolean =>
  control.growing !== null || control.growthQueue.groups > 0;
