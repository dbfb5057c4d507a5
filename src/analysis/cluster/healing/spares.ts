/** Chooses the storage nodes that are drawn. A spare one appears once it is used. */
import type { HostView } from '../../../sim/aurora/view/view.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { isAbout } from '../../../text/subject.ts';
import { withoutIdleSpares } from '../../healing/idle-spares.ts';
import type { Context } from '../context.ts';

/** `hosts` are all the storage nodes of one zone. */
export function shownHosts(context: Context, hosts: readonly HostView[]): readonly HostView[] {
  const { view, options, hides, placement } = context;
  if (options.showsSpares && !(hides('idle spares') && hosts.every(isNodeReachable))) return hosts;
  const kept = withoutIdleSpares(view, placement, hosts);
  const isNamed = ({ id }: HostView): boolean =>
    isAbout(options.subject, id) || id === options.opened?.id || id === options.pinned;
  return hosts.filter((host) => kept.includes(host) || isNamed(host));
}
