import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import { type LoopRange, PlaybackBounds } from '../run/playback-bounds.ts';
import type { Grain } from '../run/player-interface.ts';
import type { SkippedRange, WaitCondition } from '../run/run-player.ts';
import { IdleTimer, idleSkipThresholds } from './guided-pace.ts';
import { DEFAULT_PLAYBACK_RATE, STILL_FRAME_MS, simulatedUsPerFrame } from './playback.ts';
import type { Playhead, StopPredicate } from './playhead.ts';
import type { EventClassifier } from './step-target.ts';

/** At a higher speed nobody follows beats: as much time passes from picture to picture as in motion. */
const MAX_KEY_EVENT_RATE_US = 5_000;

interface PlaybackDeps {
  readonly playhead: Playhead;
  readonly eventClassifier: EventClassifier;
  run(): Run;
  pausePredicate(): StopPredicate;
  skipsIdleTime(): boolean;
  onNothingAhead(grain: Grain): void;
  /** Ends playing where it is. */
  pause(): void;
}

/** How time runs while a run is played: how fast, what is skipped of it, where it turns back and where it ends. */
export class PlaybackController {
  readonly #deps: PlaybackDeps;
  readonly #bounds = new PlaybackBounds();
  readonly #idleTimer = new IdleTimer();
  #rateUs: Micros = DEFAULT_PLAYBACK_RATE;
  #skipped: SkippedRange | null = null;
  /** What time runs for, by itself; nothing when somebody lets it run. */
  #waitConditions: readonly WaitCondition[] = [];

  constructor(deps: PlaybackDeps) {
    this.#deps = deps;
  }

  get rateUs(): Micros {
    return this.#rateUs;
  }
  get skipped(): SkippedRange | null {
    return this.#skipped;
  }
  get isWaiting(): boolean {
    return this.#waitConditions.length > 0;
  }
  get loop(): LoopRange | null {
    return this.#bounds.loop;
  }

  setRate(rateUs: Micros): void {
    this.#rateUs = rateUs;
    this.#deps.playhead.slowdown.reset();
    this.#idleTimer.reset();
  }

  setLoop(loop: LoopRange | null): void {
    this.#bounds.setLoop(loop);
  }

  /** Another run is shown, from here on. */
  onRunOpened(run: Run, at: Position, endUs: Micros | null): void {
    this.#bounds.onRunOpened(run, at, endUs);
    this.onScenarioChanged();
  }

  /** Another world is shown: a stretch of the one before means nothing in it. */
  onScenarioChanged(): void {
    this.#bounds.setLoop(null);
    this.onJump();
  }

  /** Another moment is shown, to which no time ran on. */
  onJump(): void {
    this.#skipped = null;
    this.#waitConditions = [];
  }

  /** Time runs until something comes; `keepExisting`: and until all that was waited for already has. */
  waitFor(condition: WaitCondition, keepExisting: boolean): void {
    this.#idleTimer.reset();
    this.#waitConditions = keepExisting ? [...this.#waitConditions, condition] : [condition];
  }

  /** From where it is played, when that is not here. */
  start(): Position | null {
    this.#idleTimer.reset();
    this.#waitConditions = [];
    return this.#loopRestartPosition() ?? this.replayPosition();
  }

  /** Where a script begins anew that has just ended; null anywhere else. */
  replayPosition(): Position | null {
    return this.#bounds.replayPosition(this.#deps.run(), this.#deps.playhead.shownUs);
  }

