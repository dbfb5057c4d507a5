/**
 * Determines whether the papers guarantee progress, based on which storage nodes and instances are
 * actually up.
 */

import { unavailableZones } from '../../sim/aurora/cluster/zones.ts';
import { currentMemberships } from '../../sim/aurora/control/repair-state.ts';
import {
  getControlPlane,
  getSegment,
  getStorageNode,
  instanceIds,
  type World,
} from '../../sim/aurora/view/view-actors.ts';
import {
  type Membership,
  membersOf,
  readQuorumOf,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import {
  azOfSlot,
  hostOfSegment,
  isInstanceId,
  type SegmentId,
  zoneOfHost,
} from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger } from '../ledger/ledger.ts';

/** True if a storage node or instance is running and is not isolated from the network. */
export function isInService(world: World, node: ActorId): boolean {
  const { state } = getStorageNode(world, node);
  const { zone } = world.network.cluster.placeOf(node);
  // A zone's crash or partition misses an instance whose launch request is still in flight. The
  // control plane refuses to register that instance until the zone returns.
  if (isInstanceId(node) && unavailableZones(world.network).some((az) => az === zone)) return false;
  return state !== 'down' && state !== 'lost' && !world.network.isolated.includes(node);
}

/**
 * True if the control plane can repair the cluster: every protection group has a read quorum and
 * enough nodes to regain a write quorum, and an instance can run.
 */
export function isProgressPossible(ledger: Ledger): boolean {
  const { state, context } = getControlPlane(ledger.world);
  if (state === 'unavailable' || !ledger.cluster.config.detection.on) return false;
  return (
    canRunInstance(ledger) &&
    currentMemberships(context.repair).every((each) => canRegainWriteQuorum(ledger.world, each))
  );
}

/** True if a partition blocks any of the instance's links, in either direction. */
export const hasBlockedLink = ({ network }: World, id: ActorId): boolean =>
  network.blocked.some(({ from, to }) => from === id || to === id);

/** True if an instance is in service and fully connected, or one can be created in the writer's zone. */
function canRunInstance({ world, outages, cluster }: Ledger): boolean {
  const az = cluster.placeOf(getControlPlane(world).context.writer).zone;
  const canCreate = !outages.has(az) && !world.network.isolated.includes(az);
  return (
    canCreate ||
    instanceIds(world).some((id) => isInService(world, id) && !hasBlockedLink(world, id))
  );
}

const hostOf = ({ network }: World, id: SegmentId) => hostOfSegment(network.cluster.config, id);

const isSegmentAlive = (world: World, id: SegmentId): boolean =>
  isInService(world, hostOf(world, id)) && getSegment(world, id).state !== 'absent';

/**
 * True if the protection group has a read quorum and enough spare storage nodes to rebuild a write
 * quorum.
 */
function canRegainWriteQuorum(world: World, membership: Membership): boolean {
  const isAlive = (id: SegmentId): boolean => isSegmentAlive(world, id);
  if (!satisfiesQuorum(readQuorumOf(membership), isAlive)) return false;
  const usedHosts = membersOf(membership).map((id) => hostOf(world, id));
  const spares = world.network.cluster.hosts.filter(
    (host) => !usedHosts.includes(host) && isInService(world, host),
  );
  // A slot can be filled by its current segment, by a replacement in progress, or by a spare node
  // in the same zone.
  const fillable = membership.places.filter(({ slot, member, replacement }) => {
    if (isAlive(member) || (replacement !== null && isAlive(replacement.segment))) return true;
    const spare = spares.findIndex((host) => zoneOfHost(host) === azOfSlot(slot));
    return spare >= 0 && spares.splice(spare, 1).length > 0;
  });
  const places = membership.places.map((place) => ({ ...place, replacement: null }));
  return satisfiesQuorum(writeQuorumOf({ ...membership, places }), (id) =>
    fillable.some(({ member }) => member === id),
  );
}
