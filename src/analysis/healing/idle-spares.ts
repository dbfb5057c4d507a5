import type { ClusterView, HostView } from '../../sim/aurora/view/view.ts';
import type { SegmentPlacement } from '../../sim/aurora/volume/placement.ts';
import { initialHostOf, SLOTS } from '../../sim/aurora/volume/topology.ts';
import { isNodeReachable, nodeStatus } from '../../status/components/nodes.ts';

/** Omits the spares that have no fault of their own. `hosts` are all the storage nodes of one zone. */
export function withoutIdleSpares(
  view: ClusterView,
  placement: SegmentPlacement,
  hosts: readonly HostView[],
): readonly HostView[] {
  // A node keeps its row after it has lost its segments, so that the user can restart it.
  const isUsed = ({ id, segments }: HostView): boolean =>
    segments.length > 0 ||
    view.groups.some(
      (group) =>
        group.segments.some(({ host, state }) => host === id && state !== 'absent') ||
        SLOTS.some((slot) => initialHostOf(placement, group.id, slot) === id),
    );
  const spares = hosts.filter((host) => !isUsed(host));
  // A fault that all of a zone's spares share is the zone's, which its other rows show.
  const others = spares.length > 1 ? spares : hosts;
  const hasOwnFault = (host: HostView): boolean =>
    nodeStatus(host).tone === 'fail' && others.some(isNodeReachable);
  return hosts.filter((host) => !spares.includes(host) || hasOwnFault(host));
}
