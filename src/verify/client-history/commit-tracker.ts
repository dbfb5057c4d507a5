import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { LogicalTime } from './row-history.ts';
import type { ModeledWrite } from './writes.ts';

/** A transaction that may have committed, at an unknown LSN: its reply is on its way, was lost, or named no LSN. */
export interface InDoubtTransaction {
  readonly writes: readonly ModeledWrite[];
  readonly sentAt: LogicalTime;
  /** If it committed, then above this LSN. */
  readonly afterLsn: Lsn;
  /** When it first turned out to be committed. */
  committedAt: LogicalTime;
  /** Whether its client received a success reply. */
  isAcknowledged: boolean;
  /** Instances that must show it, and since when. */
  readonly visibleSince: Map<ActorId, LogicalTime>;
}

/** Consecutive commits that one writer acknowledged to its own clients. */
interface WriterTerm {
  readonly firstLsn: Lsn;
  lastLsn: Lsn;
}

/**
 * What clients know about commits, and so how fresh each instance has to be. A writer that was replaced without
 * noticing still serves reads, so an instance owes only the commits that it must know about.
 */
export class CommitTracker {
  readonly inDoubt = new Set<InDoubtTransaction>();
  #latestLsn: Lsn = 0;
  readonly #writerFloors = new Map<ActorId, Lsn>();
  readonly #forwardedFloors = new Map<ActorId, Lsn>();
  readonly #terms: WriterTerm[] = [{ firstLsn: 0, lastLsn: 0 }];
  /** The writer of the last term; null once the endpoint has moved away from it. */
  #termWriter: ActorId | null;

  constructor(firstWriter: ActorId) {
    this.#termWriter = firstWriter;
  }

  /** A client has sent a statement that may commit these writes. */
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

  /** A reply from this instance named a commit LSN. */
  acknowledge(instance: ActorId, lsn: Lsn, mayBeForwarded: boolean): void {
    this.#latestLsn = Math.max(this.#latestLsn, lsn);
    raiseFloor(mayBeForwarded ? this.#forwardedFloors : this.#writerFloors, instance, lsn);
    const term = this.#terms.at(-1) as WriterTerm;
    if (mayBeForwarded || lsn < term.lastLsn) return;
    if (instance === this.#termWriter) term.lastLsn = lsn;
    else this.#terms.push({ firstLsn: lsn, lastLsn: lsn });
    this.#termWriter = instance;
  }

  /** The cluster endpoint now leads to this writer, which has recovered everything committed so far. */
  moveEndpoint(writer: ActorId, now: LogicalTime): void {
    raiseFloor(this.#writerFloors, writer, this.#latestLsn);
    if (writer !== this.#termWriter) this.#termWriter = null;
    for (const transaction of this.inDoubt)
      if (transaction.committedAt < now) confirmCommitted(transaction, writer, now);
  }

  /** The lowest snapshot that any read at an instance may use. */
  minSnapshotLsn(instance: ActorId): Lsn {
    return this.#writerFloors.get(instance) ?? 0;
  }

  /** The same at global consistency: all commits of the newest writer that the instance is known to follow. */
  minGlobalSnapshotLsn(instance: ActorId): Lsn {
    const floor = Math.max(this.minSnapshotLsn(instance), this.#forwardedFloors.get(instance) ?? 0);
    return Math.max(floor, this.#terms.findLast(({ firstLsn }) => firstLsn <= floor)?.lastLsn ?? 0);
  }
}

/** The transaction has committed. From now on `instance`, if there is one, must show it. */
export function confirmCommitted(
  transaction: InDoubtTransaction,
  instance: ActorId | null,
  now: LogicalTime,
): void {
  transaction.committedAt = Math.min(transaction.committedAt, now);
  if (instance !== null && !transaction.visibleSince.has(instance))
    transaction.visibleSince.set(instance, now);
}

function raiseFloor(floors: Map<ActorId, Lsn>, instance: ActorId, lsn: Lsn): void {
  if (lsn > (floors.get(instance) ?? 0)) floors.set(instance, lsn);
}
