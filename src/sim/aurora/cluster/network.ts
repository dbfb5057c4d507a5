import type { ActorId } from '../../engine/effect.ts';
import type { OutgoingMessage, Transmission } from '../../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import { LATENCY_TABLES, type LatencyTableName } from '../../engine/random/latency-tables.ts';
import { sampleDurationUs } from '../../engine/random/quantiles.ts';
import type { Micros } from '../../engine/time.ts';
import type { ActorLocation, HostId } from '../volume/topology.ts';
import type { Cluster } from './cluster.ts';
import { sampleFaultLossOrDelay } from './injected-fault-rules.ts';
import type { ActiveFault } from './injected-faults.ts';

/** The current state of the network, including all faults that affect links and hosts. */
export interface NetworkState {
  readonly cluster: Cluster;
  /** The instance that the cluster endpoint resolves to, even while the control plane is down. */
  readonly endpoint: ActorId;
  /**
   * The isolated nodes, plus the names of zones that were isolated as a whole. Nodes within such a
   * zone can still reach each other.
   */
  readonly isolated: readonly HostId[];
  /**
   * Zones that were shut down as a whole. A zone stays listed until one of its storage nodes is
   * restored. Always empty before engine version 7.
   */
  readonly outages: readonly string[];
  readonly slow: readonly HostId[];
  /** Segments or hosts whose next incoming message will be dropped. */
  readonly dropNext: readonly ActorId[];
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  /** One-way partitions between hosts or instances. */
  readonly blocked: readonly BlockedLink[];
  /** The active faults injected by `ALTER SYSTEM SIMULATE`. */
  readonly injectedFaults: readonly ActiveFault[];
  /** Scales every sampled latency, in thousandths: 1000 leaves the latency tables unchanged. */
  readonly latencyPermille: number;
  readonly tailPpm: number;
  readonly tailUs: Micros;
}

/** A link that drops all messages from `from` to `to`. The reverse direction is unaffected. */
export interface BlockedLink {
  readonly from: HostId;
  readonly to: HostId;
}

/** The latency multiplier for a slow host, applied to both its messages and its local work. */
export const SLOW_HOST_FACTOR = 10;
const TAIL_LATENCY_SALT = 21;
const DUPLICATE_SALT = 22;

/** The fraction of its transit time, in thousandths, after which a lost message disappears. */
export const LOST_MESSAGE_TRAVEL_PERMILLE = 550;

export const isOnSameHost = ({ cluster }: NetworkState, from: ActorId, to: ActorId): boolean =>
  cluster.placeOf(from).host === cluster.placeOf(to).host;

/**
 * Decides a message's delay and whether it is lost or duplicated. Messages within a host are
 * delivered instantly.
 */
export function transmitMessage(
  network: NetworkState,
  envelope: OutgoingMessage,
): Transmission<NetworkState> {
  const from = network.cluster.placeOf(envelope.from);
  const to = network.cluster.placeOf(envelope.to);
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

/**
 * Returns the delay of a duplicate, or null if the message is not duplicated. The delay is sampled
 * independently, so the duplicate may arrive first.
 */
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

export const DROPPED_BY_USER = 'dropped by the user';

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

/** Returns a description of the partition that separates two hosts, or null if there is none. */
function findPartitionReason(
  { isolated, blocked }: NetworkState,
  { host: from, zone }: ActorLocation,
  { host: to, zone: other }: ActorLocation,
): string | null {
  if (isolated.length === 0 && blocked.length === 0) return null;
  const inSameIsolatedZone = zone === other && isolated.includes(zone);
  if (!inSameIsolatedZone) {
    if (isolated.includes(from)) return `${from} is partitioned`;
    if (isolated.includes(to)) return `${to} is partitioned`;
  }
  const isBlocked = blocked.some((pair) => pair.from === from && pair.to === to);
  return isBlocked ? `${from} cannot reach ${to}` : null;
}

const scaleLatency = ({ latencyPermille }: NetworkState, us: Micros): Micros =>
  latencyPermille === 1_000 ? us : Math.floor((us * latencyPermille) / 1_000);

const isSlow = (network: NetworkState, host: HostId): boolean =>
  network.slow.length > 0 && network.slow.includes(host);

/**
 * Ends the isolation of the given hosts. Reconnecting any host also clears its zone's entry in
 * `isolated`.
 */
export function reconnectHosts(network: NetworkState, hosts: readonly HostId[]): NetworkState {
  const zones = hosts.map((host) => network.cluster.placeOf(host).zone);
  const isolated = network.isolated.filter((id) => !hosts.includes(id) && !zones.includes(id));
  return { ...network, isolated };
}

/**
 * Samples the duration of an actor's local work. Slow hosts take longer, and disk I/O occasionally
 * incurs tail latency.
 */
export function sampleWorkDurationUs(
  table: string,
  actor: ActorId,
  network: NetworkState,
  random: number,
): Micros {
  const sampledUs = scaleLatency(
    network,
    sampleDurationUs(LATENCY_TABLES[table as LatencyTableName] ?? [], random),
  );
  const isOnSlowHost =
    network.slow.length > 0 && isSlow(network, network.cluster.placeOf(actor).host);
  const tookUs = isOnSlowHost ? sampledUs * SLOW_HOST_FACTOR : sampledUs;
  const isDiskIo = table === 'persist' || table === 'pageRead';
  const hitsTail =
    isDiskIo &&
    network.tailPpm > 0 &&
    randomIntBelow(deriveRandom(random, TAIL_LATENCY_SALT), 1_000_000) < network.tailPpm;
  return hitsTail ? tookUs + network.tailUs : tookUs;
}
