/** Decides between the picture's two layouts: a row per storage node, or a tile per storage node. */
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { MAX_FEW_NODES_PER_ZONE } from '../../../status/components/nodes.ts';

/** True if the run has too many storage nodes for a row each. A single group uses only six of them. */
export const hasTiles = ({
  hostsPerZone,
  groups,
}: Pick<ClusterConfig, 'hostsPerZone' | 'groups'>): boolean =>
  hostsPerZone > MAX_FEW_NODES_PER_ZONE && groups > 1;

/** Opens a protection group, which shows its nodes as rows in place of the tiles. */
export const openGroup = (group: GroupId) => ({ id: `G${group}` });

/** Returns the opened protection group, or null if a machine or nothing is opened. */
export function openedGroupId(opened: { readonly id: string } | null | undefined): GroupId | null {
  const digits = /^G(\d+)$/.exec(opened?.id ?? '')?.[1];
  return digits === undefined ? null : Number(digits);
}
