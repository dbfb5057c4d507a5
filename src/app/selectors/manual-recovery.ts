import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isNodeRestarting } from '../../status/components/nodes.ts';

/**
 * True if writes are blocked until the user restarts or reconnects a storage node, so skipping
 * ahead in time would not help. False while a node is restarting or a simulated fault is active,
 * because both end on their own.
 */
export const needsManualRecovery = ({ hosts, groups, simulated }: ClusterView): boolean =>
  groups.some(({ writesOk }) => !writesOk) && !hosts.some(isNodeRestarting) && !simulated;
