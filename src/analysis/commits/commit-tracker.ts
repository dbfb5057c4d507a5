/**
 * Reconstructs commits from simulation events. In Aurora, a commit is queued until the VDL reaches
 * its commit record, and is then acknowledged to the client (SIGMOD'17 §4.2.2). `LogHistory` follows
 * that record's acks, this file adds the queue and the reply, and
 * `acked-commits.ts` adds the message traffic.
 * `aurora-commits.ts` and `mysql-commits.ts` hold the two sides of the comparison with mirrored
 * MySQL, matched by the keys from `submission-tracker.ts`.
 */
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Mutable } from '../../sim/engine/mutable.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { isDownOrDestroyed } from '../../status/components/nodes.ts';
import { LogHistory, type RecordAck } from './log-history.ts';

/**
 * The progress of a commit, from the close of the transaction's last mini-transaction to the
 * acknowledgment to the client.
 */
export interface CommitLifecycle {
  readonly txn: TxnId;
  /** The LSN of the commit record, which is the transaction's last record. */
  readonly lsn: Lsn;
  /** The commit record's protection group. */
  readonly group: GroupId;
  readonly instance: ActorId;
  readonly closedUs: Micros;
  /** When the commit was queued. */
  readonly queuedUs: Micros;
  /**
   * The segment acks in order of arrival, including those that arrive after the client was
   * acknowledged.
   */
  readonly acks: readonly RecordAck[];
  /** When the commit record reached a write quorum in its group. */
  readonly quorumUs: Micros | null;
  /** When the VDL reached the commit record. */
  readonly durableUs: Micros | null;
  /** When the commit was acknowledged to the client. */
  readonly returned: Position | null;
  /** When the writer crashed or was fenced, if that happened while the commit was pending. */
  readonly interruptedUs: Micros | null;
}

/**
 * The number of commits to retain. The oldest are evicted in bulk once the list is `TRIM_FACTOR`
 * times this long.
 */
const MAX_COMMITS = 1_000;
const TRIM_FACTOR = 1.25;

/**
 * Tracks each commit through its acks, its write quorum and the VDL, until the client is
 * acknowledged.
 */
export class CommitLifecycleTracker {
  #all: Mutable<CommitLifecycle>[] = [];
  /** Commits that have been neither acknowledged nor interrupted, by LSN. */
  readonly #pending = new Map<Lsn, Mutable<CommitLifecycle>>();
  readonly #log = new LogHistory();

  /** The retained commits, in the order in which they were queued. */
  get all(): readonly CommitLifecycle[] {
    return this.#all;
  }

  /**
   * Processes a note emitted by `actor`. Returns the commit if the note acknowledges one to its
   * client, and null otherwise.
   */
  read(note: AuroraNote, actor: ActorId, at: Position): CommitLifecycle | null {
    switch (note.type) {
      case 'mtr-closed':
        // Only the last record of a mini-transaction can be a commit record.
        this.#log.readNote({ ...note, records: note.records.slice(-1) }, at.timeUs);
        break;
      case 'acked':
      case 'pgcl':
      case 'vdl':
      case 'range-recorded':
      case 'node':
        this.#log.readNote(note, at.timeUs);
        break;
      case 'commit-queued':
        this.#onCommitQueued(note, actor, at.timeUs);
        break;
      case 'commit-returned':
        return this.#onCommitReturned(note.lsn, at);
      case 'instance':
        if (isDownOrDestroyed(note)) this.#onWriterLost(note.instance, at.timeUs);
        break;
      case 'fenced':
        this.#onWriterLost(note.instance, at.timeUs);
    }
    return null;
  }

  #onCommitQueued({ txn, lsn }: NoteOf<'commit-queued'>, instance: ActorId, atUs: Micros): void {
    const record = this.#log.entries.findLast((each) => each.lsn === lsn);
    if (!record) return;
    const commit: Mutable<CommitLifecycle> = {
      txn,
      lsn,
      group: record.group,
      instance,
      closedUs: record.issuedUs,
      queuedUs: atUs,
      acks: record.acks,
      get quorumUs() {
        return record.durableUs;
      },
      get durableUs() {
        return record.volumeDurableUs;
      },
      returned: null,
      interruptedUs: null,
    };
    this.#all.push(commit);
    this.#pending.set(lsn, commit);
    if (this.#all.length > TRIM_FACTOR * MAX_COMMITS) this.#all = this.#all.slice(-MAX_COMMITS);
  }

  #onCommitReturned(lsn: Lsn, at: Position): CommitLifecycle | null {
    const commit = this.#pending.get(lsn);
    if (!commit) return null;
    this.#pending.delete(lsn);
    commit.returned = at;
    return commit;
  }

  #onWriterLost(instance: ActorId, atUs: Micros): void {
    for (const [lsn, commit] of this.#pending) {
      if (commit.instance !== instance) continue;
      commit.interruptedUs = atUs;
      this.#pending.delete(lsn);
    }
  }
}
