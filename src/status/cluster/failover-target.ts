import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findInstanceView,
  findPreferredInstance,
  isDownOrDestroyed,
  isNodeReachable,
} from '../components/nodes.ts';

/**
 * Returns the instance that a failover would promote now. If `lostZone` is given, assumes that this
 * zone is also down.
 */
export function findFailoverTarget(
  view: ClusterView,
  lostZone: string | null = null,
): InstanceView | undefined {
  const { failover, failoverOrder } = view.control;
  return [findPreferredInstance(view)?.id ?? null, failover?.target ?? null, ...failoverOrder]
    .map((id) => findInstanceView(view, id))
    .find(
      (each) =>
        each &&
        each.id !== view.endpoint.writer &&
        each.az !== lostZone &&
        !isDownOrDestroyed(each) &&
        !each.isolated,
    );
}

/**
 * True if the writer is unreachable and another instance can be promoted once the failure is
 * detected.
 */
export function isFailoverPending(view: ClusterView): boolean {
  const writer = currentWriter(view);
  return writer !== undefined && !isNodeReachable(writer) && findFailoverTarget(view) !== undefined;
}
