import { deepEqual } from '../../base/json-values.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Az, MAX_REPLICAS } from '../../sim/aurora/volume/topology.ts';
import { dropActFor } from '../../status/components/droppable.ts';
import {
  findHostView,
  findInstanceView,
  findNodeOrInstance,
  isDownOrDestroyed,
  isUp,
} from '../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { findZoneView } from '../../status/components/zones.ts';
import type { ActOf, CommandOp, SlowdownOp } from './act-families.ts';
import { whyCannotRestart } from './click-action.ts';
import { currentDisplayName } from './current-name.ts';

/**
 * Returns why an act would have no effect in the cluster's current state, or null. `getView` is
 * called only for the kinds of act that need it.
 */
export function whyActIsNoOp(getView: () => ClusterView, act: Act): string | null {
  switch (act.op) {
    case 'crash': {
      const view = getView();
      const node = findNodeOrInstance(view, act.target);
      return node && isDownOrDestroyed(node)
        ? `${currentDisplayName(view, act.target)} is already down.`
        : null;
    }
    case 'crash-zone': {
      const { hosts, instances } = getView();
      const inZone = [...hosts, ...instances].filter(({ az }) => az === act.az);
      return inZone.every(isDownOrDestroyed)
        ? `Availability Zone ${act.az} is already down.`
        : null;
    }
    case 'restore':
      return whyCannotRestart(getView(), act.target);
    case 'add-instance':
      return whyCannotAddInstance(getView(), act.az);
    case 'remove-instance':
      return whyCannotRemoveInstance(getView(), act.target);
    case 'lose':
      return findHostView(getView(), act.target)?.state === 'lost'
        ? `${act.target} is already destroyed.`
        : null;
    case 'isolate':
      return act.on ? whyCannotPartition(getView(), act.target) : null;
    case 'drop-redo':
    case 'drop-ack':
      return whyCannotDrop(getView(), act);
    case 'patch':
      return whyCannotPatchInstance(getView(), act.target);
    case 'grow':
      return act.count ? null : whyCannotGrow(getView());
    default:
      act satisfies ActOf<
        | CommandOp
        | SlowdownOp
        | 'isolate-zone'
        | 'partition'
        | 'drop-next'
        | 'loss'
        | 'duplicate'
        | 'control'
        | 'corrupt'
      >;
      return null;
  }
}

const whyCannotPartition = (view: ClusterView, id: string): string | null =>
  findNodeOrInstance(view, id)?.isolated
    ? `${currentDisplayName(view, id)} is already partitioned.`
    : null;

const whyCannotDrop = ({ flights }: ClusterView, act: Act): string | null =>
  flights.some((flight) => deepEqual(dropActFor(flight), act))
    ? null
    : 'That message is no longer in flight.';

/**
 * Returns why the volume cannot grow, or null. Only one protection group can be added at a time.
 */
export const whyCannotGrow = ({ control }: ClusterView): string | null =>
  control.growing && 'A protection group is already being added.';

/** Returns why an instance cannot be patched, or null if it can be or `id` is not an instance. */
export function whyCannotPatchInstance(view: ClusterView, id: string): string | null {
  const instance = findInstanceView(view, id);
  if (!instance) return null;
  if (instance.patching || instance.patch?.phase === 'waiting')
    return 'A patch is already in progress.';
  return instance.role === 'writer' && isUp(instance) ? null : `${id} is not a running writer.`;
}

export function whyCannotAddInstance(view: ClusterView, az: Az): string | null {
  if (findZoneView(view, az)?.unavailable) return `Availability Zone ${az} is unavailable.`;
  if (findZoneView(view, az)?.isFull)
    return view.instances.length > MAX_REPLICAS
      ? `The cluster already has the maximum of ${MAX_REPLICAS} replicas.`
      : `Availability Zone ${az} already has the maximum of five replicas.`;
  return controlPlaneDownReason(view);
}

export function whyCannotRemoveInstance(view: ClusterView, id: string): string | null {
  const { failover } = view.control;
  if (!findInstanceView(view, id)) return `${id} is not in this cluster.`;
  if (
    failover &&
    failover.phase !== 'reconnecting' &&
    [failover.from, failover.target].includes(id)
  )
    return `${id} is part of a failover that has not finished.`;
  const hasReplica = view.instances.some((each) => each.id !== id && isUp(each));
  if (id === view.endpoint.writer && !hasReplica)
    return 'No replica is available to replace the writer.';
  return controlPlaneDownReason(view);
}

export const controlPlaneDownReason = (view: ClusterView): string | null =>
  isControlPlaneUp(view) ? null : 'This needs the control plane, which is down.';

/** Returns why the control plane would ignore a request to fail over, or null. */
export const failoverUnderWayReason = (
  { control: { failover } }: ClusterView,
  target: string | null,
): string | null =>
  failover?.ignored?.includes(target) ? `A failover to ${failover.target} is under way.` : null;
