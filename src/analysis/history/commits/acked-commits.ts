import type { AuroraEnvelope, AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type CommitLifecycle, CommitTracker } from './commit-tracker.ts';

/** What was sent since the run began, or since its account does. */
export interface MessageTraffic {
  /** Boxcars of redo to segments, what these answer, and the stream to replicas. */
  readonly writes: number;
  readonly acks: number;
  readonly streams: number;
  /** Everything else: gossip, pages, what keeps the cluster together. */
  readonly other: number;
  /** Of redo, each copy counted. */
  readonly bytes: number;
}

/** A commit whose client was answered; acknowledgements that come later still join the others. */
export interface AckedCommit extends CommitLifecycle {
  readonly returned: Position;
  readonly waitedUs: Micros;
  /** All that had been sent when it was answered. */
  readonly sent: MessageTraffic;
  /** Boxcars and what gossip brought that segments had on disk by then, each copy counted. */
  readonly stored: number;
}

/** Older ones are let go of. */
const MAX_COMMITS = 1_000;

/** Commits whose clients were answered, and what had been sent by then: the newest thousand or so. */
export class AckedCommitHistory {
  readonly #tracker = new CommitTracker();
  #all: AckedCommit[] = [];
  #fromUs: Micros = 0;
  #stored = 0;
  #sent: MessageTraffic = { writes: 0, acks: 0, streams: 0, other: 0, bytes: 0 };

  /** In the order of their answers. */
  get all(): readonly AckedCommit[] {
    return this.#all;
  }
  /** Since when there are all of them; 0 while none has been let go of. */
  get fromUs(): Micros {
    return this.#fromUs;
  }
  get sent(): MessageTraffic {
    return this.#sent;
  }

  read({ count, timeUs, n, envelope, notes, sent }: AuroraEvent): void {
    const at: Position = { timeUs, n };
    if (sent.length > 0) this.#sent = addTraffic(this.#sent, sent);
    for (const note of notes) {
      if (note.type === 'persisted' || note.type === 'gossip-filled') this.#stored++;
      const commit = this.#tracker.read(note, envelope.to, at, count);
      if (commit && note.type === 'commit-returned')
        this.#onCommitReturned(commit, at, note.waitedUs);
    }
  }

  #onCommitReturned(commit: CommitLifecycle, returned: Position, waitedUs: Micros): void {
    this.#all.push({ ...commit, returned, waitedUs, sent: this.#sent, stored: this.#stored });
    if (this.#all.length <= 2 * MAX_COMMITS) return;
    this.#all = this.#all.slice(-MAX_COMMITS);
    this.#fromUs = this.#all[0]?.queuedUs ?? 0;
  }
}

const COUNTER_BY_MESSAGE_TYPE: Readonly<Record<string, 'writes' | 'acks' | 'streams'>> = {
  WRITE: 'writes',
  ACK: 'acks',
  STREAM: 'streams',
};

/** What had been sent before, and what is sent now. */
function addTraffic(before: MessageTraffic, sent: readonly AuroraEnvelope[]): MessageTraffic {
  const after = { ...before };
  // The copies of one boxcar share its records: they are weighed once.
  let lastRecords: readonly LogRecord[] | null = null;
  let batchBytes = 0;
  for (const { type, message } of sent) {
    after[COUNTER_BY_MESSAGE_TYPE[type] ?? 'other']++;
    if (type !== 'WRITE') continue;
    const { records } = message;
    if (records !== lastRecords) {
      lastRecords = records;
      batchBytes = records.reduce((sum, record) => sum + recordBytes(record), 0);
    }
    after.bytes += batchBytes;
  }
  return after;
}
