/** Chooses the storage nodes that are drawn. A spare one appears once it is used. */
import type { HostView } from '../../../sim/aurora/view/view.ts';
import { initialHostOf, SLOTS } from '../../../sim/aurora/volume/topology.ts';
import { isNodeReachable, nodeStatus } from '../../../status/components/nodes.ts';
import { isAbout } from '../../../text/subject.ts';
import type { Context } from '../context.ts';

/** `hosts` are all the storage nodes of one zone. */
export function shownHosts(context: Context, hosts: readonly HostView[]): readonly HostView[] {
  const { view, options, hides, placement } = context;
  if (options.showsSpares && !(hides('idle spares') && hosts.every(isNodeReachable))) return hosts;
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
  const isNamed = ({ id }: HostView): boolean =>
    isAbout(options.subject, id) || id === options.opened?.id || id === options.pinned;
  return hosts.filter((host) => !spares.includes(host) || hasOwnFault(host) || isNamed(host));
}
