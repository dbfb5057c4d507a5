import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, ZoneView } from '../../sim/aurora/view/view.ts';
import {
  findNodeOrInstance,
  isOff,
  isStarting,
  type NodeOrInstanceView,
  nodeStatus,
} from '../../status/components/machines.ts';
import { outageOf, zoneIn, zoneStatus } from '../../status/components/zones.ts';
import type { Deed } from './act-kind.ts';
import { nameNow } from './name-now.ts';

/** What a press does, or why it does nothing now; `on`: it mends. */
export type Press = Pick<Deed, 'act' | 'reason' | 'on'>;

const breaks = (act: Act): Press => ({ act, reason: null, on: false });
const repairAction = (act: Act): Press => ({ act, reason: null, on: true });
const waits = (name: string, status = 'restarting'): Press => ({
  act: null,
  reason: `${name} is already ${status}.`,
  on: true,
});

/** Why an instance cannot restart; null if it can. */
export function whyNoRestart(view: ClusterView, id: string): string | null {
  const az = outageOf(view, id);
  return az && `${id} cannot start while Availability Zone ${az} is down. Restart the AZ first.`;
}

/** Crash what is up, restore what is down. */
export function pressPower(view: ClusterView, node: NodeOrInstanceView): Press {
  const { id: target } = node;
  if (isStarting(node))
    return waits(nameNow(view, target), 'isNew' in node ? 'starting' : undefined);
  const reason = whyNoRestart(view, target);
  if (reason) return { act: null, reason, on: true };
  return isOff(node) ? repairAction({ op: 'restore', target }) : breaks({ op: 'crash', target });
}

/** Take a zone down, or bring all of it back. */
export function pressZonePower(view: ClusterView, zone: ZoneView): Press {
  const { az } = zone;
  const { name } = zoneStatus(view, zone);
  if (name === 'restarting') return waits(`Availability Zone ${az}`);
  return name === 'down'
    ? repairAction({ op: 'restore-zone', az })
    : breaks({ op: 'crash-zone', az });
}

/**
 * What one press on a machine or a zone does, in every picture: it breaks what is whole, and brings back what is
 * dead or cut off.
 */
export function press(view: ClusterView, id: string): Press {
  const zone = zoneIn(view, id);
  if (zone)
    return zoneStatus(view, zone).name === 'isolated'
      ? repairAction({ op: 'isolate-zone', az: zone.az, on: false })
      : pressZonePower(view, zone);
  const node = findNodeOrInstance(view, id);
  if (!node) return { act: null, reason: `${id} is not part of this cluster.`, on: false };
  return nodeStatus(node).name === 'isolated'
    ? repairAction({ op: 'isolate', target: node.id, on: false })
    : pressPower(view, node);
}
