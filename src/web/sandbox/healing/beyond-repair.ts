import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';

/** True if so many disks are destroyed that no restart gives a repair its read quorum. */
export function isBeyondRepair(view: ClusterView, { readsOk, read, segments }: GroupView): boolean {
  if (readsOk) return false;
  const intact = segments.flatMap((each) => (isSegmentDataIntact(view, each) ? each.member : []));
  return !satisfiesQuorum(read, (member) => intact.includes(member));
}
