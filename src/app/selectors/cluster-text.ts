import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  isDownOrDestroyed,
  type NodeOrInstanceView,
  runningReplicas,
} from '../../status/components/nodes.ts';
import { zoneStatus } from '../../status/components/zones.ts';

export const segmentAvailabilityText = ({ id, healthy, copies }: GroupView): string =>
  `PG ${id} has ${healthy} of ${copies} segments available`;

/** Returns the running replica with the highest lag, or null if none is running. */
export function slowestReplica(view: ClusterView): InstanceView | null {
  let slowest: InstanceView | null = null;
  for (const instance of runningReplicas(view)) {
    if (slowest === null || instance.lagUs > slowest.lagUs) slowest = instance;
  }
  return slowest;
}

const formatLag = (us: number): string =>
  us < 10_000 ? `${(us / 1_000).toFixed(1)} ms` : `${Math.round(us / 1_000)} ms`;

export const describeReplicaLag = ({ id, lagUs }: InstanceView): string =>
  `Replica lag on ${id} is ${formatLag(lagUs)}`;

/**
 * Returns the names of all components that are down. A failed Availability Zone is listed once, in
 * place of its instances and nodes.
 */
export function downComponentNames(view: ClusterView): readonly string[] {
  const zones = view.zones
    .filter((zone) => zoneStatus(view, zone).name === 'down')
    .map(({ az }) => az);
  const isDownIndividually = (nodeOrInstance: NodeOrInstanceView): boolean =>
    isDownOrDestroyed(nodeOrInstance) && !zones.includes(nodeOrInstance.az);
  return [
    ...zones.map((az) => `Availability Zone ${az}`),
    ...view.instances
      .filter(isDownIndividually)
      .map(({ id, role }) => (role === 'writer' ? 'the writer' : id)),
    ...view.hosts.filter(isDownIndividually).map(({ id }) => id),
  ];
}
