import type { InitialVolume } from '../database/volume.ts';
import type { ActorId } from '../engine/effect.ts';
import type { OutgoingMessage, Transmission } from '../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../engine/random/keyed-random.ts';
import { LATENCY_TABLES, type LatencyTableName } from '../engine/random/latency-tables.ts';
import { sampleDurationUs } from '../engine/random/quantiles.ts';
import type { Micros } from '../engine/time.ts';
import type { BaselineConfig } from './config.ts';
import type { MonitorState } from './monitor-reports.ts';
import { type ActorLocation, locateActor } from './topology.ts';

/** The parts of a run that never change: the configuration and the initial volume contents. */
export interface BaselineSetup {
  readonly config: BaselineConfig;
  readonly boot: InitialVolume;
}

/** The network state: the fixed setup and the actors that are currently slow or down. */
export interface BaselineNetwork {
  readonly setup: BaselineSetup;
  readonly slowActors: readonly ActorId[];
  readonly downActors: readonly ActorId[];
  readonly monitor: MonitorState;
}

/** The factor applied to every latency of a slowed instance or volume. */
const SLOWDOWN_FACTOR = 10;
const TAIL_LATENCY_SALT = 21;

/**
 * The types of request sent to a block volume. Their latency covers the round trip, so replies have
 * no delay.
 */
const BLOCK_REQUESTS: readonly string[] = ['WRITE_BLOCK', 'MIRROR_BLOCK', 'READ_VOLUME'];

/**
 * Samples the delay of a message. A request to a volume takes one EBS hop, which includes the time
 * to store the block. The network never drops a message; a message is lost only if its recipient is
 * down.
 */
export function transmitMessage(
  network: BaselineNetwork,
  { from, to, message, delayRandom }: OutgoingMessage,
): Transmission<BaselineNetwork> {
  const table = latencyTableFor(locateActor(from), locateActor(to), message.type);
  if (table === null) return { network, delayUs: 0, lost: null, duplicateUs: null };
  const sampledUs = sampleDurationUs(LATENCY_TABLES[table], delayRandom);
  const scaled =
    isSlow(network, from) || isSlow(network, to) ? sampledUs * SLOWDOWN_FACTOR : sampledUs;
  const delayUs = table === 'ebs' ? scaled + sampleTailDelayUs(network, delayRandom) : scaled;
  return { network, delayUs, lost: null, duplicateUs: null };
}

function latencyTableFor(
  from: ActorLocation,
  to: ActorLocation,
  type: string,
): LatencyTableName | null {
  if (to.role === 'volume' || from.role === 'volume')
    return BLOCK_REQUESTS.includes(type) ? 'ebs' : null;
  if (from.role === 'client' && to.role === 'client') return null;
  if (from.role === 'client' || to.role === 'client') return 'client';
  return 'crossAz';
}

/**
 * Returns `tailUs` with probability `tailPpm`, and 0 otherwise. This models occasional disk latency
 * spikes.
 */
function sampleTailDelayUs({ setup }: BaselineNetwork, random: number): Micros {
  const { tailPpm, tailUs: extraUs } = setup.config;
  return tailPpm > 0 && randomIntBelow(deriveRandom(random, TAIL_LATENCY_SALT), 1_000_000) < tailPpm
    ? extraUs
    : 0;
}

const isSlow = ({ slowActors }: BaselineNetwork, id: ActorId): boolean =>
  slowActors.length > 0 && slowActors.includes(id);

/** Samples the duration of an actor's local work from the named latency table. */
export function sampleWorkDurationUs(
  network: BaselineNetwork,
  table: string,
  actor: ActorId,
  random: number,
): Micros {
  const sampledUs = sampleDurationUs(LATENCY_TABLES[table as LatencyTableName] ?? [], random);
  return isSlow(network, actor) ? sampledUs * SLOWDOWN_FACTOR : sampledUs;
}
