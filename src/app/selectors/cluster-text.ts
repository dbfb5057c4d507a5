import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import {
  isDownOrDestroyed,
  isReplicaCutOff,
  type NodeOrInstanceView,
  runningReplicas,
} from '../../status/components/nodes.ts';
import { zoneStatus } from '../../status/components/zones.ts';
import { nameInRole } from '../../text/instance-name.ts';
import { formatSpan } from '../../text/time.ts';

export const segmentAvailabilityText = ({ id, healthy, copies }: GroupView): string =>
  `Group ${id} has ${healthy} of ${copies} copies available`;

/** Describes the running replica that is worst off. Returns nothing if none is running. */
export function describeReplicaLag(view: ClusterView): readonly string[] {
  const replicas = runningReplicas(view);
  const cutOff = replicas.find((replica) => isReplicaCutOff(view, replica));
  if (cutOff) return [`${nameInRole('Replica', cutOff.id)} receives no redo`];
  const [slowest] = replicas.toSorted((a, b) => b.lagUs - a.lagUs);
  return slowest ? [`Replica lag on ${slowest.id} is ${formatSpan(slowest.lagUs)}`] : [];
}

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
