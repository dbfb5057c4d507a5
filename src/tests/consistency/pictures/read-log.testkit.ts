import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { INITIAL_WRITER_ID, LOAD_GENERATOR_ID } from '../../../sim/aurora/volume/topology.ts';

/** What the run's events show of the workload's reads, and of the replicas' lags. */
export class ReadLog {
  /** Null until the driver's list first changes. */
  targets: readonly string[] | null = null;
  /** The instance behind the cluster endpoint. It gets the reads while the list is empty. */
  writer: string = INITIAL_WRITER_ID;
  /** The endpoint of each read since then. */
  sent: string[] = [];
  readonly failedUs = new Map<string, number>();
  readonly retriedUs = new Map<string, number>();
  readonly #lagsUs = new Map<string, number>();
  readonly #advances: { readonly lsn: number; readonly timeUs: number }[] = [];
  /** How many of those each replica has applied. */
  readonly #appliedCounts = new Map<string, number>();

  /** Returns the age of the oldest redo that a replica lacks if that is overdue, or else its last lag. */
  lagAt(id: string, nowUs: number): number {
    const ageUs = nowUs - (this.#advances[this.#appliedCounts.get(id) ?? 0]?.timeUs ?? nowUs);
    return ageUs >= 50_000 ? ageUs : (this.#lagsUs.get(id) ?? Number.NaN);
  }

  read({ envelope, accepted, sent, notes, timeUs }: AuroraEvent): void {
    if (envelope.type === 'ATTACHED' && accepted)
      this.#advance(envelope.to, envelope.message.vdl, timeUs, this.#lagsUs.get(envelope.to) ?? 0);
    for (const note of notes) this.#readNote(note, timeUs);
    for (const { from, message } of sent)
      if (from === LOAD_GENERATOR_ID && message.type === 'SUBMIT')
        if (message.statements[0]?.kind === 'select') this.sent.push(message.endpoint);
  }

  #readNote(note: AuroraNote, timeUs: number): void {
    if (note.type === 'read-targets') [this.targets, this.sent] = [note.replicas, []];
    if (note.type === 'endpoint') this.writer = note.writer;
    if (note.type === 'read-failed') this.failedUs.set(note.instance, timeUs);
    if (note.type === 'read-retried') this.retriedUs.set(note.to, timeUs);
    if (note.type === 'vdl') this.#advances.push({ lsn: note.to, timeUs });
    if (note.type === 'read-view') this.#advance(note.replica, note.to, timeUs, note.lagUs);
  }

  #advance(id: string, vdl: number, timeUs: number, measuredUs: number): void {
    this.#lagsUs.set(id, measuredUs);
    this.#lagsUs.set(id, this.lagAt(id, timeUs));
    this.#appliedCounts.set(id, this.#advances.findLastIndex(({ lsn }) => lsn <= vdl) + 1);
  }
}
