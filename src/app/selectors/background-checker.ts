import type { Run } from '../../scenario/run.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { EngineFaultChecker } from './engine-fault-checker.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from './verdict.ts';

/** Time the checker may take of a frame that plays, and of a moment in which nothing else happens. */
const PLAYING_BUDGET_MS = 2;
const IDLE_BUDGET_MS = 6;
/** Between two such moments. */
const SLICE_INTERVAL_MS = 12;
/** After what somebody did: a step has the page for itself, and so has the next one. */
const INTERACTION_DELAY_MS = 100;

type CheckerClass = new (run: Run) => EngineFaultChecker;

interface CheckerDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
  /** There is something new to show. */
  onChange(): void;
}

/** Has the run checked as far as it is shown, a little at a time: it may lie behind, and catches up when there is time. */
export class BackgroundChecker {
  readonly #deps: CheckerDeps;
  #Checker: CheckerClass | null = null;
  #checker: EngineFaultChecker | null = null;
  #verdict: CheckerVerdict = EMPTY_VERDICT;
  #cancelTimer: (() => void) | null = null;

  constructor(deps: CheckerDeps) {
    this.#deps = deps;
    deps.player.subscribe(() => this.#onPlayerChange());
    deps.frames.onVisibilityChange(() => this.#schedule());
  }

  /** The checker comes after the first picture. */
  setCheckerClass(checker: CheckerClass): void {
    this.#Checker = checker;
    this.#schedule();
  }

  get verdict(): CheckerVerdict {
    return this.#verdict;
  }

  /** While it plays, in the frame that plays; otherwise never in the way of what somebody just did. */
  #onPlayerChange(): void {
    if (this.#deps.player.state() === 'playing') {
      this.#schedule();
      return;
    }
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#schedule(INTERACTION_DELAY_MS);
  }

  #schedule(waitMs = SLICE_INTERVAL_MS): void {
    const { player, frames } = this.#deps;
    if (this.#Checker === null || !frames.isVisible()) return;
    if (player.state() === 'playing') this.#runSlice();
    else this.#cancelTimer ??= frames.after(waitMs, () => this.#runSlice());
  }

  #runSlice(): void {
    const { player, frames } = this.#deps;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (this.#Checker === null || !frames.isVisible()) return;
    const playing = player.state() === 'playing';
    const deadlineMs = frames.now() + (playing ? PLAYING_BUDGET_MS : IDLE_BUDGET_MS);
    const run = player.run();
    this.#checker ??= new this.#Checker(run);
    const isCaughtUp = this.#checker.checkUpTo(
      run,
      player.edge(),
      () => frames.now() >= deadlineMs,
    );
    // While it plays, the next frame brings it here again.
    if (!isCaughtUp && !playing) this.#schedule();
    const before = this.#verdict;
    this.#verdict = this.#checker.verdict;
    const { invariantCount, violations, olderEngineNotice } = this.#verdict;
    if (
      invariantCount !== before.invariantCount ||
      violations.length !== before.violations.length ||
      olderEngineNotice !== before.olderEngineNotice
    )
      this.#deps.onChange();
  }
}