  /** Lets the time of a frame pass. What leads on from there when that is no frame; null when it is. */
  advanceFrame(wallMs: number): SlicedTask | null {
    const { playhead, skipsIdleTime, pause } = this.#deps;
    this.#idleTimer.advance(wallMs);
    const remainingUs = this.#limitUs() - playhead.shownUs;
    const spanUs = Math.min(simulatedUsPerFrame(wallMs, this.#rateUs), remainingUs);
    if (!playhead.advanceBy(spanUs, this.#frameStopPredicate()) || this.replayPosition() !== null) {
      pause();
      return null;
    }
    if (this.#expireWaits()) return null;
    const from = this.#loopRestartPosition();
    if (from === null)
      return skipsIdleTime() && this.#idleTimer.fireIfDue() ? this.#skipIdle() : null;
    this.#idleTimer.reset();
    return playhead.seek(from);
  }

  /** One still picture of reduced motion: what is waited for, else the next beat. */
  advanceStillFrame(): SlicedTask {
    if (this.isWaiting) return this.#seekToAwaitedEvent();
    const from = this.#loopRestartPosition();
    if (from !== null) return this.#deps.playhead.seek(from);
    return this.#rateUs > MAX_KEY_EVENT_RATE_US
      ? this.#advanceStillByTime()
      : this.#advanceStillToKeyEvent();
  }

  /** Nobody has to sit through every beat on the way to what they wait for. */
  *#seekToAwaitedEvent(): SlicedTask {
    const { playhead, pause } = this.#deps;
    if (yield* playhead.seekUntil(this.#limitUs(), this.#pausePredicate())) pause();
    else this.#expireWaits();
  }

  *#advanceStillByTime(): SlicedTask {
    const { playhead, pause } = this.#deps;
    const toUs = Math.min(
      this.#limitUs(),
      playhead.shownUs + (this.#rateUs * STILL_FRAME_MS) / 1_000,
    );
    const stopped = yield* playhead.seekUntil(toUs, this.#pausePredicate());
    if (!stopped) yield* playhead.seek(endOfInstant(Math.floor(toUs)));
    if (stopped || this.replayPosition() !== null) pause();
  }

  *#advanceStillToKeyEvent(): SlicedTask {
    const { playhead, onNothingAhead, pause } = this.#deps;
    const limitUs = this.#limitUs();
    const found = yield* playhead.startStep('beat', this.#rateUs);
    if (limitUs < (found ? playhead.targetUs : Number.POSITIVE_INFINITY)) {
      yield* playhead.seek(endOfInstant(limitUs));
      if (this.replayPosition() !== null) pause();
      return;
    }
    if (!found) onNothingAhead('beat');
    const keepPlaying = found && (yield* playhead.finishStepOrStop(this.#pausePredicate()));
    if (!keepPlaying) pause();
  }

  /** Whoever waits for something is not led back before it comes. */
  #loopRestartPosition = (): Position | null =>
    this.isWaiting ? null : this.#bounds.loopRestartPosition(this.#deps.playhead.shownUs);

  #limitUs(): number {
    const { run, playhead } = this.#deps;
    if (!this.isWaiting) return this.#bounds.limitUs(run(), playhead.shownUs);
    return Math.max(
      playhead.shownUs,
      ...this.#waitConditions.map(({ deadlineUs }) => deadlineUs()),
    );
  }

  /** Ends playing where waiting has an end, and tells whoever waits. */
  #expireWaits(): boolean {
    if (!this.isWaiting || this.#limitUs() > this.#deps.playhead.shownUs) return false;
    const expired = this.#waitConditions;
    this.#waitConditions = [];
    this.#deps.pause();
    for (const condition of expired) condition.onTimeout();
    return true;
  }

  /** What playing stops at: what somebody asked for, and the last thing that it goes on for. */
  #pausePredicate(): StopPredicate {
    const shouldStop = this.#deps.pausePredicate();
    if (!this.isWaiting) return shouldStop;
    return (event) => {
      this.#waitConditions = this.#waitConditions.filter((condition) => !condition.matches(event));
      return (shouldStop?.(event) ?? false) || !this.isWaiting;
    };
  }

  /** What stops playing; with guided pace, all that happens is looked at. */
  #frameStopPredicate(): StopPredicate {
    const { skipsIdleTime, eventClassifier } = this.#deps;
    const shouldStop = this.#pausePredicate();
    if (!skipsIdleTime()) return shouldStop;
    return (event) => {
      if (eventClassifier.isKeyEvent(event)) this.#idleTimer.reset();
      return shouldStop?.(event) ?? false;
    };
  }

  /** Nothing has happened for a while: on to what comes next. */
  *#skipIdle(): SlicedTask {
    const { playhead, pause } = this.#deps;
    const limits = { ...idleSkipThresholds(this.#rateUs), limitUs: this.#limitUs() };
    const skip = yield* playhead.skipIdle(limits, this.#pausePredicate());
    if (skip === null) return;
    this.#skipped = skip;
    if (skip.stopped || this.replayPosition() !== null) pause();
  }
}
