import { sum } from 'd3-array';
import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import { recordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { type CommitTiming, timingOf } from './commit-timing.ts';
import type { IndexedWrite } from './indexed-write.ts';
import { WriteIndex } from './write-index.ts';

/** Cumulative message counts since the first event that was read. */
export interface MessageTraffic {
  /**
   * The number of redo batches sent to segments. `acks` counts their acknowledgments, and `streams`
   * the log stream messages to replicas.
   */
  readonly writes: number;
  readonly acks: number;
  readonly streams: number;
  /** All other messages, such as gossip, page reads and control traffic. */
  readonly other: number;
  /** The bytes of redo sent to segments, counting each copy. */
  readonly bytes: number;
}

/** A commit that has been acknowledged to its client. `acks` includes later ones. */
export interface AckedCommit extends CommitTiming {
  readonly returned: Position;
  readonly waitedUs: Micros;
  /** The cumulative traffic at the time the commit was acknowledged. */
  readonly sent: MessageTraffic;
  /**
   * The cumulative number of redo batches and gossip fills that segments had persisted by then,
   * counting each copy.
   */
  readonly stored: number;
}

/** The number of commits to retain. The oldest are evicted once there are twice as many. */
const MAX_COMMITS = 1_000;

/**
 * Records the most recent acknowledged commits (at least `MAX_COMMITS`), each with the cumulative
 * traffic at that time.
 */
export class AckedCommitHistory {
  readonly #writes = new WriteIndex(2 * MAX_COMMITS);
  #all: AckedCommit[] = [];
  #fromUs: Micros | null = null;
  #stored = 0;
  #sent: MessageTraffic = { writes: 0, acks: 0, streams: 0, other: 0, bytes: 0 };

  /** The retained commits, in the order in which they were acknowledged. */
  get all(): readonly AckedCommit[] {
    return this.#all;
  }
  /**
   * The time from which the history is complete. It is later than 0 if reading started mid-run, or
   * a commit has been evicted.
   */
  get fromUs(): Micros {
    return this.#fromUs ?? 0;
  }
  get sent(): MessageTraffic {
    return this.#sent;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, notes, sent, envelope } = event;
    this.#fromUs ??= count > 1 ? timeUs : 0;
    this.#writes.read(event);
    if (sent.length > 0) this.#sent = addTraffic(this.#sent, sent);
    for (const note of notes) {
      if (note.type === 'persisted' || note.type === 'gossip-filled') this.#stored++;
      if (note.type === 'commit-returned') this.#add(this.#writes.findTxn(envelope.to, note.txn));
    }
    if (envelope.type === 'ACK') for (const write of this.#writes.changed) this.#updateAcks(write);
  }

  #add(write: IndexedWrite | undefined): void {
    const timing = write && timingOf(write);
    if (!write || !timing?.returned) return;
    const { returned } = timing;
    const { waitedUs } = write;
    this.#all.push({ ...timing, returned, waitedUs, sent: this.#sent, stored: this.#stored });
    if (this.#all.length <= 2 * MAX_COMMITS) return;
    this.#all = this.#all.slice(-MAX_COMMITS);
    this.#fromUs = this.#all[0]?.queuedUs ?? 0;
  }

  #updateAcks(write: IndexedWrite): void {
    const k = write.isConfirmed
      ? this.#all.findLastIndex(({ lsn }) => lsn === write.commitLsn)
      : -1;
    const [commit, timing] = [this.#all[k], k < 0 ? null : timingOf(write)];
    if (commit && timing) this.#all[k] = { ...commit, acks: timing.acks };
  }
}

const COUNTER_BY_MESSAGE_TYPE: Readonly<Record<string, 'writes' | 'acks' | 'streams'>> = {
  WRITE: 'writes',
  ACK: 'acks',
  STREAM: 'streams',
};

function addTraffic(before: MessageTraffic, sent: readonly AuroraEnvelope[]): MessageTraffic {
  const after = { ...before };
  // All copies of a batch share one array of records, so compute its size only once.
  let lastRecords: readonly LogRecord[] | null = null;
  let batchBytes = 0;
  for (const { type, message } of sent) {
    after[COUNTER_BY_MESSAGE_TYPE[type] ?? 'other']++;
    if (type !== 'WRITE') continue;
    const { records } = message;
    if (records !== lastRecords) {
      lastRecords = records;
      batchBytes = sum(records, recordBytes);
    }
    after.bytes += batchBytes;
  }
  return after;
}
