import type { PauseCondition } from '../../../lessons/kit/question.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { Emitter } from '../../../sim/engine/emitter.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import { readingMs } from '../../../text/action-line.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { arrive } from '../../director/traveler.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { slowdownFor } from './line-pace.ts';
import { StopConditionTracker } from './stop-condition-tracker.ts';

interface QuestionPlaybackDeps {
  readonly player: RunPlayer;
  reducedMotion(): boolean;
}

/** The player abandons a step after twice this many events, so a longer jump takes several steps. */
const MAX_STEP_EVENTS = 10_000;

/** The rest of a press. `isSkipped` is true if the reader has skipped the playback before it. */
type Continuation = (isSkipped: boolean) => Promise<void>;

interface PlayOptions {
  readonly line?: ActionLine | undefined;
  readonly isSkipped?: boolean;
  readonly continuation?: Continuation | undefined;
}

/** Idle time plays until the line has been read, and throughout a chain, whose phases set their own rates. */
function unskippedMs(
  { playsIdleTime, next }: PauseCondition,
  line: ActionLine | undefined,
): number {
  if (playsIdleTime || next) return Infinity;
  return line ? readingMs(line.headline) : 0;
}

/** Plays the run until a question's pause condition is met. */
export class QuestionPlayback {
  readonly #deps: QuestionPlaybackDeps;
  /**
   * Returns the question's default playback rate, which applies unless the pause condition sets its
   * own.
   */
  readonly #baseRateUs: () => Micros | null;
  /** Stops updating the player's rate from the current pause condition. */
  #stopRateSync = (): void => {};
  #skipsIdleFromUs = 0;
  /** Emits an action's line when its animation starts. */
  readonly lines = new Emitter<ActionLine>();
  #tracker: StopConditionTracker | null = null;
  #continuation: Continuation | undefined;
  /** The last opening's run, and the time at which it paused. The time is null until then. */
  #opening: { readonly run: Run; endUs: Micros | null } | null = null;

  constructor(deps: QuestionPlaybackDeps, baseRateUs: () => Micros | null) {
    this.#deps = deps;
    this.#baseRateUs = baseRateUs;
    deps.player.subscribe(() => this.#recordOpeningEnd());
    deps.player.subscribe(() => this.#continueOnArrival());
  }

  get playsIdleTime(): boolean {
    return this.#deps.player.shownUs() < this.#skipsIdleFromUs;
  }

  /** Playback that the reader pauses or leaves before its end does not continue. */
  #continueOnArrival(): void {
    const { player } = this.#deps;
    const continuation = this.#continuation;
    if (!continuation || player.isWaiting()) return;
    this.#continuation = undefined;
    if (player.state() === 'paused' && this.#tracker?.endsAt(player.position().timeUs))
      // The batch hides the pause, at which the guide would show the next caption.
      player.batch(() => void continuation(false));
  }

  /** Plays a question's opening sequence, if it has one. `isSkipped` jumps to its end. */
  async playOpening(until: PauseCondition | undefined, isSkipped: boolean): Promise<void> {
    const run = this.#deps.player.run();
    if (until) await this.playUntil(until, { isSkipped });
    this.#opening = { run, endUs: null };
    this.#recordOpeningEnd();
  }

  #recordOpeningEnd(): void {
    const { player } = this.#deps;
    if (this.#opening && player.state() === 'paused')
      this.#opening.endUs ??= player.position().timeUs;
  }

  isAtOpening(): boolean {
    const { player } = this.#deps;
    const { run, endUs } = this.#opening ?? {};
    return run === player.run() && (endUs === null || endUs === player.position().timeUs);
  }

  /**
   * Plays until the condition is met or times out. With reduced motion, or if the animation is
   * very brief, jumps there immediately.
   */
  async playUntil(
    until: PauseCondition,
    { line, isSkipped, continuation }: PlayOptions,
  ): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    this.#continuation = undefined;
    // An act may have triggered a replay that takes longer than one frame, so wait for it.
    if (player.state() === 'seeking' && !(await player.settled())) return;
    // If an earlier condition is still pending, the new condition takes control of the rate.
    this.#stopRateSync();
    const tracker = new StopConditionTracker(until, player.position().timeUs);
    const baseRateUs = this.#baseRateUs() ?? player.rateUs();
    const syncRate = (slowdown = 1): void => {
      const rateUs = Math.ceil((tracker.rateUs ?? baseRateUs) / slowdown);
      if (rateUs !== player.rateUs()) player.setRate(rateUs);
    };
    syncRate();
    if (isSkipped || reducedMotion()) return this.#jump(tracker, continuation);
    const slowdown = line ? slowdownFor(line, player, until, baseRateUs) : 1;
    if (slowdown === null) return this.#jump(tracker, continuation && (() => continuation(false)));
    syncRate(slowdown);
    this.#tracker = tracker;
    if (line) this.lines.emit(line);
    const matches = (event: AuroraEvent): boolean => tracker.shouldStopAt(event);
    player.playUntil({ matches, deadlineUs: tracker.deadlineUs, onTimeout: () => {} });
    this.#continuation = continuation;
    this.#skipsIdleFromUs = player.shownUs() + (unskippedMs(until, line) * player.rateUs()) / 1_000;
    // Apply each phase's rate between frames, when the player notifies its subscribers.
    this.#stopRateSync = player.subscribe(() => {
      if (player.isWaiting()) return syncRate(slowdown);
      this.#skipsIdleFromUs = 0;
      this.#stopRateSync();
    });
  }

  /** Skips the rest of the playback in progress. */
  async finish(): Promise<void> {
    const { player } = this.#deps;
    if (player.isWaiting() && this.#tracker) return this.#jump(this.#tracker, this.#continuation);
    await player.settled();
    arrive(player);
  }

  async #jump(tracker: StopConditionTracker, continuation?: Continuation): Promise<void> {
    const { player } = this.#deps;
    this.#continuation = undefined;
    if (tracker.endUs !== undefined) player.seek(endOfInstant(tracker.endUs));
    else if (!(await this.#stepToEnd(tracker))) return;
    if (continuation && (player.state() !== 'seeking' || (await player.settled())))
      await continuation(true);
  }

  /** Resolves to false if another move has interrupted it. */
  async #stepToEnd(tracker: StopConditionTracker): Promise<boolean> {
    const { player } = this.#deps;
    let [hasStopped, count] = [false, 0];
    const endsStep = (event: AuroraEvent): boolean => {
      hasStopped = tracker.shouldStopAt(event) || event.timeUs >= tracker.deadlineUs();
      return hasStopped || ++count === MAX_STEP_EVENTS;
    };
    do {
      count = 0;
      player.stepTo(endsStep);
      if (player.state() === 'seeking' && !(await player.settled())) return false;
      arrive(player);
    } while (count === MAX_STEP_EVENTS);
    const timeUs = tracker.deadlineUs();
    // A step ends at an event, which may be well past the deadline. An idle run has none to step to.
    if (!hasStopped || player.position().timeUs > timeUs) player.seek({ timeUs, n: 0 });
    return true;
  }
}
