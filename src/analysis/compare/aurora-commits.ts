import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type AckedCommit, AckedCommitHistory } from '../writes/acked-commits.ts';
import { SubmissionTracker } from './submission-tracker.ts';

/**
 * Records Aurora's commits under keys that identify the submitted work, so that each can be matched
 * with the same commit on mirrored MySQL.
 */
export class AuroraCommitHistory {
  readonly #commits = new AckedCommitHistory();
  readonly #submissions = new SubmissionTracker();
  readonly #keys = new Map<TxnId, string>();
  #startUs: Micros | null = null;
  #startedMidRun: boolean | null = null;

  get all(): readonly AckedCommit[] {
    return this.#commits.all;
  }
  /** True if reading began at the first event, and no commit has been evicted. */
  get isComplete(): boolean {
    return this.#startedMidRun !== true && this.#commits.fromUs === 0;
  }
  /** The time of the first event that was read. */
  get startUs(): Micros {
    return this.#startUs ?? 0;
  }

  /** Returns a transaction's key on both systems, or null if no client submitted it. */
  keyOf(txn: TxnId): string | null {
    return this.#keys.get(txn) ?? null;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, notes } = event;
    this.#startedMidRun ??= count > 1;
    this.#startUs ??= timeUs;
    this.#submissions.read(event);
    this.#commits.read(event);
    for (const note of notes) if (note.type === 'commit-queued') this.#onCommitQueued(note);
  }

  #onCommitQueued({ txn, session }: NoteOf<'commit-queued'>): void {
    const key = this.#submissions.keyOf(session);
    if (key !== null) this.#keys.set(txn, key);
    if (this.#keys.size <= 2 * MAX_KEYS) return;
    for (const old of [...this.#keys.keys()].slice(0, -MAX_KEYS)) this.#keys.delete(old);
  }
}

/**
 * The number of transaction keys to retain. It exceeds the number of retained commits, so that each
 * of those commits still has its key.
 */
const MAX_KEYS = 4_000;
