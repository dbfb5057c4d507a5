import type { ClusterView, HostView, ZoneView } from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './component-status.ts';
import { isDownOrDestroyed } from './nodes.ts';

/** The statuses of a zone, in priority order. The first one that applies is shown. */
const ZONE_STATUSES = defineStatusTable({
  down: ['cross', 'fail', 'down'],
  restarting: ['catching', 'warn', 'restarting'],
  isolated: ['unlink', 'fail', 'partitioned'],
  'partly down': ['cross', 'fail', 'partly down'],
  healthy: [null, 'healthy', 'up'],
});

export type ZoneStatus = (typeof ZONE_STATUSES)[keyof typeof ZONE_STATUSES];

export const findZoneView = ({ zones }: ClusterView, az: string | null): ZoneView | undefined =>
  zones.find((zone) => zone.az === az);

export const hostsInZone = ({ hosts }: ClusterView, az: string): readonly HostView[] =>
  hosts.filter((host) => host.az === az);

export function zoneStatus(view: ClusterView, { az, state }: ZoneView): ZoneStatus {
  const zoneHosts = hostsInZone(view, az);
  if (state === 'down')
    return zoneHosts.some(isDownOrDestroyed) ? ZONE_STATUSES.down : ZONE_STATUSES.restarting;
  if (zoneHosts.length > 0 && zoneHosts.every(({ isolated }) => isolated))
    return ZONE_STATUSES.isolated;
  return state === 'up' ? ZONE_STATUSES.healthy : ZONE_STATUSES[state];
}

/** True if none of the zone's storage nodes is running. */
export const isZoneDown = (view: ClusterView, az: string): boolean =>
  findZoneView(view, az)?.state === 'down';

/** Returns the zones in which no storage node is running. */
export const downZoneIds = ({ zones }: ClusterView): readonly ZoneView['az'][] =>
  zones.filter(({ state }) => state === 'down').map(({ az }) => az);

/**
 * Returns the instance's zone if an outage there prevents the instance from starting, and null
 * otherwise.
 */
export function findOutageZone(
  { instances, zones }: ClusterView,
  id: string,
): ZoneView['az'] | null {
  const az = instances.find((instance) => instance.id === id)?.az;
  return zones.find((zone) => zone.az === az && zone.unavailable === 'outage')?.az ?? null;
}

/** Returns the zone in which the control plane creates a writer if it has no replica to promote. */
export const findRecreationZone = (view: ClusterView): ZoneView | undefined =>
  findZoneView(view, view.control.recreationZone);

/** True if an instance runs in the zone. It keeps running if only the zone's storage nodes fail. */
export const hasRunningInstance = ({ instances }: ClusterView, az: string): boolean =>
  instances.some((each) => each.az === az && !isDownOrDestroyed(each));
