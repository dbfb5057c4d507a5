import type { Run } from '../../scenario/run.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import type { RunInvariantChecker } from './run-checker.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from './verdict.ts';

/** The checker's compute budget per slice during playback. `IDLE_BUDGET_MS` applies otherwise. */
const PLAYING_BUDGET_MS = 2;
const IDLE_BUDGET_MS = 6;
/** The delay between slices while playback is not running. */
const SLICE_INTERVAL_MS = 12;
/** The delay after a user action, so that checking does not slow down a series of steps. */
const INTERACTION_DELAY_MS = 100;

export type RunChecker = Pick<RunInvariantChecker, 'checkUpTo' | 'verdict'>;
type CheckerFactory = (run: Run) => RunChecker;

interface CheckerDeps {
  readonly player: ReadonlyPlayer;
  readonly frames: FrameScheduler;
  readonly awaitedWork: ReadonlySet<object>;
  /** Called when the verdict changes in a way that the UI displays. */
  onChange(): void;
  /** True if checking should wait until playback has stopped. */
  waitsForPause(): boolean;
}

/**
 * Runs the checker in short time slices, up to the furthest position that the player has computed.
 * The checker may lag during playback and catches up when the page is idle.
 */
export class BackgroundChecker {
  readonly #deps: CheckerDeps;
  #createChecker: CheckerFactory | null = null;
  #checker: RunChecker | null = null;
  #checkedRun: Run | null = null;
  #verdict: CheckerVerdict = EMPTY_VERDICT;
  #cancelTimer: (() => void) | null = null;
  /** The player's event count when the checker last caught up, or null if it is behind. */
  #caughtUpAtCount: number | null = null;
  /** The position to check up to, and the number of events before it. */
  #target = { count: 0, at: START_POSITION };

  constructor(deps: CheckerDeps) {
    this.#deps = deps;
    deps.player.subscribe(() => this.#onPlayerChange());
    deps.frames.onVisibilityChange(() => this.#schedule());
  }

  /** Starts checking. The checker's code is loaded lazily, after the first render. */
  start(createChecker: CheckerFactory): void {
    this.#createChecker = createChecker;
    this.#schedule();
  }

  get verdict(): CheckerVerdict {
    return this.#verdict;
  }

  /**
   * During playback, checks within the player's frame. Otherwise, delays the check so that it does
   * not compete with the user's action.
   */
  #onPlayerChange(): void {
    const { player } = this.#deps;
    if (player.state() === 'playing') {
      if (player.count() !== this.#caughtUpAtCount || player.run() !== this.#checkedRun)
        this.#schedule();
      return;
    }
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#schedule(INTERACTION_DELAY_MS);
  }

  #schedule(waitMs = SLICE_INTERVAL_MS): void {
    const { player, frames } = this.#deps;
    if (this.#createChecker === null || !frames.isVisible()) return;
    if (player.state() === 'playing') this.#runSlice();
    else this.#cancelTimer ??= frames.after(waitMs, () => this.#runSlice());
  }

  /** True while the user is waiting for other work. On two cores, even a check in a worker slows it. */
  #givesWay(): boolean {
    const { player, awaitedWork, waitsForPause } = this.#deps;
    // The player notifies the checker when it pauses. Other work does not, so it is polled.
    if (player.state() === 'seeking') return true;
    if (player.state() === 'playing') return waitsForPause();
    if (awaitedWork.size > 0) this.#schedule(INTERACTION_DELAY_MS);
    return awaitedWork.size > 0;
  }

  /** During playback, the edge moves in every frame, so a worker's reply would never have reached it. */
  #moveTarget(run: Run, isPlaying: boolean): void {
    const { player } = this.#deps;
    const count = player.cachedRange().to;
    if (!isPlaying || run !== this.#checkedRun || count !== this.#target.count)
      this.#target = { count, at: player.edge() };
    this.#checkedRun = run;
  }

  #runSlice(): void {
    const { player, frames } = this.#deps;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (this.#createChecker === null || !frames.isVisible()) return;
    const playing = player.state() === 'playing';
    const run = player.run();
    // A new run always gets one slice, which replaces the previous run's verdict.
    if (run === this.#checkedRun && this.#givesWay()) return;
    this.#moveTarget(run, playing);
    const deadlineMs = frames.now() + (playing ? PLAYING_BUDGET_MS : IDLE_BUDGET_MS);
    this.#checker ??= this.#createChecker(run);
    const isCaughtUp = this.#checker.checkUpTo(
      run,
      this.#target.at,
      () => frames.now() >= deadlineMs,
    );
    this.#caughtUpAtCount = isCaughtUp && playing ? player.count() : null;
    // During playback, the player's next frame starts another slice, so no timer is needed.
    if (!isCaughtUp && !playing) this.#schedule();
    const before = this.#verdict;
    this.#verdict = this.#checker.verdict;
    const { invariantCount, violations, stopped } = this.#verdict;
    if (
      invariantCount !== before.invariantCount ||
      violations.length !== before.violations.length ||
      stopped !== before.stopped
    )
      this.#deps.onChange();
  }
}
