import type { SessionId, TxnId } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import { type BlockKind, blockBytes } from '../../sim/mysql/blocks.ts';
import { blockSentToDisk } from '../../sim/mysql/disk-traffic.ts';
import type { BaselineNote, BaselineNoteOf, WriteHop } from '../../sim/mysql/notes.ts';
import { SubmissionTracker } from './submission-tracker.ts';

/**
 * A block write that a commit waits for, as a sequence of hops. Each hop starts when the previous
 * one ends.
 */
interface CommitPathWrite {
  readonly block: 'redo' | 'metadata' | 'binlog';
  readonly hops: readonly WriteHop[];
}

/** Cumulative write totals, including page writes. */
export interface CumulativeWrites {
  /** The I/Os that the instance issued to its own volume. */
  readonly ios: number;
  /** The I/Os that all four volumes persisted to disk. */
  readonly storedIos: number;
  /** The bytes sent to all four volumes. */
  readonly bytes: number;
}

/** An acknowledged commit on mirrored MySQL. */
export interface MysqlCommit {
  readonly txn: TxnId;
  /** Identifies the same transaction on both systems. Null if no client submitted it. */
  readonly key: string | null;
  /** The text of the statement that committed the transaction. */
  readonly text: string;
  readonly queuedUs: Micros;
  /**
   * When this commit's group commit started. Until then, it was waiting for the previous group to
   * finish.
   */
  readonly groupStartUs: Micros;
  readonly returnedUs: Micros;
  readonly waitedUs: Micros;
  /** The block writes that the commit waited for, in chronological order. */
  readonly path: readonly CommitPathWrite[];
  readonly written: CumulativeWrites;
}

/**
 * The block kinds that a commit waits for. Pages, doublewrites and checkpoints are written in the
 * background.
 */
const isOnCommitPath = (block: BlockKind): block is CommitPathWrite['block'] =>
  block === 'redo' || block === 'metadata' || block === 'binlog';

/** A crash recovery that ended with the database open again. */
interface MysqlRecovery extends BaselineNoteOf<'recovered'> {
  readonly atUs: Micros;
  /** The number of the event in which the instance opened. */
  readonly count: number;
}

/** Subtracts the commit's own binlog write, because the simulated Aurora writes no binlog. */
export function waitWithoutBinlogUs({ path, queuedUs, returnedUs }: MysqlCommit): Micros {
  const binlog = path.find(({ block }) => block === 'binlog');
  return (binlog?.hops[0]?.fromUs ?? returnedUs) - queuedUs;
}

const MAX_COMMITS = 1_000;

/** Records mirrored MySQL's commits and the writes that each one waited for. */
export class MysqlCommitHistory {
  readonly #submissions = new SubmissionTracker();
  readonly #texts = new Map<SessionId, string>();
  #all: MysqlCommit[] = [];
  #recoveries: readonly MysqlRecovery[];
  #written: CumulativeWrites = { ios: 0, storedIos: 0, bytes: 0 };
  #sentTotals: { readonly atUs: Micros; readonly bytes: number }[] = [];
  /** Null before the first event. */
  #isComplete: boolean | null = null;
  #startUs: Micros | null = null;
  #groupStartUs: Micros = 0;
  #path: readonly CommitPathWrite[] = [];

  /** A history that starts in the middle of a run takes the recoveries before its first event. */
  constructor(recoveries: readonly MysqlRecovery[] = []) {
    this.#recoveries = recoveries;
  }

  /** At least the last `MAX_COMMITS`, in the order in which they were acknowledged. */
  get all(): readonly MysqlCommit[] {
    return this.#all;
  }
  /** True if reading began at the first event, and no commit has been evicted. */
  get isComplete(): boolean {
    return this.#isComplete ?? true;
  }
  /** The time of the first event that was read. */
  get startUs(): Micros {
    return this.#startUs ?? 0;
  }
  /** Covers the whole run, even if `all` does not. */
  get recoveries(): readonly MysqlRecovery[] {
    return this.#recoveries;
  }

  findByKey(key: string): MysqlCommit | null {
    return this.#all.findLast((commit) => commit.key === key) ?? null;
  }

  /** Unlike a commit's own total, this includes the pages that were flushed after the last commit. */
  bytesSentBy(timeUs: Micros): number {
    return this.#sentTotals.findLast(({ atUs }) => atUs <= timeUs)?.bytes ?? 0;
  }

  read(event: BaselineEvent): void {
    this.#isComplete ??= event.count === 1;
    this.#startUs ??= event.timeUs;
    this.#submissions.read(event);
    for (const note of event.notes) this.#onNote(note, event);
    for (const { message } of event.sent) {
      const block = blockSentToDisk(message);
      if (!block) continue;
      const bytes = this.#written.bytes + blockBytes(block);
      this.#written = { ...this.#written, bytes };
      this.#sentTotals.push({ atUs: event.timeUs, bytes });
    }
  }

  #onNote(note: BaselineNote, { timeUs: atUs, count }: BaselineEvent): void {
    switch (note.type) {
      case 'statement':
        this.#texts.set(note.session, note.text);
        break;
      case 'write-begun':
        this.#written = { ...this.#written, ios: this.#written.ios + note.ios };
        break;
      case 'block-stored':
        this.#written = { ...this.#written, storedIos: this.#written.storedIos + note.ios };
        break;
      case 'group-begun':
        this.#groupStartUs = atUs;
        this.#path = [];
        break;
      case 'write-done':
        if (isOnCommitPath(note.block))
          this.#path = [...this.#path, { block: note.block, hops: note.hops }];
        break;
      case 'commit-returned':
        this.#onCommitReturned(note, atUs);
        break;
      case 'recovered':
        this.#recoveries = [...this.#recoveries, { ...note, atUs, count }];
    }
  }

  #onCommitReturned(
    { txn, session, waitedUs }: BaselineNoteOf<'commit-returned'>,
    returnedUs: Micros,
  ): void {
    this.#all.push({
      txn,
      key: this.#submissions.keyOf(session),
      returnedUs,
      waitedUs,
      queuedUs: returnedUs - waitedUs,
      text: (session !== null && this.#texts.get(session)) || '',
      groupStartUs: this.#groupStartUs,
      path: this.#path,
      written: this.#written,
    });
    if (this.#all.length <= 2 * MAX_COMMITS) return;
    this.#isComplete = false;
    this.#all = this.#all.slice(-MAX_COMMITS);
    const oldestUs = this.#all[0]?.queuedUs ?? 0;
    this.#sentTotals = this.#sentTotals.filter(({ atUs }) => atUs >= oldestUs);
  }
}
