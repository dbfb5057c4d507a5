import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, ZoneView } from '../../sim/aurora/view/view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import {
  findNodeOrInstance,
  isDownOrDestroyed,
  isNodeRestarting,
  type NodeOrInstanceView,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { findOutageZone, findZoneView, zoneStatus } from '../../status/components/zones.ts';
import type { Action } from './act-definition.ts';
import { currentDisplayName } from './current-name.ts';

/**
 * The act that a click applies, or the reason why it does nothing. `on` is true if the click
 * repairs a fault.
 */
export type ClickAction = Pick<Action, 'act' | 'reason' | 'on'>;

const faultAction = (act: Act): ClickAction => ({ act, reason: null, on: false });
const repairAction = (act: Act): ClickAction => ({ act, reason: null, on: true });
const inProgressAction = (name: string): ClickAction => ({
  act: null,
  reason: `${name} is already restarting.`,
  on: true,
});

export function whyCannotRestart(view: ClusterView, id: string): string | null {
  const az = findOutageZone(view, id);
  return az && `${id} cannot start until you restart Availability Zone ${az}.`;
}

export function powerClickAction(view: ClusterView, node: NodeOrInstanceView): ClickAction {
  const { id: target } = node;
  // A failover's target restarts for long enough to be killed meanwhile.
  if (isNodeRestarting(node) && !('promotion' in node)) {
    const name = currentDisplayName(view, target);
    // A new instance has never run, so its control is the one that will kill it once it has started.
    return 'isNew' in node
      ? { act: null, reason: `${name} is still starting.`, on: false }
      : inProgressAction(name);
  }
  const reason = whyCannotRestart(view, target);
  if (reason) return { act: null, reason, on: true };
  return isDownOrDestroyed(node)
    ? repairAction({ op: 'restore', target })
    : faultAction({ op: 'crash', target });
}

/** Returns the action that crashes an Availability Zone, or restarts it if it is down. */
export function zonePowerClickAction(view: ClusterView, zone: ZoneView): ClickAction {
  const { az } = zone;
  const { name } = zoneStatus(view, zone);
  if (name === 'restarting') return inProgressAction(`Availability Zone ${az}`);
  return name === 'down'
    ? repairAction({ op: 'restore-zone', az })
    : faultAction({ op: 'crash-zone', az });
}

/**
 * Returns the action for a click on the power control of a node, an instance or an Availability
 * Zone. A click kills a running target, restarts one that is down, and reconnects one that is
 * partitioned.
 */
export function clickActionFor(view: ClusterView, id: string): ClickAction {
  const zone = findZoneView(view, id);
  if (zone)
    return zoneStatus(view, zone).name === 'isolated'
      ? repairAction({ op: 'isolate-zone', az: zone.az, on: false })
      : zonePowerClickAction(view, zone);
  const node = findNodeOrInstance(view, id);
  if (!node) return { act: null, reason: `${id} is not part of this cluster.`, on: false };
  return nodeStatus(node).name === 'isolated'
    ? repairAction({ op: 'isolate', target: node.id, on: false })
    : powerClickAction(view, node);
}

/** AWS takes minutes to create an instance, and nothing in that wait is worth watching. */
export const QUICK_LAUNCH_US = 3_000_000;

/** Adds a replica on each side of Compare. Only a run's first such act gives MySQL one. */
export const ADD_PAIRED_REPLICA: Act = {
  op: 'add-instance',
  az: 'C',
  launchUs: QUICK_LAUNCH_US,
  mysqlReplica: true,
};

/** Returns the act with which a click adds a replica. At 10 GB, zone C's first is the paired one. */
export const addInstanceAct = (az: Az, view?: ClusterView): Act =>
  az === 'C' && view?.groups.length === 1 && view.instances.every((each) => each.az !== az)
    ? ADD_PAIRED_REPLICA
    : { op: 'add-instance', az, launchUs: QUICK_LAUNCH_US };
