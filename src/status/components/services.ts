import type { ClusterView } from '../../sim/aurora/view/view.ts';

export type ServiceStatus = (typeof SERVICE_STATUSES)[keyof typeof SERVICE_STATUSES];

export const isControlPlaneUp = ({ control }: ClusterView): boolean =>
  control.state === 'available';
