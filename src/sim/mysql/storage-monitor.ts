/**
 * RDS fails over when the primary's storage fails (Amazon RDS User Guide, "Failover process for
 * Amazon RDS"). The steps are a protocol choice. Once a disk has been down for the failover timeout,
 * the other zone's instance is notified. If it is a standby that is in sync, it asks the primary to
 * step down, and takes over only after that, so there are never two primaries.
 */
import type { InterventionResult } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import type { BaselineSystem } from './baseline-event.ts';
import type { BaselineNetwork } from './network.ts';
import { INSTANCE_IDS, locateActor, ZONES } from './topology.ts';

/** A failover helps only if the other zone has both of its disks. */
export function reportFailedStorage(network: BaselineNetwork): InterventionResult<BaselineSystem> {
  const failedZones = network.downActors
    .map(locateActor)
    .flatMap(({ zone, role }) => (role === 'volume' && zone) || []);
  const messages = ZONES.filter((zone) => !failedZones.includes(zone)).map((zone) => ({
    to: INSTANCE_IDS[zone],
    message: signal('STORAGE_FAILED'),
  }));
  return { network, messages: failedZones.length > 0 ? messages : [], notes: [] };
}
