import type { PauseCondition } from '../../../lessons/kit/question.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { Emitter } from '../../../sim/engine/emitter.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import { readingMs } from '../../../text/action-line.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { animate, cut, settle } from '../../director/legs.ts';
import { arrive, type Legs, travelerOf } from '../../director/traveler.ts';
import { slowdownFor } from './line-pace.ts';
import type { QuestionServices } from './question-deps.ts';
import { StopConditionTracker } from './stop-condition-tracker.ts';

/** The player abandons a step after twice this many events, so a longer jump takes several steps. */
const MAX_STEP_EVENTS = 10_000;

/** The rest of a press. `isSkipped` is true if the reader has skipped the playback before it. */
type Continuation = (isSkipped: boolean) => Promise<void>;

interface PlayOptions {
  readonly line?: ActionLine | undefined;
  readonly isSkipped?: boolean;
  readonly continuation?: Continuation | undefined;
}

interface Trip {
  readonly line: ActionLine | undefined;
  onPlay(): void;
  /** Null until the stop. A press that the reader pauses or leaves does not continue. */
  arrival: 'played' | 'skipped' | null;
}

/** Idle time plays until the line has been read, and throughout a chain, whose phases set their own rates. */
function unskippedMs(
  { playsIdleTime, next }: PauseCondition,
  line: ActionLine | undefined,
): number {
  if (playsIdleTime || next) return Infinity;
  return line ? readingMs(line.headline) : 0;
}

export class QuestionPlayback {
  readonly #deps: QuestionServices;
  /**
   * Returns the question's default playback rate, which applies unless the pause condition sets its
   * own.
   */
  readonly #baseRateUs: () => Micros | null;
  #skipsIdleFromUs = 0;
  /** Emits an action's line when its animation starts. */
  readonly lines = new Emitter<ActionLine>();
  /** Hears of the player's changes before the guide, which would show a caption at a pause within a press. */
  readonly #changes = new Emitter();
  /** Settles when every trip so far has ended, and the rest of its press has started. */
  #ended: Promise<unknown> = Promise.resolve();
  /** The last opening's run, and the time at which it paused. The time is null until then. */
  #opening: { readonly run: Run; endUs: Micros | null } | null = null;

  constructor(deps: QuestionServices, baseRateUs: () => Micros | null) {
    this.#deps = deps;
    this.#baseRateUs = baseRateUs;
    deps.player.subscribe(() => this.#recordOpeningEnd());
    deps.player.subscribe(this.#changes.emit);
  }

  get playsIdleTime(): boolean {
    return this.#deps.player.shownUs() < this.#skipsIdleFromUs;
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
   * Plays until the condition is met or times out, and resolves when playback has started. With reduced
   * motion, or if the animation is very brief, cuts there and resolves at the end of the press.
   */
  playUntil(until: PauseCondition, { line, isSkipped, continuation }: PlayOptions): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    const isFastForward = isSkipped || reducedMotion();
    const trip: Trip = { line, onPlay: () => {}, arrival: null };
    const started = new Promise<void>((resolve) => {
      trip.onPlay = resolve;
    });
    const ended = new Promise<void>((resolve) => {
      const onEnd = () =>
        resolve(trip.arrival ? continuation?.(trip.arrival === 'skipped') : undefined);
      travelerOf(player).go(this.#legs(until, trip), { survivesActs: true, isFastForward, onEnd });
    });
    this.#ended = Promise.allSettled([this.#ended]).then(() => ended);
    return Promise.race([started, ended]);
  }

  /** Skips the rest of the playback in progress. */
  async finish(): Promise<void> {
    arrive(this.#deps.player);
    await this.#ended;
    await this.#deps.player.settled();
  }

  *#legs(until: PauseCondition, trip: Trip): Legs {
    const { player } = this.#deps;
    const { isFastForward } = travelerOf(player);
    // An act may have triggered a replay that takes longer than one frame.
    yield* settle(this.#deps);
    const tracker = new StopConditionTracker(until, player.position().timeUs);
    const baseRateUs = this.#baseRateUs() ?? player.rateUs();
    const syncRate = (slowdown = 1): void => {
      const rateUs = Math.ceil((tracker.rateUs ?? baseRateUs) / slowdown);
      if (rateUs !== player.rateUs()) player.setRate(rateUs);
    };
    syncRate();
    const { line } = trip;
    const slowdown = isFastForward()
      ? null
      : line
        ? slowdownFor(line, player, until, baseRateUs)
        : 1;
    if (slowdown !== null) yield* this.#play(until, tracker, trip, () => syncRate(slowdown));
    if (slowdown === null || isFastForward()) yield* this.#cut(tracker);
    // A breakpoint can pause playback before its end.
    else if (!tracker.endsAt(player.position().timeUs)) return;
    trip.arrival = isFastForward() ? 'skipped' : 'played';
  }

  *#play(
    until: PauseCondition,
    tracker: StopConditionTracker,
    trip: Trip,
    syncRate: () => void,
  ): Legs {
    const [{ player }, { line }] = [this.#deps, trip];
    syncRate();
    if (line) this.lines.emit(line);
    const matches = (event: AuroraEvent): boolean => tracker.shouldStopAt(event);
    player.playUntil({ matches, deadlineUs: tracker.deadlineUs, onTimeout: () => {} });
    this.#skipsIdleFromUs = player.shownUs() + (unskippedMs(until, line) * player.rateUs()) / 1_000;
    trip.onPlay();
    try {
      // Each phase has its own rate, which applies between frames.
      yield (done) => this.#changes.subscribe(() => (player.isWaiting() ? syncRate() : done()));
    } finally {
      this.#skipsIdleFromUs = 0;
    }
  }

  *#cut(tracker: StopConditionTracker): Legs {
    const deps = this.#deps;
    if (tracker.endUs !== undefined) return yield* cut(deps, endOfInstant(tracker.endUs));
    let [hasStopped, count] = [false, 0];
    const endsStep = (event: AuroraEvent): boolean => {
      hasStopped = tracker.shouldStopAt(event) || event.timeUs >= tracker.deadlineUs();
      return hasStopped || ++count === MAX_STEP_EVENTS;
    };
    do {
      count = 0;
      yield* animate(deps, endsStep, 0);
    } while (count === MAX_STEP_EVENTS);
    const timeUs = tracker.deadlineUs();
    // A step ends at an event, which may be well past the deadline. An idle run has none to step to.
    if (!hasStopped || deps.player.position().timeUs > timeUs) yield* cut(deps, { timeUs, n: 0 });
  }
}
