import { statementCpuUs } from '../../sim/aurora/access/vcpus.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Adds up the vCPU time of a run's statements. Call `read` with each event, in order. */
export class CpuMeter {
  #writer: ActorId = INITIAL_WRITER_ID;
  /** The time of all writers together, because a failover only moves the load. */
  #writerUs: Micros = 0;
  readonly #replicaUs = new Map<ActorId, Micros>();

  /** The vCPU time of the writer or of the busiest replica, whichever is more. */
  get busiestUs(): Micros {
    return Math.max(this.#writerUs, ...this.#replicaUs.values());
  }

  read({ envelope, notes }: AuroraEvent): void {
    for (const { type } of notes) {
      // Metering may begin after a failover, so a new record identifies the writer too.
      if (type === 'volume-opened' || type === 'mtr-closed') this.#writer = envelope.to;
      if (type === 'statement') this.#countStatement(envelope, notes);
    }
  }

  #countStatement({ type, message, to }: AuroraEvent['envelope'], notes: AuroraEvent['notes']) {
    const statement = type === 'QUERY' ? message.statement : type === 'FORWARD' && message.wants;
    if (typeof statement !== 'object') return;
    if (to === this.#writer) this.#writerUs += statementCpuUs(statement);
    else if (statement.kind === 'select' && !notes.some((note) => note.type === 'forwarded'))
      this.#replicaUs.set(to, (this.#replicaUs.get(to) ?? 0) + statementCpuUs(statement));
  }
}
