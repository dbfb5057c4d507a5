import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import { type LoopRange, PlaybackBounds } from '../run/playback-bounds.ts';
import type {
  Grain,
  PacedPhase,
  PhaseSource,
  SkippedRange,
  SkipRequest,
  SlowMotion,
  SlowMotionSource,
  WaitCondition,
} from '../run/run-player.ts';
import {
  IdleTimer,
  idleSkipThresholds,
  isBackgroundWork,
  MAX_SLOW_MOTION_RATE_US,
} from './guided-pace.ts';
import { PhasePacer } from './phase-pacer.ts';
import { DEFAULT_PLAYBACK_RATE, STILL_FRAME_MS } from './playback.ts';
import type { Playhead, StopPredicate } from './playhead.ts';
import { stretchedSpanUs, watchForStretch } from './slow-motion.ts';
import type { EventClassifier } from './step-target.ts';

/**
 * With reduced motion, playback up to this rate steps from one key event to the next. Above it,
 * each still frame advances by a fixed amount of simulated time.
 */
const MAX_KEY_EVENT_RATE_US = 5_000;

export interface PlaybackHooks {
  readonly eventClassifier: EventClassifier;
  /** Returns a predicate for the events that should pause playback, or null if no breakpoint is set. */
  pausePredicate(): StopPredicate;
  /** True if playback should skip idle time between key events. */
  skipsIdleTime(): boolean;
  /** True if a failover or another wait should play at this rate too. */
  keepsRate(rateUs: Micros): boolean;
  /** Called when a forward step finds no upcoming event of the requested kind. */
  onNothingAhead(grain: Grain): void;
}

interface PlaybackDeps {
  readonly playhead: Playhead;
  readonly hooks: PlaybackHooks;
  run(): Run;
  /** Pauses playback at the current position. */
  pause(): void;
}

/**
 * Controls how simulated time advances during playback: the rate, idle time skipping, paced phases,
 * looping, and where playback stops.
 */
export class PlaybackController {
  readonly #deps: PlaybackDeps;
  readonly #bounds = new PlaybackBounds();
  readonly #idleTimer = new IdleTimer();
  readonly #pacer: PhasePacer;
  #phaseSource: PhaseSource | null = null;
  #slowMotionSource: SlowMotionSource | undefined;
  #rateUs: Micros = DEFAULT_PLAYBACK_RATE;
  #isRateExact = false;
  #skipRequest: SkipRequest | null = null;
  #skipped: SkippedRange | null = null;
  /** The conditions that `playUntil` is waiting for. Empty during normal playback. */
  #waitConditions: readonly WaitCondition[] = [];

