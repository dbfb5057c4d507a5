import type { ActorId } from '../../engine/effect.ts';
import type { OutgoingMessage, Transmission } from '../../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import { LATENCY_TABLES, type LatencyTableName } from '../../engine/random/latency-tables.ts';
import { sampleDurationUs } from '../../engine/random/quantiles.ts';
import type { Micros } from '../../engine/time.ts';
import type { ActorLocation, HostId } from '../volume/topology.ts';
import type { Cluster } from './cluster.ts';
import { type ActiveFault, sampleFaultLossOrDelay } from './injected-faults.ts';

/** What is wrong with the network and the hosts on it, right now. */
export interface NetworkState {
  /** The cluster itself: what never changes during a run. */
  readonly cluster: Cluster;
  /** Machines that are cut off, and zones whose machines were cut off together and hear each other. */
  readonly isolated: readonly HostId[];
  /** Zones that were taken down as a whole, until one of their storage nodes is restored. Empty before engine 7. */
  readonly outages: readonly string[];
  readonly slow: readonly HostId[];
  /** Segments or hosts whose next message is to be lost. */
  readonly dropNext: readonly ActorId[];
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  /** Pairs of hosts or instances of which the second hears nothing of the first. */
  readonly blocked: readonly BlockedLink[];
  /** What `ALTER SYSTEM SIMULATE` has asked for. */
  readonly injectedFaults: readonly ActiveFault[];
  /** Every time taken, in thousandths of what the tables say. */
  readonly latencyPermille: number;
  readonly tailPpm: number;
  readonly tailUs: Micros;
}

/** One direction of a link that carries nothing. */
export interface BlockedLink {
  readonly from: HostId;
  readonly to: HostId;
}

/** A slow host takes this many times as long for everything. */
const SLOW_HOST_FACTOR = 10;
const TAIL_LATENCY_SALT = 21;
const DUPLICATE_SALT = 22;

/** A lost message gets this far along its way before it is gone. */
export const LOST_MESSAGE_TRAVEL_PERMILLE = 550;

/** Decides one message's fate. Messages within a host take no time. */
export function transmitMessage(
  network: NetworkState,
  envelope: OutgoingMessage,
  placeOf: (id: ActorId) => ActorLocation,
): Transmission<NetworkState> {
  const from = placeOf(envelope.from);
  const to = placeOf(envelope.to);
  if (from.host === to.host) return { network, delayUs: 0, lost: null, duplicateUs: null };
  const delayUs = sampleLinkDelayUs(network, from, to, envelope.delayRandom);
  if (from.role === 'client' || to.role === 'client')
    return { network, delayUs, lost: null, duplicateUs: null };
  const lossOrDelay =
    findLossReason(network, envelope, from, to) ??
    (network.injectedFaults.length === 0
      ? 0
      : sampleFaultLossOrDelay(network.injectedFaults, envelope));
  if (typeof lossOrDelay === 'number') {
    const duplicateUs = sampleDuplicateDelayUs(network, envelope, from, to);
    return {
      network,
      delayUs: delayUs + lossOrDelay,
      lost: null,
      duplicateUs: duplicateUs && duplicateUs + lossOrDelay,
    };
  }
  const lost = lossOrDelay;
  const lostAfterUs = Math.max(1, Math.floor((delayUs * LOST_MESSAGE_TRAVEL_PERMILLE) / 1000));
  const remainingDrops = network.dropNext.filter((id) => id !== envelope.to && id !== to.host);
  const next =
    lost === DROPPED_BY_USER && remainingDrops.length < network.dropNext.length
      ? { ...network, dropNext: remainingDrops }
      : network;
  return { network: next, delayUs: lostAfterUs, lost, duplicateUs: null };
}

/** A duplicate takes its own way: it may overtake the first. */
function sampleDuplicateDelayUs(
  network: NetworkState,
  envelope: OutgoingMessage,
  from: ActorLocation,
  to: ActorLocation,
): Micros | null {
  const { duplicatePpm } = network;
  if (duplicatePpm === 0 || (from.role !== 'segment' && to.role !== 'segment')) return null;
  const random = deriveRandom(envelope.lossRandom, DUPLICATE_SALT);
  return randomIntBelow(random, 1_000_000) < duplicatePpm
    ? sampleLinkDelayUs(network, from, to, deriveRandom(random, DUPLICATE_SALT))
    : null;
}

