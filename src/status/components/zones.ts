import type { ClusterView, HostView, ZoneView } from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './component-status.ts';
import { isDownOrDestroyed } from './nodes.ts';

/** The first that is true of a zone is how it stands. */
const ZONE_STATUSES = defineStatusTable({
  down: ['cross', 'fail', 'down'],
  restarting: ['catching', 'warn', 'restarting'],
  isolated: ['unlink', 'fail', 'partitioned'],
  'partly down': ['cross', 'fail', 'partly down'],
  well: [null, 'well', 'up'],
});

export type ZoneStatus = (typeof ZONE_STATUSES)[keyof typeof ZONE_STATUSES];

export const findZoneView = ({ zones }: ClusterView, az: string | null): ZoneView | undefined =>
  zones.find((zone) => zone.az === az);

export const hostsInZone = ({ hosts }: ClusterView, az: string): readonly HostView[] =>
  hosts.filter((host) => host.az === az);

/** How a zone stands: as all of its storage nodes do. */
export function zoneStatus(view: ClusterView, { az, state }: ZoneView): ZoneStatus {
  const zoneHosts = hostsInZone(view, az);
  if (state === 'down')
    return zoneHosts.some(isDownOrDestroyed) ? ZONE_STATUSES.down : ZONE_STATUSES.restarting;
  if (zoneHosts.length > 0 && zoneHosts.every(({ isolated }) => isolated))
    return ZONE_STATUSES.isolated;
  return state === 'up' ? ZONE_STATUSES.well : ZONE_STATUSES[state];
}

/** Whether none of its storage nodes runs. */
export const isZoneDown = (view: ClusterView, az: string): boolean =>
  findZoneView(view, az)?.state === 'down';

/** The zones of which that is true. */
export const downZoneIds = ({ zones }: ClusterView): readonly ZoneView['az'][] =>
  zones.filter(({ state }) => state === 'down').map(({ az }) => az);

/** The zone of an instance, if an outage there keeps the instance from starting. */
export function findOutageZone(
  { instances, zones }: ClusterView,
  id: string,
): ZoneView['az'] | null {
  const az = instances.find((instance) => instance.id === id)?.az;
  return zones.find((zone) => zone.az === az && zone.unavailable === 'outage')?.az ?? null;
}
