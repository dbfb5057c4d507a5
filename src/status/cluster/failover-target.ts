import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findInstanceView,
  isDownOrDestroyed,
  isNodeReachable,
} from '../components/nodes.ts';

/** The instance that a failover would promote now. `lostZone`: if that zone went down as well. */
export function findFailoverTarget(
  view: ClusterView,
  lostZone: string | null = null,
): InstanceView | undefined {
  const { failover, failoverOrder } = view.control;
  return [failover?.target ?? null, ...failoverOrder]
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

/** Why nobody takes over at once. */
export const FAILOVER_DELAY_TEXT =
  'Failover starts after a few seconds without heartbeats, in case the network is just slow.';

/** Somebody will take over from a writer that nobody hears, once that has lasted. */
export function isFailoverPending(view: ClusterView): boolean {
  const writer = currentWriter(view);
  return writer !== undefined && !isNodeReachable(writer) && findFailoverTarget(view) !== undefined;
}
