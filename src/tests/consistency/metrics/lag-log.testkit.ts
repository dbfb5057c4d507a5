/** Follows each replica's lag, from the writer's advances of the VDL and the replica's own VDL. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { getInstance, instanceIds, type World } from '../../../sim/aurora/view/view-actors.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';

export const OVERDUE_US = millis(50);

export interface Lag {
  readonly timeUs: Micros;
  readonly lagUs: Micros;
}

export interface ReplicaState {
  /** When the oldest redo that it lacks became durable. */
  readonly lacksSinceUs: Micros | undefined;
  /** Its latest lag since it last started. */
  readonly latest: Lag | undefined;
}

export function runsAsReplica(world: World, id: string): boolean {
  const { context, state } = getInstance(world, id);
  return context.role === 'replica' && !['absent', 'down', 'restarting'].includes(state);
}

export class LagLog {
  /** Every lag of each replica. */
  readonly lags = new Map<string, Lag[]>();
  /** A replica that has restarted lacks nothing until it has attached, because it serves nothing. */
  readonly #stopped = new Set<string>();
  readonly #latest = new Map<string, Lag>();
  readonly #lacked = new Map<string, readonly { lsn: number; timeUs: Micros }[]>();

  stateOf(id: string): ReplicaState {
    return { lacksSinceUs: this.#lacked.get(id)?.[0]?.timeUs, latest: this.#latest.get(id) };
  }

  read(event: AuroraEvent, world: World): void {
    const { envelope, notes, timeUs } = event;
    for (const note of notes)
      if (note.type === 'vdl')
        for (const id of instanceIds(world).filter(
          (each) => !this.#stopped.has(each) && runsAsReplica(world, each),
        ))
          this.#lacked.set(id, [...(this.#lacked.get(id) ?? []), { lsn: note.to, timeUs }]);
    if (instanceIds(world).includes(envelope.to)) this.#readReplica(event, world);
  }

  #readReplica({ envelope: { to: id }, notes, timeUs }: AuroraEvent, world: World): void {
    const { context, state } = getInstance(world, id);
    const isRunning = context.role === 'replica' && runsAsReplica(world, id);
    if (!isRunning) this.#stopped.add(id);
    else if (state === 'following') this.#stopped.delete(id);
    const lacked = this.#lacked.get(id) ?? [];
    const left = isRunning ? lacked.filter(({ lsn }) => lsn > context.vdl) : [];
    this.#lacked.set(id, left);
    const ageUs = left[0] === lacked[0] ? 0 : timeUs - lacked[0]!.timeUs;
    const measuredUs = notes.findLast((note) => note.type === 'read-view')?.lagUs;
    const lagUs = ageUs >= OVERDUE_US ? ageUs : measuredUs;
    if (lagUs !== undefined) {
      if (!this.lags.has(id)) this.lags.set(id, []);
      this.lags.get(id)!.push({ timeUs, lagUs });
      this.#latest.set(id, { timeUs, lagUs });
    }
    if (!isRunning) this.#latest.delete(id);
  }
}
