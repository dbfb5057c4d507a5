import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Tick } from './rows.ts';
import type { Write } from './writes.ts';

/** A transaction that may have committed, at an unknown LSN: its reply is on its way, was lost, or named no LSN. */
export interface InDoubt {
  readonly writes: readonly Write[];
  readonly sentAt: Tick;
  /** If it committed, then above this LSN. */
  readonly after: Lsn;
  /** When it first turned out to be committed. */
  committedAt: Tick;
  /** Whether its client received a success reply. */
  isAcknowledged: boolean;
  /** Instances that must show it, and since when. */
  readonly visibleAt: Map<ActorId, Tick>;
}

/** Consecutive commits that one writer acknowledged to its own clients. */
interface Term {
  readonly first: Lsn;
  last: Lsn;
}

/**
 * What clients know about commits, and so how fresh each instance has to be. A writer that was replaced without
 * noticing still serves reads, so an instance owes only the commits that it must know about.
 */
export class Commits {
  readonly inDoubt = new Set<InDoubt>();
  #latest: Lsn = 0;
  readonly #asWriter = new Map<ActorId, Lsn>();
  readonly #forwarded = new Map<ActorId, Lsn>();
  readonly #terms: Term[] = [{ first: 0, last: 0 }];
  /** The writer of the last term; null once the endpoint has moved away from it. */
  #termWriter: ActorId | null;

  constructor(firstWriter: ActorId) {
    this.#termWriter = firstWriter;
  }

  /** A client has sent a statement that may commit these writes. */
  propose(writes: readonly Write[], sentAt: Tick): InDoubt {
    const doubt: InDoubt = {
      writes,
      sentAt,
      after: this.#latest,
      committedAt: Infinity,
      isAcknowledged: false,
      visibleAt: new Map(),
    };
    if (writes.length > 0) this.inDoubt.add(doubt);
    return doubt;
  }

  /** A reply from this instance named a commit LSN. */
  acknowledge(instance: ActorId, lsn: Lsn, mayBeForwarded: boolean): void {
    this.#latest = Math.max(this.#latest, lsn);
    raise(mayBeForwarded ? this.#forwarded : this.#asWriter, instance, lsn);
    const term = this.#terms.at(-1) as Term;
    if (mayBeForwarded || lsn < term.last) return;
    if (instance === this.#termWriter) term.last = lsn;
    else this.#terms.push({ first: lsn, last: lsn });
    this.#termWriter = instance;
  }

  /** The cluster endpoint now leads to this writer, which has recovered everything committed so far. */
  moveEndpoint(writer: ActorId, now: Tick): void {
    raise(this.#asWriter, writer, this.#latest);
    if (writer !== this.#termWriter) this.#termWriter = null;
    for (const doubt of this.inDoubt) if (doubt.committedAt < now) confirm(doubt, writer, now);
  }

  /** The lowest snapshot that any read at an instance may use. */
  floorAt(instance: ActorId): Lsn {
    return this.#asWriter.get(instance) ?? 0;
  }

  /** The same at global consistency: all commits of the newest writer that the instance is known to follow. */
  globalFloorAt(instance: ActorId): Lsn {
    const floor = Math.max(this.floorAt(instance), this.#forwarded.get(instance) ?? 0);
    return Math.max(floor, this.#terms.findLast(({ first }) => first <= floor)?.last ?? 0);
  }
}

/** The transaction has committed. From now on `instance`, if there is one, must show it. */
export function confirm(doubt: InDoubt, instance: ActorId | null, now: Tick): void {
  doubt.committedAt = Math.min(doubt.committedAt, now);
  if (instance !== null && !doubt.visibleAt.has(instance)) doubt.visibleAt.set(instance, now);
}

function raise(floors: Map<ActorId, Lsn>, instance: ActorId, lsn: Lsn): void {
  if (lsn > (floors.get(instance) ?? 0)) floors.set(instance, lsn);
}
