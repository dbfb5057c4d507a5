/**
 * Translates a run into RDS events, with AWS's IDs and wording (AWS documentation: Amazon RDS event
 * categories and event messages). AWS does not publish when Aurora emits each one, so that is a
 * protocol choice.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { designatedWriter } from '../../sim/aurora/control/control-endpoint.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { getControlPlane, getInstance, type World } from '../../sim/aurora/view/view-actors.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { CLUSTER_SOURCE, type RdsEvent } from './record.ts';

/** The number and the message of each event. `%s` stands for the name of an instance. */
const EVENTS = {
  deleted: ['0003', 'DB instance deleted.'],
  shutdown: ['0004', 'DB instance shutdown.'],
  created: ['0005', 'DB instance created.'],
  restarted: ['0006', 'DB instance restarted.'],
  recoveryStarted: [
    '0020',
    'Recovery of the DB instance has started. Recovery time will vary with the amount of data to be recovered.',
  ],
  recoveryComplete: ['0021', 'Recovery of the DB instance is complete.'],
  failoverFailed: [
    '0069',
    'Cluster failover failed, check the health of your cluster instances and try again.',
  ],
  promotingAgain: ['0070', 'Promoting previous primary again: %s.'],
  failoverCompleted: ['0071', 'Completed failover to DB instance: %s.'],
  sameAzFailover: ['0072', 'Started same AZ failover to DB instance: %s.'],
  crossAzFailover: ['0073', 'Started cross AZ failover to DB instance: %s.'],
  topologyUpdated: ['0385', 'Cluster topology is updated.'],
  demoted: [null, 'A new writer was promoted. Restarting database as a reader.'],
  fallenBehind: [null, 'Read Replica has fallen behind the master too much. Restarting MySQL.'],
} as const;

/** Collects the RDS events of a run. Call `observe` right after each event, in order. */
export class RdsEventLog {
  readonly #world: World;
  readonly #events: RdsEvent[] = [];
  /** The event that a booting instance emits once it is running, if not `restarted`. */
  readonly #booting = new Map<ActorId, 'created' | 'recoveryComplete'>();
  /** The instances whose host has failed, as opposed to only their database engine. */
  readonly #failedHosts = new Set<ActorId>();
  /** The failover that has been announced, but has neither completed nor failed. */
  #failover: { readonly to: ActorId; readonly isOpen: boolean } | null = null;
  #nowUs: Micros = 0;

  constructor(world: World) {
    this.#world = world;
  }

  events(): readonly RdsEvent[] {
    return [...this.#events];
  }

  observe({ envelope, accepted, notes, timeUs }: AuroraEvent): void {
    this.#nowUs = timeUs;
    if (accepted) this.#observeDelivery(envelope);
    for (const note of notes) this.#observeNote(note);
  }

  #observeDelivery(envelope: AuroraEvent['envelope']): void {
    const { to } = envelope;
    if (envelope.type === 'CRASH' && !('engineOnly' in envelope.message)) this.#failedHosts.add(to);
    else if (envelope.type === 'LAUNCH') this.#booting.set(to, 'created');
    // An instance is running once the control plane has assigned its role.
    else if (envelope.type === 'ROLE') {
      this.#emit(this.#booting.get(to) ?? 'restarted', to);
      this.#booting.delete(to);
    }
  }

  #observeNote(note: AuroraNote): void {
    if (note.type === 'failover') this.#observeFailover(note);
    else if (note.type === 'instance') this.#observeInstance(note);
    else if (note.type === 'fallen-behind') this.#emit('fallenBehind', note.replica);
    else if (note.type === 'dns' && note.endpoint === CLUSTER_ENDPOINT)
      for (const writer of note.instances) this.#emit('topologyUpdated', writer);
  }

  #observeInstance({ instance, state, cause }: NoteOf<'instance'>): void {
    // A host that crashes cannot report it. Only an orderly shutdown is an event.
    if (state === 'down' && cause)
      this.#emit(cause === 'removal' ? 'deleted' : 'shutdown', instance);
    if (state !== 'restarting') return;
    const hasHostFailed = this.#failedHosts.delete(instance);
    const isDemoted =
      getInstance(this.#world, instance).context.role === 'writer' &&
      designatedWriter(getControlPlane(this.#world).context) !== instance;
    if (isDemoted) this.#emit('demoted', instance);
    else if (hasHostFailed) this.#startRecovery(instance);
  }

  #startRecovery(instance: ActorId): void {
    this.#emit('recoveryStarted', instance);
    this.#booting.set(instance, 'recoveryComplete');
  }

  #observeFailover({ step, from, to }: NoteOf<'failover'>): void {
    const previous = this.#failover;
    if (step === 'reconnecting') {
      this.#failover = previous && { to: to ?? previous.to, isOpen: true };
      return;
    }
    // Every other step ends the previous failover, or means that it has been abandoned.
    this.#failover = null;
    if (previous?.isOpen) this.#emit('failoverCompleted', CLUSTER_SOURCE, previous.to);
    if (step === 'blocked' || previous?.isOpen === false)
      this.#emit('failoverFailed', CLUSTER_SOURCE);
    if (to !== null && (step === 'promoting' || step === 'launching'))
      this.#announceTarget(step, from, to);
  }

  #announceTarget(step: 'promoting' | 'launching', from: ActorId, to: ActorId): void {
    // Without a replica, Aurora recreates the writer instead of failing over.
    if (step === 'launching' && this.#booting.get(to) !== 'created') {
      if (!this.#booting.has(to)) this.#startRecovery(to);
      return;
    }
    const { cluster } = this.#world.network;
    const isSameZone = cluster.placeOf(from).zone === cluster.placeOf(to).zone;
    const started = isSameZone ? 'sameAzFailover' : 'crossAzFailover';
    this.#emit(to === from ? 'promotingAgain' : started, CLUSTER_SOURCE, to);
    this.#failover = { to, isOpen: false };
  }

  #emit(name: keyof typeof EVENTS, source: string, instance = ''): void {
    const [number, text] = EVENTS[name];
    const id = number && `RDS-EVENT-${number}`;
    this.#events.push({ atUs: this.#nowUs, id, source, message: text.replace('%s', instance) });
  }
}