function sampleLinkDelayUs(
  network: NetworkState,
  from: ActorLocation,
  to: ActorLocation,
  random: number,
): Micros {
  if (from.role === 'client' && to.role === 'client') return 0;
  const sampledUs = scaleLatency(
    network,
    sampleDurationUs(LATENCY_TABLES[latencyTableFor(from, to)], random),
  );
  return isSlow(network, from.host) || isSlow(network, to.host)
    ? sampledUs * SLOW_HOST_FACTOR
    : sampledUs;
}

function latencyTableFor(from: ActorLocation, to: ActorLocation): LatencyTableName {
  if (from.role === 'client' || to.role === 'client') return 'client';
  return from.zone === to.zone ? 'sameAz' : 'crossAz';
}

const DROPPED_BY_USER = 'dropped by the user';

function findLossReason(
  network: NetworkState,
  envelope: OutgoingMessage,
  from: ActorLocation,
  to: ActorLocation,
): string | null {
  const { dropNext, lossPpm } = network;
  const partitionReason = findPartitionReason(network, from, to);
  if (partitionReason !== null) return partitionReason;
  if (dropNext.length > 0 && (dropNext.includes(envelope.to) || dropNext.includes(to.host)))
    return DROPPED_BY_USER;
  const involvesStorage = from.role === 'segment' || to.role === 'segment';
  if (involvesStorage && lossPpm > 0 && randomIntBelow(envelope.lossRandom, 1_000_000) < lossPpm)
    return 'lost on the network';
  return null;
}

/** Why nothing at all gets from one host to another. */
function findPartitionReason(
  { isolated, blocked }: NetworkState,
  { host: from, zone }: ActorLocation,
  { host: to, zone: other }: ActorLocation,
): string | null {
  const inSameIsolatedZone = zone === other && isolated.includes(zone);
  if (isolated.length > 0 && !inSameIsolatedZone) {
    if (isolated.includes(from)) return `${from} is partitioned`;
    if (isolated.includes(to)) return `${to} is partitioned`;
  }
  const isBlocked =
    blocked.length > 0 && blocked.some((pair) => pair.from === from && pair.to === to);
  return isBlocked ? `${from} cannot reach ${to}` : null;
}

const scaleLatency = ({ latencyPermille }: NetworkState, us: Micros): Micros =>
  latencyPermille === 1_000 ? us : Math.floor((us * latencyPermille) / 1_000);

const isSlow = (network: NetworkState, host: HostId): boolean =>
  network.slow.length > 0 && network.slow.includes(host);

/** These machines hear everybody again; with the first of them, a zone is no island any more. */
export function reconnectHosts(network: NetworkState, hosts: readonly HostId[]): NetworkState {
  const zones = hosts.map((host) => network.cluster.placeOf(host).zone);
  const isolated = network.isolated.filter((id) => !hosts.includes(id) && !zones.includes(id));
  return { ...network, isolated };
}

/** How long an actor's own work takes: longer on a slow host, now and then longer on any disk. */
export function sampleWorkDurationUs(
  network: NetworkState,
  table: string,
  place: ActorLocation,
  random: number,
): Micros {
  const sampledUs = scaleLatency(
    network,
    sampleDurationUs(LATENCY_TABLES[table as LatencyTableName] ?? [], random),
  );
  const tookUs = isSlow(network, place.host) ? sampledUs * SLOW_HOST_FACTOR : sampledUs;
  const isDiskIo = table === 'persist' || table === 'pageRead';
  const hitsTail =
    isDiskIo &&
    network.tailPpm > 0 &&
    randomIntBelow(deriveRandom(random, TAIL_LATENCY_SALT), 1_000_000) < network.tailPpm;
  return hitsTail ? tookUs + network.tailUs : tookUs;
}

/** The items but this one. */
export const withoutItem = <T>(items: readonly T[], item: T): readonly T[] =>
  items.filter((each) => each !== item);

/** The items and this one, once. */
export const withItem = <T>(items: readonly T[], item: T): readonly T[] =>
  items.includes(item) ? items : [...items, item];
