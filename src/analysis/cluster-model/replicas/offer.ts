import { least } from 'd3-array';
import { addInstanceAct } from '../../../scenario/acts/power.ts';
import { controlPlaneDownReason } from '../../../scenario/acts/preconditions.ts';
import { isReplicaId, MAX_REPLICAS } from '../../../sim/aurora/volume/topology.ts';
import type { Context } from '../context.ts';
import type { ReplicaOffer, ZoneModel } from '../model.ts';

/** Replicas are numbered through the zones in this order, so filling them evenly names them in order. */
const ZONE_ORDER = 'BCA';

/** Offers the next replica in the running zone that has the fewest. */
export function deriveReplicaOffer(
  { view, hides }: Context,
  zones: readonly ZoneModel[],
): ReplicaOffer | null {
  const count = view.instances.length - 1;
  if (count >= MAX_REPLICAS || hides('controls') || hides('instances')) return null;
  const zone = least(
    view.zones.filter(
      ({ isFull, unavailable }, k) => !isFull && !unavailable && !zones[k]?.failure,
    ),
    ({ az }) =>
      view.instances.filter((each) => each.az === az && isReplicaId(each.id)).length +
      ZONE_ORDER.indexOf(az) / ZONE_ORDER.length,
  );
  if (!zone) return null;
  const reason = controlPlaneDownReason(view);
  return {
    az: zone.az,
    count: `${count} of ${MAX_REPLICAS}`,
    action: { act: reason ? null : addInstanceAct(zone.az), reason, on: true },
  };
}
