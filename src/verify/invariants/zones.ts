import { zoneOfInstance } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

function checkNotInFailedZone(instance: ActorId, ledger: Ledger): Breach | null {
  const az = zoneOfInstance(instance, ledger.world.network.cluster.config);
  const sinceUs = ledger.outages.get(az);
  // Allow the microsecond in which the outage begins, because each instance is stopped by a
  // separate event at that time.
  if (sinceUs === undefined || sinceUs === ledger.world.position.timeUs) return null;
  return createBreach(`${instance} runs in Availability Zone ${az}, which is down.`, {
    instances: [instance],
  });
}

export const ZONE_INVARIANT: Invariant = {
  id: 'I38',
  title: 'No instance runs in a failed Availability Zone',
  says: 'Until a failed Availability Zone or one of its storage nodes is restarted, no instance in it opens the volume or attaches to the writer.',
  checks: {
    sent: {
      OPEN_VOLUME: ({ from }, ledger) => checkNotInFailedZone(from, ledger),
      ATTACH: ({ from }, ledger) => checkNotInFailedZone(from, ledger),
    },
  },
};
