import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findInstanceView,
  findPreferredInstance,
  isDownOrDestroyed,
  isNodeReachable,
} from '../components/nodes.ts';
import { findRecreationZone } from '../components/zones.ts';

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
 * For an instance that cannot reach a quorum, returns what the control plane does about it, or null
 * if no other instance would do better.
 */
export function describeRecoveryTimeout(view: ClusterView, stuck: InstanceView): string | null {
  if (!stuck.recovery?.timesOut || !view.groups.every(({ writesOk }) => writesOk)) return null;
  const next = findInstanceView(view, view.control.failover?.target ?? null);
  if (next && next !== stuck)
    return `${next.id} is being ${next.isNew ? 'created' : 'promoted'} to replace it.`;
  const hasAlternative =
    !findRecreationZone(view)?.unavailable ||
    view.instances.some((each) => each !== stuck && !isDownOrDestroyed(each) && !each.isolated);
  return hasAlternative ? 'After a timeout, the control plane tries another instance.' : null;
}

/** Explains why a failover does not start immediately. */
export const FAILOVER_DELAY_TEXT =
  'Failover starts after a few seconds without heartbeats, in case the network is just slow.';

/**
 * True if the writer is unreachable and another instance can be promoted once the failure is
 * detected.
 */
export function isFailoverPending(view: ClusterView): boolean {
  const writer = currentWriter(view);
  return writer !== undefined && !isNodeReachable(writer) && findFailoverTarget(view) !== undefined;
}
