import type { PauseCondition } from '../../../lessons/kit/question.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/**
 * Tracks progress through a chain of pause conditions. Each condition has its own timeout and can
 * set its own playback rate.
 */
export class StopConditionTracker {
  readonly endUs: Micros | undefined;
  #condition: PauseCondition;
  #isMet = false;
  #deadlineUs: Micros;

  constructor(until: PauseCondition, startUs: Micros) {
    this.endUs = until.endUs;
    this.#condition = until;
    this.#deadlineUs = startUs + until.timeoutUs;
  }

  /** Returns the simulated time at which playback pauses even if no event matches. */
  deadlineUs = (): Micros => this.#deadlineUs;

  /** The frame in which the condition is met can pass the deadline that the match sets. */
  endsAt = (timeUs: Micros): boolean =>
    this.#isMet ? timeUs >= this.#deadlineUs : timeUs === this.#deadlineUs;

  get rateUs(): Micros | undefined {
    return this.#condition.rateUs;
  }

  /**
   * Returns true if playback should pause at this event. It must be called with every event, in
   * order.
   */
  shouldStopAt(event: AuroraEvent): boolean {
    const { matches, next, lingerUs = 0 } = this.#condition;
    if (this.#isMet || !matches(event)) return false;
    if (next) {
      this.#condition = next;
      this.#deadlineUs = event.timeUs + next.timeoutUs;
      // The same event may also satisfy the next condition.
      return this.shouldStopAt(event);
    }
    this.#isMet = true;
    this.#deadlineUs = event.timeUs + lingerUs;
    return lingerUs === 0;
  }
}
