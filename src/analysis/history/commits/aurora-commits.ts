import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Lsn, TxnId } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { LogHistory, type RedoRecordHistory } from '../log-history.ts';
import { type AckedCommit, AckedCommitHistory } from './acked-commits.ts';
import { SubmissionTracker } from './submission-tracker.ts';

/** A database that opened again after a crash. */
export interface CompletedRecovery {
  readonly atUs: Micros;
  readonly tookUs: Micros;
}

/** Commits of the cluster, with the work they belong to: for setting another system beside it. */
export class AuroraCommitHistory {
  readonly #commits = new AckedCommitHistory();
  readonly #log = new LogHistory();
  readonly #submissions = new SubmissionTracker();
  readonly #keys = new Map<TxnId, string>();
  #recoveries: readonly CompletedRecovery[] = [];
  #startedMidRun: boolean | null = null;

  /** Those that were answered, in that order: the newest thousand or so. */
  get all(): readonly AckedCommit[] {
    return this.#commits.all;
  }
  /** Whether they are all there were: none came before what was read, or has been let go of. */
  get isComplete(): boolean {
    return this.#startedMidRun !== true && this.#commits.fromUs === 0;
  }
  get recoveries(): readonly CompletedRecovery[] {
    return this.#recoveries;
  }

  /** What a transaction is called on either system; null when no client asked for it. */
  keyOf(txn: TxnId): string | null {
    return this.#keys.get(txn) ?? null;
  }

  /** What became of a record, as long as it is kept. */
  recordOf(lsn: Lsn): RedoRecordHistory | null {
    return this.#log.entries.findLast((entry) => entry.lsn === lsn) ?? null;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, notes } = event;
    this.#startedMidRun ??= count > 1;
    this.#submissions.read(event);
    this.#log.read(event);
    this.#commits.read(event);
    for (const note of notes) {
      if (note.type === 'commit-queued')
        this.#onCommitQueued(note.txn, this.#submissions.keyOf(note.session));
      if (note.type === 'volume-opened')
        this.#recoveries = [...this.#recoveries, { atUs: timeUs, tookUs: note.tookUs }];
    }
  }

  #onCommitQueued(txn: TxnId, key: string | null): void {
    if (key !== null) this.#keys.set(txn, key);
    if (this.#keys.size <= 2 * MAX_KEYS) return;
    for (const old of [...this.#keys.keys()].slice(0, -MAX_KEYS)) this.#keys.delete(old);
  }
}

/** More than commits are kept. */
const MAX_KEYS = 4_000;
