/** Decides whether a query can read a page that is in no buffer cache. */

import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import { isNodeReachable } from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import type { Diagnosis } from './condition.ts';
import { connectedWriter } from './group-copies.ts';
import { hostsPartitionedFrom, reachableSegments } from './reachability.ts';

/** A recovery raises the epoch, and storage then refuses a replica until the new writer is open. */
function canFetchPages(view: ClusterView, instance: InstanceView): boolean {
  const [cut, writer] = [hostsPartitionedFrom(view, instance), connectedWriter(view)];
  const isFenced = (host: string): boolean =>
    !!writer &&
    (writer.epoch > instance.epoch || (writer.state === 'recovering' && isControlPlaneUp(view))) &&
    !writer.cutFrom.includes(host);
  const isServed = (group: GroupView): boolean =>
    reachableSegments(view, group, undefined).some(
      ({ host, kind, percent, scl, epochs }) =>
        kind === 'full' &&
        percent === null &&
        scl >= Math.min(group.pgcl, instance.readPoint) &&
        epochs.volume <= instance.epoch &&
        !isFenced(host) &&
        !cut.includes(host),
    );
  return view.groups.every(isServed);
}

export function readOutlook(view: ClusterView, losesAllMessages: boolean): Diagnosis['reads'] {
  const open = view.instances.filter(isNodeReachable);
  if (open.length === 0) return 'no-instance';
  return !losesAllMessages && open.some((each) => canFetchPages(view, each))
    ? 'served'
    : 'cached-only';
}
