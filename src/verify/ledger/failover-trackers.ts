import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { getControlPlane, getInstance, type World } from '../../sim/aurora/view/view-actors.ts';
import {
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  replicaId,
} from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

export interface PromotionCandidate {
  readonly id: ActorId;
  tier: number;
  readonly size: string;
  /** When the control plane last received a heartbeat from the instance. */
  heardUs: Micros;
  /** False from a launch or a shutdown until the instance has been given a role. */
  hasStarted: boolean;
}

/**
 * The instances of a deployment, as the messages to and from the control plane describe them. The
 * control plane's own state is never read. Empty if the scenario has no deployment.
 */
export class PromotionCandidates {
  readonly instances = new Map<ActorId, PromotionCandidate>();
  /** The targets that have been chosen since the cluster endpoint last moved. */
  readonly tried = new Set<ActorId>();
  #writer: ActorId = INITIAL_WRITER_ID;

  constructor({ deployment, replicas }: ClusterConfig) {
    const [writer, ...listed] = deployment?.instances ?? [];
    if (writer === undefined) return;
    this.#add(INITIAL_WRITER_ID, writer, true);
    for (let i = 0; i < replicas; i++)
      this.#add(replicaId(i), listed[i] ?? { tier: 1, size: writer.size }, true);
  }

  observe({ envelope, accepted, notes, sent, timeUs }: AuroraEvent): void {
    if (this.instances.size === 0 || envelope.to !== CONTROL_PLANE_ID || !accepted) return;
    const { message, from } = envelope;
    if (message.type === 'HEARTBEAT') this.#update(from, { heardUs: timeUs });
    else if (message.type === 'SET_TIER') this.#update(message.target, { tier: message.tier });
    for (const each of sent) this.#onSent(each, envelope);
    for (const note of notes) if (note.type === 'failover') this.#onFailoverStep(note);
  }

  #onSent({ to, message }: AuroraEnvelope, { message: request }: AuroraEnvelope): void {
    if (message.type === 'ROLE') this.#update(to, { hasStarted: true });
    else if (message.type === 'SHUT_DOWN') this.#update(to, { hasStarted: false });
    else if (message.type === 'REPLICA_REMOVED') this.instances.delete(message.instance);
    else if (message.type === 'LAUNCH' && request.type === 'ADD_INSTANCE') {
      const { tier = 1, size = this.instances.get(this.#writer)?.size ?? '' } = request;
      this.#add(to, { tier, size }, false);
    }
  }

  #onFailoverStep({ step, from, to }: NoteOf<'failover'>): void {
    if (to === null) return;
    const replaced = this.instances.get(from);
    if (step === 'launching' && replaced && !this.instances.has(to)) this.#add(to, replaced, false);
    if (step === 'launching' || step === 'promoting') this.tried.add(to);
    if (step !== 'reconnecting') return;
    this.#writer = to;
    this.tried.clear();
  }

  #add(
    id: ActorId,
    { tier, size }: Pick<PromotionCandidate, 'tier' | 'size'>,
    hasStarted: boolean,
  ): void {
    this.instances.set(id, { id, tier, size, heardUs: 0, hasStarted });
  }

  #update(id: ActorId, changes: Partial<PromotionCandidate>): void {
    const instance = this.instances.get(id);
    if (instance !== undefined) Object.assign(instance, changes);
  }
}

/** Follows a failover's target until it has claimed the volume. After that, it restarts in place. */
export class PendingPromotion {
  target: ActorId | null = null;
  /** When the target was chosen, or stopped after that. */
  sinceUs: Micros = 0;

  observe({ notes, timeUs }: AuroraEvent): void {
    for (const note of notes) {
      if (note.type === 'failover') {
        this.target = note.step === 'promoting' || note.step === 'launching' ? note.to : null;
        this.sinceUs = timeUs;
      } else if (note.type === 'epoch-raised') this.target = null;
      else if (note.type === 'instance' && note.state === 'down' && note.instance === this.target)
        this.sinceUs = timeUs;
    }
  }
}

/** The control plane acts on a timer, so it may need a few heartbeats beyond its timeout. */
const GRACE_HEARTBEATS = 3;

/** Counts the heartbeats that usable replicas send while a failover waits for a new instance. */
export class IdleCandidates {
  /** The first replica that has waited for longer than the heartbeat timeout. */
  ignored: { readonly instance: ActorId; readonly target: ActorId } | null = null;
  /** The failover's target, from its launch until it registers or is replaced. */
  #target: ActorId | null = null;
  readonly #heartbeats = new Map<ActorId, number>();

  observe({ envelope, accepted, notes }: AuroraEvent, world: World): void {
    const { type, from, to } = envelope;
    if (to !== CONTROL_PLANE_ID || !accepted) return;
    for (const note of notes) this.#onNote(note);
    if (type === 'REGISTER' && from === this.#target) this.#target = null;
    if (type !== 'HEARTBEAT' || this.#target === null) return;
    const count = couldTakeOver(world, from) ? (this.#heartbeats.get(from) ?? 0) + 1 : 0;
    this.#heartbeats.set(from, count);
    const { instanceUs, heartbeatUs } = world.network.cluster.config.detection;
    if (count > instanceUs / heartbeatUs + GRACE_HEARTBEATS)
      this.ignored ??= { instance: from, target: this.#target };
  }

  #onNote(note: AuroraNote): void {
    if (note.type === 'failover') this.#target = note.step === 'launching' ? note.to : null;
    if (note.type === 'failover' || note.type === 'control') this.#heartbeats.clear();
  }
}

const isRunningReplica = (world: World, id: ActorId): boolean =>
  ['attaching', 'following'].includes(getInstance(world, id).state);

function couldTakeOver(world: World, id: ActorId): boolean {
  const { writer, failover } = getControlPlane(world).context;
  const isWriterGone =
    getInstance(world, writer).state === 'down' ||
    isRunningReplica(world, writer) ||
    world.network.isolated.includes(writer);
  return isWriterGone && isRunningReplica(world, id) && !failover?.tried.includes(id);
}
