import type { PauseCondition } from '../../lessons/questions/question.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Time runs until something has come, and then perhaps for the next thing, at another pace. */
export class StopConditionTracker {
  #condition: PauseCondition;
  #isMet = false;
  #deadlineUs: Micros;

  constructor(until: PauseCondition, startUs: Micros) {
    this.#condition = until;
    this.#deadlineUs = startUs + until.timeoutUs;
  }

  /** Time stands again then, whatever comes. */
  deadlineUs = (): Micros => this.#deadlineUs;

  get rateUs(): Micros | undefined {
    return this.#condition.rateUs;
  }

  /** Hears every event in order; true for the one at which time stands again. */
  shouldStopAt(event: AuroraEvent): boolean {
    const { matches, next, lingerUs = 0 } = this.#condition;
    if (this.#isMet || !matches(event)) return false;
    if (next) {
      this.#condition = next;
      this.#deadlineUs = event.timeUs + next.timeoutUs;
      // One event may bring both.
      return this.shouldStopAt(event);
    }
    this.#isMet = true;
    this.#deadlineUs = event.timeUs + lingerUs;
    return lingerUs === 0;
  }
}
