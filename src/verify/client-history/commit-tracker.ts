import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { raiseTo } from '../oracle/maps.ts';
import type { LogicalTime } from './row-history.ts';
import type { ModeledWrite } from './writes.ts';

/**
 * A transaction that may have committed at an unknown LSN, because its reply is pending, was lost,
 * or had no LSN.
 */
export interface InDoubtTransaction {
  readonly writes: readonly ModeledWrite[];
  readonly sentAt: LogicalTime;
  /** If the transaction committed, its commit LSN is greater than this. */
  readonly afterLsn: Lsn;
  /** When the transaction was first found to have committed. Infinity until then. */
  committedAt: LogicalTime;
  /** True if the client received a success reply. */
  isAcknowledged: boolean;
  /** Maps an instance to the time from which its reads must include this transaction. */
  readonly visibleSince: Map<ActorId, LogicalTime>;
}

/**
 * A range of consecutive commits that one writer acknowledged to its directly connected clients.
 */
interface WriterTerm {
  readonly firstLsn: Lsn;
  lastLsn: Lsn;
}

/**
 * Tracks the commits that clients have observed, and derives the oldest snapshot that each instance
 * may serve. A writer that has not detected its replacement still serves reads, so the minimum
 * differs by instance.
 */
export class CommitTracker {
  readonly inDoubt = new Set<InDoubtTransaction>();
  #latestLsn: Lsn = 0;
  readonly #writerFloors = new Map<ActorId, Lsn>();
  readonly #forwardedFloors = new Map<ActorId, Lsn>();
  readonly #terms: WriterTerm[] = [{ firstLsn: 0, lastLsn: 0 }];
  /**
   * The writer that acknowledged the latest range in `#terms`, or null once the cluster endpoint
   * has moved to another instance.
   */
  #termWriter: ActorId | null;

  constructor(firstWriter: ActorId) {
    this.#termWriter = firstWriter;
  }

  /**
   * Registers an in-doubt transaction for a statement that has just been sent and may commit
   * `writes`.
   */
  addInDoubt(writes: readonly ModeledWrite[], sentAt: LogicalTime): InDoubtTransaction {
    const transaction: InDoubtTransaction = {
      writes,
      sentAt,
      afterLsn: this.#latestLsn,
      committedAt: Infinity,
      isAcknowledged: false,
      visibleSince: new Map(),
    };
    if (writes.length > 0) this.inDoubt.add(transaction);
    return transaction;
  }

  /** Records that a reply from `instance` carried the commit LSN `lsn`. */
  acknowledge(instance: ActorId, lsn: Lsn, mayBeForwarded: boolean): void {
    this.#latestLsn = Math.max(this.#latestLsn, lsn);
    raiseTo(mayBeForwarded ? this.#forwardedFloors : this.#writerFloors, instance, lsn);
    const term = this.#terms.at(-1) as WriterTerm;
    if (mayBeForwarded || lsn < term.lastLsn) return;
    if (instance === this.#termWriter) term.lastLsn = lsn;
    else this.#terms.push({ firstLsn: lsn, lastLsn: lsn });
    this.#termWriter = instance;
  }

  /**
   * Records that the cluster endpoint points to `writer`, which must have recovered every commit so
   * far.
   */
  moveEndpoint(writer: ActorId, now: LogicalTime): void {
    raiseTo(this.#writerFloors, writer, this.#latestLsn);
    if (writer !== this.#termWriter) this.#termWriter = null;
    for (const transaction of this.inDoubt)
      if (transaction.committedAt < now) confirmCommitted(transaction, writer, now);
  }

  /** Returns the lowest snapshot LSN that any read on `instance` may use. */
  minSnapshotLsn(instance: ActorId): Lsn {
    return this.#writerFloors.get(instance) ?? 0;
  }

  /**
   * Returns the lowest snapshot LSN allowed at global consistency. The snapshot must include all
   * commits of the newest writer that `instance` is known to follow.
   */
  minGlobalSnapshotLsn(instance: ActorId): Lsn {
    const floor = Math.max(this.minSnapshotLsn(instance), this.#forwardedFloors.get(instance) ?? 0);
    return Math.max(floor, this.#terms.findLast(({ firstLsn }) => firstLsn <= floor)?.lastLsn ?? 0);
  }
}

/**
 * Marks an in-doubt transaction as committed. Unless `instance` is null, the transaction must be
 * visible on that instance from `now` on.
 */
export function confirmCommitted(
  transaction: InDoubtTransaction,
  instance: ActorId | null,
  now: LogicalTime,
): void {
  transaction.committedAt = Math.min(transaction.committedAt, now);
  if (instance !== null && !transaction.visibleSince.has(instance))
    transaction.visibleSince.set(instance, now);
}
