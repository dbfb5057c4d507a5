/** Records how long each instance has spent starting its server since a primary last opened. */
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { INSTANCE_IDS } from '../../../sim/mysql/topology.ts';

export class StartLedger {
  #primary: ActorId = INSTANCE_IDS.A;
  readonly #sinceUs = new Map<ActorId, Micros>();
  /** Only starts that no kill interrupted. */
  readonly #tookUs = new Map<ActorId, Micros>();

  /** Returns the length of a promoted standby's start as it opens, and null for any other event. */
  read({ envelope: { type, to }, notes, timeUs }: BaselineEvent): Micros | null {
    if (type === 'CRASH') this.#sinceUs.delete(to);
    const phase = notes.find((note) => note.type === 'recovery-phase')?.phase;
    const sinceUs = this.#sinceUs.get(to);
    if (phase === 'starting') this.#sinceUs.set(to, timeUs);
    else if (phase && sinceUs !== undefined) this.#tookUs.set(to, timeUs - sinceUs);
    if (!notes.some((note) => note.type === 'recovered')) return null;
    const tookUs = to === this.#primary ? null : (this.#tookUs.get(to) ?? 0);
    this.#primary = to;
    this.#sinceUs.clear();
    this.#tookUs.clear();
    return tookUs;
  }
}
