import type { ActorId } from '../../engine/effect.ts';
import type { OutgoingMessage, Transmission } from '../../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/chance.ts';
import { LATENCY_TABLES, type LatencyTableName } from '../../engine/random/latency-tables.ts';
import { sampleDurationUs } from '../../engine/random/quantiles.ts';
import type { Micros } from '../../engine/time.ts';
import type { HostId, Place } from '../volume/topology.ts';
import type { Cluster } from './cluster.ts';
import { hindrance, type Lasting } from './simulated.ts';

/** What is wrong with the network and the hosts on it, right now. */
export interface Network {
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
  readonly blocked: readonly Blocked[];
  /** What `ALTER SYSTEM SIMULATE` has asked for. */
  readonly simulated: readonly Lasting[];
  /** Every time taken, in thousandths of what the tables say. */
  readonly latencyPermille: number;
  readonly tailPpm: number;
  readonly tailUs: Micros;
}

/** One direction of a link that carries nothing. */
export interface Blocked {
  readonly from: HostId;
  readonly to: HostId;
}

/** A slow host takes this many times as long for everything. */
const SLOWNESS = 10;
const TAIL = 21;
const AGAIN = 22;

/** A lost message gets this far along its way before it is gone. */
export const LOST_REACH_PERMILLE = 550;

/** Decides one message's fate. Messages within a host take no time. */
export function transmit(
  network: Network,
  envelope: OutgoingMessage,
  placeOf: (id: ActorId) => Place,
): Transmission<Network> {
  const from = placeOf(envelope.from);
  const to = placeOf(envelope.to);
  if (from.host === to.host) return { network, delayUs: 0, lost: null, duplicateUs: null };
  const delayUs = travelUs(network, from, to, envelope.delayRandom);
  if (from.role === 'client' || to.role === 'client')
    return { network, delayUs, lost: null, duplicateUs: null };
  const fate =
    whyLost(network, envelope, from, to) ??
    (network.simulated.length === 0 ? 0 : hindrance(network.simulated, envelope));
  if (typeof fate === 'number') {
    const again = againUs(network, envelope, from, to);
    return { network, delayUs: delayUs + fate, lost: null, duplicateUs: again && again + fate };
  }
  const lost = fate;
  const reachUs = Math.max(1, Math.floor((delayUs * LOST_REACH_PERMILLE) / 1000));
  const spent = network.dropNext.filter((id) => id !== envelope.to && id !== to.host);
  const next =
    lost === DROPPED && spent.length < network.dropNext.length
      ? { ...network, dropNext: spent }
      : network;
  return { network: next, delayUs: reachUs, lost, duplicateUs: null };
}

/** A duplicate takes its own way: it may overtake the first. */
function againUs(
  network: Network,
  envelope: OutgoingMessage,
  from: Place,
  to: Place,
): Micros | null {
  const { duplicatePpm } = network;
  if (duplicatePpm === 0 || (from.role !== 'segment' && to.role !== 'segment')) return null;
  const random = deriveRandom(envelope.lossRandom, AGAIN);
  return randomIntBelow(random, 1_000_000) < duplicatePpm
    ? travelUs(network, from, to, deriveRandom(random, AGAIN))
    : null;
}

function travelUs(network: Network, from: Place, to: Place, random: number): Micros {
  if (from.role === 'client' && to.role === 'client') return 0;
  const drawn = scaled(network, sampleDurationUs(LATENCY_TABLES[tableFor(from, to)], random));
  return isSlow(network, from.host) || isSlow(network, to.host) ? drawn * SLOWNESS : drawn;
}

function tableFor(from: Place, to: Place): LatencyTableName {
  if (from.role === 'client' || to.role === 'client') return 'client';
  return from.zone === to.zone ? 'sameAz' : 'crossAz';
}

const DROPPED = 'dropped by the user';

function whyLost(
  network: Network,
  envelope: OutgoingMessage,
  from: Place,
  to: Place,
): string | null {
  const { dropNext, lossPpm } = network;
  const cut = whyCut(network, from, to);
  if (cut !== null) return cut;
  if (dropNext.length > 0 && (dropNext.includes(envelope.to) || dropNext.includes(to.host)))
    return DROPPED;
  const storage = from.role === 'segment' || to.role === 'segment';
  if (storage && lossPpm > 0 && randomIntBelow(envelope.lossRandom, 1_000_000) < lossPpm)
    return 'lost on the network';
  return null;
}

/** Why nothing at all gets from one host to another. */
function whyCut(
  { isolated, blocked }: Network,
  { host: from, zone }: Place,
  { host: to, zone: other }: Place,
): string | null {
  const onIsland = zone === other && isolated.includes(zone);
  if (isolated.length > 0 && !onIsland) {
    if (isolated.includes(from)) return `${from} is partitioned`;
    if (isolated.includes(to)) return `${to} is partitioned`;
  }
  const isBlocked =
    blocked.length > 0 && blocked.some((pair) => pair.from === from && pair.to === to);
  return isBlocked ? `${from} cannot reach ${to}` : null;
}

const scaled = ({ latencyPermille }: Network, us: Micros): Micros =>
  latencyPermille === 1_000 ? us : Math.floor((us * latencyPermille) / 1_000);

const isSlow = (network: Network, host: HostId): boolean =>
  network.slow.length > 0 && network.slow.includes(host);

/** These machines hear everybody again; with the first of them, a zone is no island any more. */
export function reconnected(network: Network, hosts: readonly HostId[]): Network {
  const zones = hosts.map((host) => network.cluster.placeOf(host).zone);
  const isolated = network.isolated.filter((id) => !hosts.includes(id) && !zones.includes(id));
  return { ...network, isolated };
}

/** How long an actor's own work takes: longer on a slow host, now and then longer on any disk. */
export function workUs(network: Network, table: string, place: Place, random: number): Micros {
  const drawn = scaled(
    network,
    sampleDurationUs(LATENCY_TABLES[table as LatencyTableName] ?? [], random),
  );
  const tookUs = isSlow(network, place.host) ? drawn * SLOWNESS : drawn;
  const disk = table === 'persist' || table === 'pageRead';
  const tail =
    disk &&
    network.tailPpm > 0 &&
    randomIntBelow(deriveRandom(random, TAIL), 1_000_000) < network.tailPpm;
  return tail ? tookUs + network.tailUs : tookUs;
}

/** The items but this one. */
export const without = <T>(items: readonly T[], item: T): readonly T[] =>
  items.filter((each) => each !== item);

/** The items and this one, once. */
export const withItem = <T>(items: readonly T[], item: T): readonly T[] =>
  items.includes(item) ? items : [...items, item];
