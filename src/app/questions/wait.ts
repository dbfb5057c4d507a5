import type { Until } from '../../lessons/questions/question.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Time runs until something has come, and then perhaps for the next thing, at another pace. */
export class Wait {
  #now: Until;
  #hasCome = false;
  #untilUs: Micros;

  constructor(until: Until, atUs: Micros) {
    this.#now = until;
    this.#untilUs = atUs + until.withinUs;
  }

  /** Time stands again then, whatever comes. */
  untilUs = (): Micros => this.#untilUs;

  get rateUs(): Micros | undefined {
    return this.#now.rateUs;
  }

  /** Hears every event in order; true for the one at which time stands again. */
  shouldStopAt(event: AuroraEvent): boolean {
    const { comes, next, lingersUs = 0 } = this.#now;
    if (this.#hasCome || !comes(event)) return false;
    if (next) {
      this.#now = next;
      this.#untilUs = event.timeUs + next.withinUs;
      // One event may bring both.
      return this.shouldStopAt(event);
    }
    this.#hasCome = true;
    this.#untilUs = event.timeUs + lingersUs;
    return lingersUs === 0;
  }
}
