import type { Micros } from '../../../sim/engine/time.ts';

/** A commit of a run. */
export interface CommitLatency {
  readonly queuedUs: Micros;
  /** Null when it was not answered by the time that the run was given up. */
  readonly waitedUs: Micros | null;
}

/** What came of one run under one rule. */
export interface RunOutcome {
  /** Those that began to wait within the stretch. */
  readonly commits: readonly CommitLatency[];
  /** How long of the stretch writes were possible. */
  readonly writableUs: Micros;
  /** When they first were not; null if they always were. */
  readonly firstOutageUs: Micros | null;
  /** How long enough copies answered to read all that is durable, even for somebody who begins anew. */
  readonly readableUs: Micros;
  /** Commits that a client was told of and that no copy has any more. */
  readonly lost: number;
}

/** Whoever waits when the stretch ends is waited for as long again. */
export const commitDeadlineUs = (untilUs: Micros): Micros => 2 * untilUs;

/** Adds up how long something was the case within a stretch that begins at 0, when it is. */
export class UptimeTracker {
  readonly #untilUs: Micros;
  #sinceUs: Micros | null = 0;
  #totalUs: Micros = 0;
  /** When it first ceased to be the case within the stretch. */
  firstOutageUs: Micros | null = null;

  constructor(untilUs: Micros) {
    this.#untilUs = untilUs;
  }

  set(isUp: boolean, atUs: Micros): void {
    const nowUs = Math.min(atUs, this.#untilUs);
    if (this.#sinceUs !== null) this.#totalUs += nowUs - this.#sinceUs;
    if (!isUp && nowUs < this.#untilUs) this.firstOutageUs ??= nowUs;
    this.#sinceUs = isUp ? nowUs : null;
  }

  /** Up to the end of the stretch. */
  totalUs(): Micros {
    this.set(false, this.#untilUs);
    return this.#totalUs;
  }
}
