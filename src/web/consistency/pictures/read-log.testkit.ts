import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { LOAD_GENERATOR_ID } from '../../../sim/aurora/volume/topology.ts';

/** What the run's events show of the workload's reads, and of the replicas' lags. */
export class ReadLog {
  /** Null until the driver's list first changes. */
  targets: readonly string[] | null = null;
  /** The endpoint of each read since then. */
  sent: string[] = [];
  readonly failedUs = new Map<string, number>();
  readonly retriedUs = new Map<string, number>();
  readonly lagsUs = new Map<string, number>();

  read({ sent, notes, timeUs }: AuroraEvent): void {
    for (const note of notes) this.#readNote(note, timeUs);
    for (const { from, message } of sent)
      if (from === LOAD_GENERATOR_ID && message.type === 'SUBMIT')
        if (message.statements[0]?.kind === 'select') this.sent.push(message.endpoint);
  }

  #readNote(note: AuroraNote, timeUs: number): void {
    if (note.type === 'read-targets') [this.targets, this.sent] = [note.replicas, []];
    if (note.type === 'read-failed') this.failedUs.set(note.instance, timeUs);
    if (note.type === 'read-retried') this.retriedUs.set(note.to, timeUs);
    if (note.type === 'read-view') this.lagsUs.set(note.replica, note.lagUs);
  }
}
