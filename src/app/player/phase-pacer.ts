/**
 * Gives each phase of a run a fixed time on screen, however long it takes in simulated time. A
 * short phase is stretched to fit. A long one plays at the user's rate, and its rest is skipped.
 * The user's rate itself never changes, so links and exports do not see any of this.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { PacedPhase } from '../run/run-player.ts';
import { simulatedUsPerFrame } from './playback.ts';
import type { Playhead, StopPredicate } from './playhead.ts';

/** To fit a whole phase, playback may be this much faster than the user's rate. */
const MAX_SPEEDUP = 3;
/** The limits of one skip. A phase that lasts longer is shown again before the next skip. */
const MAX_SKIP = { us: 60_000_000, events: 10_000 };

interface Plan {
  readonly key: string;
  readonly rateUs: number;
  /** The simulated time at which the phase's time on screen is over. */
  readonly untilUs: number;
}

export class PhasePacer {
  readonly #playhead: Playhead;
  #plan: Plan | null = null;

  constructor(playhead: Playhead) {
    this.#playhead = playhead;
  }

  reset(): void {
    this.#plan = null;
  }

  hasPlanFor({ key }: PacedPhase): boolean {
    return this.#plan?.key === key;
  }

  /** Looks ahead for the phase's end, to choose its rate. */
  *plan({ key, seconds, watchForEnd }: PacedPhase, userRateUs: Micros): SlicedTask {
    const playhead = this.#playhead;
    const { shownUs, timeline } = playhead;
    const usualUs = userRateUs * seconds;
    const horizonUs = shownUs + usualUs * MAX_SPEEDUP;
    const isEnd = watchForEnd(timeline.view);
    const end = yield* playhead.findNext((event) => event.timeUs > horizonUs || isEnd(event));
    const untilUs = end && end.timeUs <= horizonUs ? end.timeUs : shownUs + usualUs;
    this.#plan = { key, untilUs, rateUs: (untilUs - shownUs) / seconds };
  }

  /** Returns how far to advance in a frame, or null once the phase's time on screen is over. */
  frameSpanUs(wallMs: number): number | null {
    if (!this.#plan) return null;
    const spanUs = simulatedUsPerFrame(wallMs, this.#plan.rateUs);
    return this.#playhead.shownUs + spanUs < this.#plan.untilUs ? spanUs : null;
  }

  /** Skips to the end of the phase. Returns true if an event matched `shouldStop` on the way. */
  *finish(phase: PacedPhase, limitUs: number, shouldStop: StopPredicate): SlicedTask<boolean> {
    const playhead = this.#playhead;
    const { timeline } = playhead;
    const isEnd = phase.watchForEnd(timeline.view);
    const { applied, count } = timeline;
    let isStopped = false;
    const endsSkip = (event: AuroraEvent): boolean => {
      isStopped = shouldStop?.(event) ?? false;
      // A scripted act must be seen, even if the phase goes on.
      const isAtLimit = timeline.applied > applied || event.count - count >= MAX_SKIP.events;
      return isStopped || isAtLimit || isEnd(event);
    };
    this.reset();
    yield* playhead.seekUntil(Math.min(limitUs, playhead.shownUs + MAX_SKIP.us), endsSkip, true);
    // The states between the events of one microsecond are not worth a frame.
    return isStopped || (yield* playhead.seekUntil(playhead.shownUs, shouldStop));
  }
}
