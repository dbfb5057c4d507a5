import type { InterventionResult } from '../engine/model.ts';
import type { Aurora } from './aurora-happening.ts';
import { type Network, withItem, without } from './cluster/network.ts';
import { unavailableZones } from './cluster/zones.ts';
import type { Act } from './intervention.ts';
import type { ZoneStatus } from './messages/recovery-messages.ts';
import { CONTROL, isInstance, zoneOfHost, zoneOfInstance } from './volume/topology.ts';

/** Keeps instances from restarting in a zone that is down, and reports each zone's status to the control plane. */
export function withZoneOutages(
  before: Network,
  act: Act,
  reaction: InterventionResult<Aurora>,
): InterventionResult<Aurora> {
  const az = act.op === 'restore' && isInstance(act.target) ? zoneOfInstance(act.target) : null;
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
  const message: ZoneStatus = { type: 'ZONE_STATUS', unavailable };
  return { ...reaction, network, messages: [...reaction.messages, { to: CONTROL, message }] };
}

function outagesAfter(outages: Network['outages'], act: Act): Network['outages'] {
  if (act.op === 'crash-zone') return withItem(outages, act.az);
  if (act.op === 'restore-zone') return without(outages, act.az);
  const restoresNode = act.op === 'restore' && !isInstance(act.target);
  return restoresNode ? without(outages, zoneOfHost(act.target)) : outages;
}
