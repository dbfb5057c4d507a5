import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { TimeSlice } from '../clock/sliced-task.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { SqlOutcome } from '../store/sql-sessions.ts';
import { StatementReplay } from './statement-replay.ts';

/** A position before every event. */
const BEFORE_START: Position = { timeUs: -1, n: 0 };

/**
 * Holds the outcomes of the run's console statements, up to the furthest position that the user has
 * reached in it. Seeking back therefore keeps a result, an act before its reply discards it, and
 * Undo restores it.
 */
export class SqlOutcomes {
  readonly #player: RunPlayer;
  readonly #frames: FrameScheduler;
  readonly #onSliceDue: () => void;
  readonly #slice: TimeSlice;
  readonly #reached = new WeakMap<Run, Position>();
  readonly #known = new Map<Act, { readonly outcome: SqlOutcome; readonly at: Position }>();
  #run: Run;
  #replay: StatementReplay;
  #cancelTimer: (() => void) | null = null;

  /** `onSliceDue` must call `update`, which continues a replay that took more than one time slice. */
  constructor(player: RunPlayer, frames: FrameScheduler, onSliceDue: () => void) {
    this.#player = player;
    this.#frames = frames;
    this.#onSliceDue = onSliceDue;
    this.#slice = new TimeSlice(() => frames.now());
    this.#run = player.run();
    this.#replay = this.#createReplay();
  }

  /** Returns undefined if the act has no reply yet. */
  of = (act: Act): SqlOutcome | undefined => this.#known.get(act)?.outcome;

  /** Looks for the replies to `acts`. Call it whenever the run or the position changes. */
  update(acts: readonly Act[]): void {
    this.#followRun();
    const [now, before = now] = [this.#player.position(), this.#reached.get(this.#run)];
    const reached = comparePositions(now, before) > 0 ? now : before;
    this.#reached.set(this.#run, reached);
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (acts.every(this.of)) return;
    this.#slice.start();
    if (!this.#replay.advanceTo(reached, () => this.#slice.isExpired()))
      this.#cancelTimer = this.#frames.after(0, this.#onSliceDue);
  }

  /** Discards what happened after the first difference between the previous run and the player's. */
  #followRun(): void {
    const [before, run] = [this.#run, this.#player.run()];
    if (run === before) return;
    this.#run = run;
    const changedAt = hasSameScenarioAndSeed(before, run)
      ? positionOfDivergence(before, run)
      : BEFORE_START;
    if (!changedAt) return;
    for (const [act, { at }] of this.#known)
      if (comparePositions(at, changedAt) > 0) this.#known.delete(act);
    if (!this.#replay.isBefore(changedAt)) this.#replay = this.#createReplay();
  }

  #createReplay(): StatementReplay {
    return new StatementReplay(this.#player, (act, outcome, at) => {
      // An outcome keeps its identity, so that a result stays expanded.
      if (!this.#known.has(act)) this.#known.set(act, { outcome, at });
    });
  }
}
