import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { getControlPlane, getInstance, type World } from '../../sim/aurora/view/view-actors.ts';
import { CONTROL_PLANE_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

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
