/**
 * Defines how the page controls a run. A run is a scenario, a seed and a list of interventions; the
 * simulation is deterministic, so seeking, undo and branching all work by replaying it.
 *
 * `Player` is the core playback interface. `RunPlayer` in `run-player.ts` extends it for the UI,
 * and `TimelinePlayer` implements both on top of a `RunTimeline`. `run-history.ts` holds the undo
 * stack and branches, `playback-bounds.ts` handles loops and scripted endings, and `mysql-run.ts`
 * mirrors the run on MySQL.
 */
import type { Run, Scenario } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

/** How far one step moves: to the adjacent event, key event (`beat`) or commit. */
export type Grain = 'event' | 'beat' | 'commit';
export type StepDirection = 1 | -1;

/** The current state of the player's state machine. */
export type PlayerState = 'paused' | 'playing' | 'stepping' | 'seeking';

/**
 * Owns the page's run: simulated time, playback and interventions. Both React and the console API
 * use it. The player renders nothing; renderers read `view()` in their own animation frames.
 */
export interface Player {
  run(): Run;
  position(): Position;
  /**
   * The displayed time. While playing or stepping, it can lie between two events, but it never
   * passes the next event.
   */
  shownUs(): number;
  /** The furthest position computed so far. */
  edge(): Position;
  state(): PlayerState;
  /** The playback rate, in simulated microseconds per wall-clock second. */
  rateUs(): number;
  /**
   * Returns the cluster state at the current position as plain data. Returns the same object until
   * an event changes the state.
   */
  view(): ClusterView;
  /**
   * Returns computed events from `from` to `to` inclusive, oldest first. The default is every
   * cached event.
   */
  events(from?: Position, to?: Position): readonly AuroraEvent[];
  /** The number of events up to the current position. */
  count(): number;
  hash(): string;
  /**
   * Opens a run at position `at`. If `endUs` is given, playback stops at that time, and playing
   * again restarts from `at`. The end time no longer applies once the user changes the run.
   *
   * A nearby position is reached synchronously. A distant one is computed over several frames in
   * the `seeking` state, and any later command cancels that seek. The same applies to `seek`,
   * `step` and edits to the run; `settled` resolves when the work ends.
   */
  open(run: Run, at?: Position, endUs?: Micros | null): void;
  seek(to: Position): void;
  step(grain: Grain, direction: StepDirection): void;
  play(): void;
  pause(): void;
  setRate(rateUs: number): void;
  /**
   * Applies an act at the current position and recomputes later events. Returns a description of
   * the act, or the reason it was rejected.
   */
  intervene(act: Act): string;
  /**
   * Undoes the last intervention without changing the current time; `redo` reapplies it. Both
   * return false if there is nothing to do.
   */
  undo(): boolean;
  redo(): boolean;
  canUndo(): boolean;
  canRedo(): boolean;
  /**
   * Calls the listener after every change of state, position or run, at most once per animation
   * frame during playback. Returns a function that unsubscribes.
   */
  subscribe(listener: () => void): () => void;
  scenarios(): readonly Scenario[];
}
