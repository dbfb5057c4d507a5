import { least } from 'd3-array';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { controlPlaneDownReason } from '../../../scenario/acts/preconditions.ts';
import type { ClusterView, ZoneView } from '../../../sim/aurora/view/view.ts';
import { isReplicaId, MAX_REPLICAS } from '../../../sim/aurora/volume/topology.ts';
import type { Context } from '../context.ts';
import type { ReplicaOffer, ZoneModel } from '../model.ts';

/** Replicas are numbered through the zones in this order, so filling them evenly names them in order. */
const ZONE_ORDER = 'BCA';

/** Returns the available zone that has the fewest replicas, unless all are full. */
export const nextReplicaZone = ({ instances }: ClusterView, zones: readonly ZoneView[]) =>
  least(
    zones.filter(({ isFull, unavailable }) => !isFull && !unavailable),
    ({ az }) =>
      instances.filter((each) => each.az === az && isReplicaId(each.id)).length +
      ZONE_ORDER.indexOf(az) / ZONE_ORDER.length,
  );

/** Offers the next replica in a zone that is running. */
export function deriveReplicaOffer(
  { view, hides }: Context,
  zones: readonly ZoneModel[],
): ReplicaOffer | null {
  const count = view.instances.length - 1;
  if (count >= MAX_REPLICAS || hides('controls') || hides('instances')) return null;
  const zone = nextReplicaZone(
    view,
    view.zones.filter((_, k) => !zones[k]?.failure),
  );
  if (!zone) return null;
  const reason = controlPlaneDownReason(view);
  return {
    az: zone.az,
    count: `${count} of ${MAX_REPLICAS}`,
    action: { act: reason ? null : addInstanceAct(zone.az, view), reason, on: true },
  };
}
