import { withItem, withoutItem } from '../engine/containers/arrays.ts';
import type { InterventionResult } from '../engine/model.ts';
import type { AuroraSystem } from './aurora-event.ts';
import type { NetworkState } from './cluster/network.ts';
import { unavailableZones } from './cluster/zones.ts';
import type { Act } from './intervention.ts';
import type { ZoneStatusMessage } from './messages/recovery-messages.ts';
import { CONTROL_PLANE_ID, isInstanceId, zoneOfHost } from './volume/topology.ts';

/** Keeps instances from restarting in a zone that is down, and reports each zone's status to the control plane. */
export function withZoneOutages(
  before: NetworkState,
  act: Act,
  reaction: InterventionResult<AuroraSystem>,
): InterventionResult<AuroraSystem> {
  const az =
    act.op === 'restore' && isInstanceId(act.target)
      ? before.cluster.placeOf(act.target).zone
      : null;
  if (az !== null && before.outages.includes(az))
    return {
      network: before,
      messages: [],
      notes: [{ type: 'instance-not-started', az, reason: 'zone-down' }],
    };
  const outages = outagesAfter(before.outages, act);
  const network = outages === before.outages ? reaction.network : { ...reaction.network, outages };
  const unavailable = unavailableZones(network);
  if (unavailable.join() === unavailableZones(before).join()) return { ...reaction, network };
  const message: ZoneStatusMessage = { type: 'ZONE_STATUS', unavailable };
  return {
    ...reaction,
    network,
    messages: [...reaction.messages, { to: CONTROL_PLANE_ID, message }],
  };
}

function outagesAfter(outages: NetworkState['outages'], act: Act): NetworkState['outages'] {
  if (act.op === 'crash-zone') return withItem(outages, act.az);
  if (act.op === 'restore-zone') return withoutItem(outages, act.az);
  const restoresNode = act.op === 'restore' && !isInstanceId(act.target);
  return restoresNode ? withoutItem(outages, zoneOfHost(act.target)) : outages;
}
