/** Decides which instances can read a page that is in no buffer cache. */

import type { NetworkState } from '../../sim/aurora/cluster/network.ts';
import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isActiveWriter, isNodeReachable, isUp } from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import { ALL_PPM, type Diagnosis } from './condition.ts';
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

export const findReaders = (view: ClusterView, { lossPpm }: NetworkState): readonly string[] =>
  view.instances.flatMap((each) =>
    lossPpm < ALL_PPM && isNodeReachable(each) && canFetchPages(view, each) ? each.id : [],
  );

/** The driver learns of a failure from the next read, which it then sends to another instance. */
export function readTargets(
  { instances }: ClusterView,
  { cluster, lossPpm }: NetworkState,
): readonly string[] {
  const listed = instances.filter(({ readShare }) => readShare);
  const hasDriver = engineHasRule(cluster.config.engine, 'reads follow the open replicas');
  // Any lost message can make the driver turn to another instance.
  if (listed.length === 0 || !hasDriver || lossPpm > 0) return [];
  const open = listed.filter(isNodeReachable);
  return (open.length > 0 ? open : instances.filter(isActiveWriter)).map(({ id }) => id);
}

/** Clients stay connected to a partitioned writer, which answers their reads from its cache. */
function hasCutOffWriter(view: ClusterView): boolean {
  const writer = currentWriter(view);
  return !!writer?.isolated && isUp(writer);
}

export function readOutlook(view: ClusterView, readers: readonly string[]): Diagnosis['reads'] {
  if (readers.length > 0) return 'served';
  return view.instances.some(isNodeReachable) || hasCutOffWriter(view)
    ? 'cached-only'
    : 'no-instance';
}
