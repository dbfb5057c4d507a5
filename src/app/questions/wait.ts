import type { PauseCondition } from '../../lessons/questions/question.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Time runs until something has come, and then perhaps for the next thing, at another pace. */
export class Wait {
  #now: PauseCondition;
  #hasCome = false;
  #untilUs: Micros;

  constructor(until: PauseCondition, atUs: Micros) {
    this.#now = until;
    this.#untilUs = atUs + until.timeoutUs;
  }

  /** Time stands again then, whatever comes. */
  untilUs = (): Micros => this.#untilUs;

  get rateUs(): Micros | undefined {
    return this.#now.rateUs;
  }

  /** Hears every event in order; true for the one at which time stands again. */
  shouldStopAt(event: AuroraEvent): boolean {
    const { matches, next, lingerUs = 0 } = this.#now;
    if (this.#hasCome || !matches(event)) return false;
    if (next) {
      this.#now = next;
      this.#untilUs = event.timeUs + next.timeoutUs;
      // One event may bring both.
      return this.shouldStopAt(event);
    }
    this.#hasCome = true;
    this.#untilUs = event.timeUs + lingerUs;
    return lingerUs === 0;
  }
}
