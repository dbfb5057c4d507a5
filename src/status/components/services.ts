import type { ClusterView } from '../../sim/aurora/view/view.ts';

export const isControlPlaneUp = ({ control }: ClusterView): boolean =>
  control.state === 'available';
