import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isNodeRestarting } from '../../status/components/nodes.ts';

/**
 * Writes wait until a person brings something back: no time passes that could be left out. Anything else, as a
 * machine that starts or a replica that takes over, comes by itself.
 */
export const needsManualRecovery = ({ hosts, groups, simulated }: ClusterView): boolean =>
  groups.some(({ writesOk }) => !writesOk) && !hosts.some(isNodeRestarting) && !simulated;
