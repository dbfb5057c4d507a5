import type { Lsn, TxnId } from '../../../sim/database/ids.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { Period } from '../../events/period.ts';
import type { Phase } from '../../failover/phases.ts';
import type { WriteFate } from '../../writes/write-fate.ts';
import type { Bucket } from './bucket.ts';
import type { Series } from './series.ts';

/** A request that succeeded, at the position where its client received the reply. */
export interface Success extends Position {
  readonly sentUs: Micros;
  /**
   * The wait by which a slowdown is judged. For a commit, it is the writer's wait for storage, which
   * does not vary with locks and cache misses. It is never shown.
   */
  readonly value: Micros;
}

export interface Commit extends Success {
  /** The number of the event in which its statement arrived. Null for DDL and raw redo records. */
  readonly arrivalCount: number | null;
  readonly txn: TxnId;
  readonly lsn: Lsn;
  /** When its client first sent it, or began to wait to send it. `sentUs` is the last attempt. */
  readonly beganUs: Micros;
}

/** A commit's time for its client, including every retry. */
export const wholeWaitUs = ({ timeUs, beganUs }: Commit): Micros => timeUs - beganUs;

export type WriteOutcome = 'committed' | 'failed' | 'unknown';

/** An `answered` statement changed no row, or left its transaction open. Only a long one is shown. */
export type WaitEnding = WriteOutcome | 'answered';

/** The whole wait of each write, by its ending. */
export interface WriteWaits extends Readonly<Record<WaitEnding, readonly Bucket[]>> {
  /** When the oldest unanswered write began, or null if there is none. */
  readonly oldestUs: Micros | null;
  /** A wait of this length is far beyond any healthy one. */
  readonly limitUs: Micros;
}

export const roundTripUs = ({ timeUs, sentUs }: Success): Micros => timeUs - sentUs;

export interface Read extends Success {
  readonly instance: string;
}

/** Where the workload's driver sent its reads, and what became of them. */
export interface ReadRoutes {
  readonly answered: AppendLog<Read>;
  /** The instance at which each attempt failed. The driver retries it at another one. */
  readonly failed: Series<string>;
  /** The replicas that get the reads, at the start and after each change. Without any, the writer does. */
  readonly targets: Series<readonly string[]>;
}

/**
 * A time in which a replica answered no reads, and its clients sent them to the writer instead. Only
 * a workload without a driver does that.
 */
export interface Detour extends Period {
  readonly replica: string;
  /** When the writer first answered a read instead. The first unanswered one was sent at `fromUs`. */
  readonly movedUs: Micros;
}

/** A span of time in which one kind of request fared alike. */
export interface Stretch extends Period {
  /**
   * `stopped` runs from the first request that waits until one succeeds. `few` has too few requests
   * to compare with the usual wait, and `none` has none.
   */
  readonly kind: 'normal' | 'slower' | 'stopped' | 'few' | 'none';
  /** The requests that succeeded. While reads are stopped, these went to other instances. */
  readonly count: number;
  /**
   * The clients' median round trip. It leaves out the requests that an outage held up, and is null if
   * no other succeeded.
   */
  readonly medianWaitUs: Micros | null;
  /**
   * When the wait became an outage. Its cause precedes this time, but can follow `fromUs`, because a
   * fault also stops a write that is already in flight.
   */
  readonly evidentUs?: Micros | undefined;
  /** The outage ended without a success: its clients gave up, and did not try again. */
  readonly isAbandoned?: true;
  /** From this time to the stretch's end, the cluster could not commit. That is not yet an outage. */
  readonly blockedFromUs?: Micros;
  /** Nothing committed, and a write waits for a row lock at the end. That is not an outage. */
  readonly waitsForLock?: true;
  /** Nothing committed, and several writes got an error, such as a missing table. That is not an outage. */
  readonly onlyFails?: true;
  /** Why writes stopped, in a few words, such as "no writer". */
  readonly cause?: string;
  /** Of a stop of writes that met a failover. The first phase can begin before any write waits. */
  readonly phases?: readonly Phase[];
  /** Of a stop of reads: the endpoints to which they were sent. */
  readonly endpoints?: readonly string[];
  /** Of reads: the detours that a stop led to, or on which another stretch's reads succeeded. */
  readonly detours?: readonly Detour[];
  /** Qualifies a stop wherever its length is shown, such as "not counting restart and DNS delays". */
  readonly caveat?: string;
}

export interface WriteOutcomes {
  readonly committed: number;
  /** Answered with an error that says that the write did not happen. */
  readonly failed: number;
  /** The client never got an answer, so it cannot know whether the write happened. */
  readonly unknown: number;
  /** Without an answer at the end of the account. A connection's queue counts as one write. */
  readonly waiting: number;
  /** Confirmed to a client, and since annulled or without any surviving copy. */
  readonly lost: number;
  /** True only if the run shows that every confirmed commit survives, and can be recovered. */
  readonly keepsCommits: boolean;
}

export interface ClientExperience {
  /** These cover the run without gaps. Each action starts a stretch, except during an outage. */
  readonly writes: readonly Stretch[];
  /** Empty unless reads have stopped, failed or moved, or have gone on while writes were stopped. */
  readonly reads: readonly Stretch[];
  /** Null in an engine whose workload sends its reads to the initial replicas, whatever happens. */
  readonly readRoutes: ReadRoutes | null;
  readonly commits: AppendLog<Commit>;
  readonly outcomes: WriteOutcomes;
  /** What storage has made of each write whose client got no answer. */
  readonly unanswered: readonly WriteFate[];
  readonly waits: WriteWaits;
  /** The number of unanswered writes, after each change. */
  readonly waitingCounts: Series<number>;
}
