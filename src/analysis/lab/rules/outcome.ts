import type { Micros } from '../../../sim/engine/time.ts';

export interface CommitLatency {
  readonly queuedUs: Micros;
  /** Null if the commit was still unacknowledged when the run ended. */
  readonly waitedUs: Micros | null;
}

/** The measurements of one run under one quorum rule, over a window from time 0 to `untilUs`. */
export interface RunOutcome {
  /** The commits that were queued within the window. */
  readonly commits: readonly CommitLatency[];
  /** The total time in the window during which writes were possible. */
  readonly writableUs: Micros;
  /** The time at which writes first became impossible, or null if they never did. */
  readonly firstOutageUs: Micros | null;
  /** True if writes were still impossible when the window ended. */
  readonly endsInOutage: boolean;
  /** True if storage had its write quorum, and only a writer was missing, whenever writes were impossible. */
  readonly lacksOnlyWriter: boolean;
  /**
   * The total time in the window during which a read quorum was reachable, so that even a newly
   * started instance could read all durable data.
   */
  readonly readableUs: Micros;
  /** The number of acknowledged commits that no segment holds anymore. */
  readonly lost: number;
}

/** Returns the time at which to stop waiting for commits that were still pending at `untilUs`. */
export const commitDeadlineUs = (untilUs: Micros): Micros => 2 * untilUs;

/**
 * Accumulates the time during which a condition holds, from time 0 to `untilUs`. The condition is
 * initially true.
 */
export class UptimeTracker {
  readonly #untilUs: Micros;
  #sinceUs: Micros | null = 0;
  #totalUs: Micros = 0;
  /** The first time within the window at which the condition became false, or null. */
  firstOutageUs: Micros | null = null;
  /** True if the condition was last set to false within the window. */
  endsInOutage = false;

  constructor(untilUs: Micros) {
    this.#untilUs = untilUs;
  }

  set(isUp: boolean, atUs: Micros): void {
    const nowUs = Math.min(atUs, this.#untilUs);
    if (this.#sinceUs !== null) this.#totalUs += nowUs - this.#sinceUs;
    if (!isUp && nowUs < this.#untilUs) this.firstOutageUs ??= nowUs;
    if (nowUs < this.#untilUs) this.endsInOutage = !isUp;
    this.#sinceUs = isUp ? nowUs : null;
  }

  /** Closes the window at `untilUs` and returns the total uptime. */
  totalUs(): Micros {
    this.set(false, this.#untilUs);
    return this.#totalUs;
  }
}