  constructor(deps: PlaybackDeps) {
    this.#deps = deps;
    this.#pacer = new PhasePacer(deps.playhead);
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
  get isRateExact(): boolean {
    return this.#isRateExact;
  }
  get isRateChosen(): boolean {
    return this.#isRateExact || this.#deps.hooks.keepsRate(this.#rateUs);
  }
  get skipRequest(): SkipRequest | null {
    return this.#skipRequest;
  }

  setRate(rateUs: Micros, isExact: boolean): void {
    this.#rateUs = rateUs;
    this.#isRateExact = isExact;
    this.#deps.playhead.slowdown.reset();
    this.resetPacing();
  }

  paceBy(source: PhaseSource | null, slowMotion?: SlowMotionSource): void {
    this.#slowMotionSource = source ? slowMotion : undefined;
    this.#phaseSource = source;
    this.resetPacing();
  }

  /** Withdraws a skip request, and gives the phase its full time again, as it may have changed. */
  resetPacing(): void {
    // An act can cancel the key event that the last idle skip led up to.
    this.#idleTimer.reset();
    this.#skipRequest = null;
    this.#pacer.reset();
  }

  /** The user wants to see what lies beyond any loop or script. */
  requestSkip(request: SkipRequest): void {
    this.#bounds.release();
    this.#skipRequest = request;
    this.#pacer.abandonedKey = null;
  }

  onPause(): void {
    this.#deps.playhead.slowdown.reset();
    this.#pacer.onPause();
  }

  paces({ key, needsRequest }: Pick<PacedPhase, 'key' | 'needsRequest'>): boolean {
    if (key === this.#pacer.abandonedKey) return false;
    return this.#skipRequest !== null || !(needsRequest || this.isRateChosen);
  }

  /** Playback that waits for an event has a pace of its own, as in a tour. */
  #currentPhase(): PacedPhase | null {
    if (this.isWaiting) return null;
    const phase = this.#phaseSource?.();
    if (phase && this.paces(phase)) return phase;
    if (!phase) this.#pacer.abandonedKey = null;
    this.#pacer.reset();
    return null;
  }

  setLoop(loop: LoopRange | null): void {
    this.#bounds.setLoop(loop);
  }

  onRunOpened(run: Run, at: Position, endUs: Micros | null): void {
    this.#bounds.onRunOpened(run, at, endUs);
    this.onScenarioChanged();
  }

  /**
   * Clears the loop and other playback state, because time ranges from the previous scenario or
   * seed no longer apply.
   */
  onScenarioChanged(): void {
    this.#bounds.setLoop(null);
    this.#pacer.abandonedKey = null;
    this.onJump();
  }

  onJump(): void {
    this.resetPacing();
    this.#skipped = null;
    this.#waitConditions = [];
  }

  /**
   * Makes playback stop once `condition` is met. If `keepExisting` is true, the existing conditions
   * must be met as well.
   */
  waitFor(condition: WaitCondition, keepExisting: boolean): void {
    this.#idleTimer.reset();
    this.#waitConditions = keepExisting ? [...this.#waitConditions, condition] : [condition];
  }

  /**
   * Prepares for normal playback. Returns the position to restart from at the end of a loop or
   * script, or null to play from the current position.
   */
  start(): Position | null {
    this.#idleTimer.reset();
    this.#waitConditions = [];
    const from = this.#loopRestartPosition() ?? this.replayPosition();
    if (from) this.resetPacing();
    return from;
  }

  /**
   * Returns the position to replay from if playback is at the end of a scripted run, or else null.
   */
  replayPosition(): Position | null {
    return this.#bounds.replayPosition(this.#deps.run(), this.#deps.playhead.shownUs);
  }

  scriptEndUs = (): Micros | undefined => this.#bounds.scriptEndUs(this.#deps.run());

  /**
   * Advances simulated time by one frame. Returns a task to run if playback must jump (to restart a
   * loop or skip idle time), or else null.
   */
  advanceFrame(wallMs: number): SlicedTask | null {
    const phase = this.#loopRestartPosition() ? null : this.#currentPhase();
    if (!phase) return this.#advanceFreely(wallMs);
    this.#idleTimer.reset();
    if (!this.#pacer.hasPlanFor(phase)) return this.#pacer.plan(phase, this.#rateUs);
    if (this.#pacer.isInterludeDue()) return this.#startInterlude(phase);
    const move = this.#pacer.nextMove(wallMs);
    if (move && 'spanUs' in move) return this.#advanceBy(move.spanUs);
    return this.#skipPhase(phase, move?.jumpToUs);
  }

  #advanceFreely(wallMs: number): SlicedTask | null {
    const slowMotion = this.isWaiting || this.isRateChosen ? null : this.#slowMotionSource?.();
    const { shownUs } = this.#deps.playhead;
    const spanUs = stretchedSpanUs(slowMotion?.stretches ?? [], shownUs, wallMs, this.#rateUs);
    this.#idleTimer.advance(wallMs);
    return this.#advanceBy(spanUs, slowMotion);
  }

  *#startInterlude(phase: PacedPhase): SlicedTask {
    const stopped = yield* this.#pacer.startInterlude(
      phase,
      this.#limitUs(),
      this.#pausePredicate(),
    );
    if (stopped || this.replayPosition() !== null) this.#deps.pause();
  }

  *#skipPhase(phase: PacedPhase, toUs = Number.POSITIVE_INFINITY): SlicedTask {
    const limitUs = Math.min(toUs, this.#limitUs());
    const stopped = yield* this.#pacer.skip(phase, limitUs, this.#pausePredicate());
    if (stopped || this.replayPosition() !== null) this.#deps.pause();
  }

  #advanceBy(wantedUs: number, slowMotion: SlowMotion | null = null): SlicedTask | null {
    const { playhead, hooks, pause } = this.#deps;
    const remainingUs = this.#limitUs() - playhead.shownUs;
    const spanUs = Math.min(wantedUs, remainingUs);
    const watch = watchForStretch(slowMotion, this.#frameStopPredicate());
    const goesOn =
      playhead.advanceBy(spanUs, watch.shouldStop) || (watch.isFound() && this.#finishInstant());
    if (!goesOn || this.replayPosition() !== null) {
      pause();
      return null;
    }
    if (this.#expireWaits()) return null;
    const from = this.#loopRestartPosition();
    if (from !== null) {
      this.resetPacing();
      return playhead.seek(from);
    }
    if (watch.isFound() || slowMotion?.stretches.length) return null;
    return this.#idleTimer.fireIfDue(hooks.skipsIdleTime) ? this.#skipIdle(slowMotion) : null;
  }

  /** The states within one microsecond are not worth a frame. Returns false at a breakpoint. */
  #finishInstant(): boolean {
    return this.#deps.playhead.advanceBy(0, this.#frameStopPredicate());
  }

  /**
   * Advances by one still frame in reduced-motion mode: to the awaited event if there is one, or
   * else by one phase, one key event or a fixed time.
   */
  advanceStillFrame(): SlicedTask {
    if (this.isWaiting) return this.#seekToAwaitedEvent();
    const from = this.#loopRestartPosition();
    if (from !== null) return this.#deps.playhead.seek(from);
    const phase = this.#currentPhase();
    if (phase) return this.#advanceStillByPhase(phase);
    return this.#rateUs > MAX_KEY_EVENT_RATE_US
      ? this.#advanceStillByTime()
      : this.#advanceStillToKeyEvent();
  }

  /**
   * Jumps straight to the awaited event, so that the user does not have to watch a still frame for
   * every key event before it.
   */
  *#seekToAwaitedEvent(): SlicedTask {
    const { playhead, pause } = this.#deps;
    if (yield* playhead.seekUntil(this.#limitUs(), this.#pausePredicate())) pause();
    else this.#expireWaits();
  }

  /** A phase stays for two still frames, because one is too short to read its caption. */
  #advanceStillByPhase(phase: PacedPhase): SlicedTask {
    const wasShown = this.#pacer.hasPlanFor(phase);
    return wasShown ? this.#skipPhase(phase) : this.#pacer.plan(phase, this.#rateUs);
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
    const { playhead, hooks, pause } = this.#deps;
    const limitUs = this.#limitUs();
    const found = yield* playhead.startStep('beat', this.#rateUs);
    if (limitUs < (found ? playhead.targetUs : Number.POSITIVE_INFINITY)) {
      yield* playhead.seek(endOfInstant(limitUs));
      if (this.replayPosition() !== null) pause();
      return;
    }
    if (!found) hooks.onNothingAhead('beat');
    const keepPlaying = found && (yield* playhead.finishStepOrStop(this.#pausePredicate()));
    if (!keepPlaying) pause();
  }

  /**
   * Returns the loop start if the loop should restart, or else null. Looping is suspended while
   * playback is waiting for an event.
   */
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

  /**
   * If the deadlines of all wait conditions have passed, pauses playback, calls each `onTimeout`,
   * and returns true.
   */
  #expireWaits(): boolean {
    if (!this.isWaiting || this.#limitUs() > this.#deps.playhead.shownUs) return false;
    const expired = this.#waitConditions;
    this.#waitConditions = [];
    this.#deps.pause();
    for (const condition of expired) condition.onTimeout();
    return true;
  }

  /**
   * Returns a predicate that stops playback at a breakpoint, or when the last wait condition is
   * met.
   */
  #pausePredicate(): StopPredicate {
    const shouldStop = this.#deps.hooks.pausePredicate();
    if (!this.isWaiting) return shouldStop;
    return (event) => {
      this.#waitConditions = this.#waitConditions.filter((condition) => !condition.matches(event));
      return (shouldStop?.(event) ?? false) || !this.isWaiting;
    };
  }

  /**
   * Returns the stop predicate for one frame. When idle time may be skipped, the predicate also
   * resets the idle timer on each key event.
   */
  #frameStopPredicate(): StopPredicate {
    const shouldStop = this.#pausePredicate();
    // In slow motion, a frame's few events cost less to check than the view that the hook builds.
    const isFast = this.#rateUs > MAX_SLOW_MOTION_RATE_US;
    if (isFast && !this.#deps.hooks.skipsIdleTime()) return shouldStop;
    return (event) => {
      if (isBackgroundWork(event) && !this.isWaiting) this.#idleTimer.rearm();
      else if (this.#deps.hooks.eventClassifier.isKeyEvent(event)) this.#idleTimer.reset();
      return shouldStop?.(event) ?? false;
    };
  }

  /** Skips ahead to shortly before the next key event. */
  *#skipIdle(slowMotion: SlowMotion | null): SlicedTask {
    const { playhead, pause } = this.#deps;
    const limits = { ...idleSkipThresholds(this.#rateUs), limitUs: this.#limitUs() };
    const watch = watchForStretch(slowMotion, this.#pausePredicate());
    const skip = yield* playhead.skipIdle(limits, watch.shouldStop);
    if (skip === null) return;
    this.#skipped = skip;
    if (watch.isFound()) this.#idleTimer.rearm();
    const isStopped = watch.isFound() ? !this.#finishInstant() : skip.stopped;
    if (isStopped || this.replayPosition() !== null) pause();
  }
}
