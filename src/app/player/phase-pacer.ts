/**
 * Gives each phase of a run a fixed time on screen, however long it takes in simulated time. A
 * short phase is stretched to fit. A long one becomes a time-lapse if its length is known, and is
 * otherwise shown and then skipped. The rate itself never changes, so links and exports do not see
 * any of this.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { PacedPhase } from '../run/run-player.ts';
import { simulatedUsPerFrame } from './playback.ts';
import type { Playhead, StopPredicate } from './playhead.ts';

/** To fit a whole phase, playback may be this much faster than the user's rate. */
const MAX_SPEEDUP = 3;
/** A time-lapse moves in jumps, because values that change in every frame cannot be read. */
const JUMP_MS = 500;
const INTERLUDE_SEARCH_US = 400_000;
/** A skip of this many events has shown its progress, so a pause during it means “Stop here”. */
const LONG_SKIP_EVENTS = 15_000;

interface Plan {
  readonly key: string;
  readonly rateUs: number;
  readonly fromUs: number;
  /** The end of the time-lapse, or null if the phase plays continuously. */
  readonly lapseToUs: number | null;
  readonly durationMs: number;
  shownMs: number;
  jumps: number;
  /** What is left of the interlude, or null before it has been looked for. */
  interludeMs: number | null;
}

export class PhasePacer {
  readonly #playhead: Playhead;
  #plan: Plan | null = null;
  /** The skip in progress, with the event count at its start. */
  #skip: { readonly key: string; readonly count: number } | null = null;
  /** The phase whose skip was stopped or timed out. Skipping it again would trap the run. */
  abandonedKey: string | null = null;

  constructor(playhead: Playhead) {
    this.#playhead = playhead;
  }

  reset(): void {
    this.#plan = null;
    this.#skip = null;
  }

  onPause(): void {
    if (this.#skip && this.#playhead.timeline.count - this.#skip.count >= LONG_SKIP_EVENTS)
      this.abandonedKey = this.#skip.key;
    this.#skip = null;
  }

  hasPlanFor({ key }: PacedPhase): boolean {
    return this.#plan?.key === key;
  }

  /** Looks ahead for the phase's end, to choose its rate. */
  *plan(
    { key, seconds, watchForEnd, earliestEndUs = 0, interlude }: PacedPhase,
    rateUs: Micros,
  ): SlicedTask {
    const playhead = this.#playhead;
    const { shownUs: fromUs, timeline } = playhead;
    const horizonUs = fromUs + rateUs * seconds * MAX_SPEEDUP;
    const isEnd = watchForEnd(timeline.view);
    const end = yield* playhead.findNext((event) => event.timeUs > horizonUs || isEnd(event));
    const fits = end !== null && end.timeUs <= horizonUs;
    this.#plan = {
      key,
      fromUs,
      rateUs: fits ? (end.timeUs - fromUs) / seconds : rateUs,
      lapseToUs: !fits && earliestEndUs > horizonUs ? earliestEndUs : null,
      durationMs: seconds * 1_000,
      shownMs: 0,
      jumps: 0,
      interludeMs: interlude ? null : 0,
    };
  }

  isInterludeDue(): boolean {
    const plan = this.#plan;
    return !!plan?.lapseToUs && plan.interludeMs === null && plan.shownMs >= plan.durationMs / 2;
  }

  /** Moves to the interlude's start, if that is near. Returns true if an event matched `shouldStop`. */
  *startInterlude(
    { interlude }: PacedPhase,
    limitUs: number,
    shouldStop: StopPredicate,
  ): SlicedTask<boolean> {
    const [plan, playhead] = [this.#plan, this.#playhead];
    if (!plan) return false;
    plan.interludeMs = 0;
    let isStopped = false;
    const toUs = Math.min(limitUs, playhead.shownUs + INTERLUDE_SEARCH_US);
    const isFound = yield* playhead.seekUntil(toUs, (event) => {
      isStopped = shouldStop?.(event) ?? false;
      return isStopped || !!interlude?.isStart(event);
    });
    if (isFound && interlude) plan.interludeMs = interlude.seconds * 1_000;
    return isStopped;
  }

  /** Returns how far a frame plays or jumps, or null once the phase's time on screen is over. */
  nextMove(wallMs: number): { readonly spanUs: number } | { readonly jumpToUs: number } | null {
    const plan = this.#plan;
    if (!plan) return null;
    const { fromUs, lapseToUs, durationMs, rateUs } = plan;
    if (plan.interludeMs !== null && plan.interludeMs > 0) {
      plan.interludeMs -= wallMs;
      return { spanUs: simulatedUsPerFrame(wallMs, rateUs) };
    }
    plan.shownMs += wallMs;
    if (plan.shownMs >= durationMs) return null;
    if (lapseToUs === null) return { spanUs: simulatedUsPerFrame(wallMs, rateUs) };
    if (plan.shownMs < (plan.jumps + 1) * JUMP_MS) return { spanUs: 0 };
    plan.jumps++;
    return { jumpToUs: fromUs + ((lapseToUs - fromUs) * plan.jumps * JUMP_MS) / durationMs };
  }

  /**
   * Skips to the end of the phase, or to `limitUs` if that comes first. Returns true if an event
   * matched `shouldStop` on the way.
   */
  *skip(phase: PacedPhase, limitUs: number, shouldStop: StopPredicate): SlicedTask<boolean> {
    const playhead = this.#playhead;
    const { timeline, shownUs } = playhead;
    const { applied, count } = timeline;
    const isEnd = phase.watchForEnd(timeline.view);
    let isStopped = false;
    const endsSkip = (event: AuroraEvent): boolean => {
      isStopped = shouldStop?.(event) ?? false;
      // A scripted act must be seen, even if the phase goes on.
      return isStopped || timeline.applied > applied || isEnd(event);
    };
    const expected = { fromUs: this.#plan?.fromUs ?? shownUs, toUs: this.#plan?.lapseToUs ?? 0 };
    const deadlineUs = Math.max(shownUs, expected.toUs) + phase.timeoutUs;
    this.#skip = { key: phase.key, count };
    const hasEnded = yield* playhead.seekUntil(Math.min(limitUs, deadlineUs), endsSkip, expected);
    this.#skip = null;
    if (hasEnded) this.reset();
    else if (deadlineUs <= limitUs) this.abandonedKey = phase.key;
    // The states between the events of one microsecond are not worth a frame.
    return isStopped || (yield* playhead.seekUntil(playhead.shownUs, shouldStop));
  }
}
