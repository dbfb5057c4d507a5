import {
  type Az,
  azOfSlot,
  type InstancePlacement,
  isInstanceId,
  parseSegmentId,
  type SegmentId,
  SLOTS,
  zoneOfHost,
  zoneOfInstance,
} from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { NetworkDistance } from './message.ts';

const CLIENT_ID_PATTERN = /^(?:app|you)\d/;

/** Returns the zone implied by an actor's ID, or null for services and clients. */
function zoneOf(id: ActorId, placement: InstancePlacement): Az | null {
  if (isInstanceId(id)) return zoneOfInstance(id, placement);
  if (!/^\d+\//.test(id)) return null;
  const { member, host } = parseSegmentId(id as SegmentId);
  if (host !== null) return zoneOfHost(host);
  const slot = SLOTS.find((each) => each === member);
  return slot === undefined ? null : azOfSlot(slot);
}

/** Classifies the network path between two actors. */
export function networkDistance(
  from: ActorId,
  to: ActorId,
  placement: InstancePlacement,
): NetworkDistance {
  if (CLIENT_ID_PATTERN.test(from) || CLIENT_ID_PATTERN.test(to)) return 'to a client';
  const fromZone = zoneOf(from, placement);
  const toZone = zoneOf(to, placement);
  if (fromZone === null || toZone === null) return 'to a service';
  return fromZone === toZone ? 'same zone' : 'across zones';
}
