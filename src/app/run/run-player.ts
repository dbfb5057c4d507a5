import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { LoopRange } from './playback-bounds.ts';
import type { Player } from './player-interface.ts';
import type { RunFork } from './run-timeline.ts';

/** A run that was saved when the user intervened in its past. The user can switch back to it. */
export interface RunBranch {
  readonly id: number;
  readonly run: Run;
  readonly leftAt: Position;
  /** A label for the first act in which the branch differs from the run that replaced it. */
  readonly title: string;
}

/** The progress of a seek that takes several frames. */
export interface SeekProgress {
  /** The target time, or null while a step is still searching for its target event. */
  readonly toUs: Micros | null;
  /** The completed fraction, from 0 to 1. */
  readonly fraction: number;
}

/** A range of idle simulated time that playback skipped in guided pace mode. */
export interface SkippedRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A condition that `playUntil` waits for, with a timeout. */
export interface WaitCondition {
  /** Called with every event in order. Returns true for the event that ends the wait. */
  matches(event: AuroraEvent): boolean;
  /** The simulated time at which the wait times out. It may change during the wait. */
  deadlineUs(): Micros;
  /** Called if the deadline passes without a match. */
  onTimeout(): void;
}

/** A part of a run that stays on screen for a fixed time. */
export interface PacedPhase {
  /** Differs between consecutive phases. */
  readonly key: string;
  readonly seconds: number;
  /**
   * Returns a predicate that is called with each later event in order, and is true for the one that
   * ends the phase. `readView` returns the view after that event.
   */
  watchForEnd(readView: () => ClusterView): (event: AuroraEvent) => boolean;
}

/** Returns the phase at the player's position, or null to play at the user's rate. */
export type PhaseSource = () => PacedPhase | null;

/** Extends `Player` with the operations that only the page's own UI needs. */
export interface RunPlayer extends Player {
  /**
   * Like `Player.open`. The first `lockedActs` acts are part of the run's setup and cannot be
   * undone.
   */
  open(run: Run, at?: Position, endUs?: Micros | null, lockedActs?: number): void;
  /** Paces free playback by phases, until it is called with null. */
  paceBy(source: PhaseSource | null): void;
  /** Prevents the first `lockedActs` acts from being undone. */
  lockActs(lockedActs: number): void;
  /**
   * Calls `openRun` to switch runs, then plays the new run if the old one was playing or had
   * reached the end of its script.
   */
  keepPlayingAcross(openRun: () => void): void;
  /**
   * Replaces the current run and starts the new one at `from`, or at its beginning, without
   * stopping playback. Undo returns to the beginning of the old run.
   */
  replaceRun(run: Run, from?: Position): void;
  /**
   * Like `intervene`, but also advances to the end of the current microsecond, so that the act's
   * immediate effects are visible.
   */
  executeAct(act: Act): string;
  /**
   * Adds interventions as one undo step, and seeks to `to`. They must be in order, at or after the
   * current position, and within the run's limit: unlike `intervene`, this rejects nothing.
   */
  interveneAll(added: readonly Intervention[], to: Position): void;
  /**
   * Plays until the condition matches, then pauses. Conditions that are already pending stay
   * active.
   */
  playUntil(condition: WaitCondition): void;
  /** True if playback is running, or will run when the current seek ends. */
  isPlaying(): boolean;
  /** True if playback is running only to wait for a `playUntil` condition. */
  isWaiting(): boolean;
  /** Pauses without canceling pending wait conditions. */
  suspend(): void;
  /**
   * Resumes after `suspend`, unless playback was paused or the position changed in the meantime.
   */
  resume(): void;
  /**
   * Runs `work` and defers notifications until it ends, so that subscribers see only the final
   * state.
   */
  batch(work: () => void): void;
  /**
   * The factor by which playback is slower than the requested rate; 1 when the simulation keeps up.
   */
  slowBy(): number;
  /** Steps forward to the next event that satisfies `isTarget`. */
  stepTo(isTarget: (event: AuroraEvent) => boolean, minDurationMs?: number): void;
  /** Finishes the current step's animation immediately, as pressing the step key again does. */
  finishStep(): void;
  /**
   * Seeks to `toUs`, but stops early at an event that would pause playback or that satisfies
   * `predicate`.
   */
  seekUntil(toUs: Micros, predicate?: (event: AuroraEvent) => boolean): void;
  /** Seeks to the furthest position computed. */
  seekEdge(): void;
  /**
   * The idle range that guided pace mode skipped most recently, or null if it has skipped none
   * since playback started.
   */
  skipped(): SkippedRange | null;
  /** True if paused at the end of a scripted run, where `play` restarts the script. */
  isAtScriptEnd(): boolean;
  /** The range that playback repeats, or null if no loop is set. */
  loop(): LoopRange | null;
  /** Sets the loop, or clears it with null. The endpoints may be in either order. */
  setLoop(loop: LoopRange | null): void;
  /**
   * The number of the event that the last backward step undid, or null if another command has run
   * since.
   */
  steppedBackFrom(): number | null;
  /** Labels for the available undo steps, most recent first. */
  undoLabels(): readonly string[];
  /** Labels for the available redo steps, next first. */
  redoLabels(): readonly string[];
  /** Undoes up to `times` changes in one operation. `redo` takes the same argument. */
  undo(times?: number): boolean;
  redo(times?: number): boolean;
  /** The position at which the step or seek in progress will end, or else the current position. */
  destination(): Position;
  /** The progress of the current multi-frame seek, or null if there is none. */
  seekProgress(): SeekProgress | null;
  /**
   * Resolves when the current seek ends: true if it reached its target, false if it was canceled.
   */
  settled(): Promise<boolean>;
  /**
   * The runs that were saved when the user intervened in the past, newest first. At most eight are
   * kept.
   */
  branches(): readonly RunBranch[];
  /**
   * Switches to a branch, and saves the current run as a branch. Returns false if there is no such
   * branch.
   */
  switchToBranch(branch: number): boolean;
  /**
   * Returns the event with this number, or null if the run has not been computed that far. An event
   * before `cachedRange` is recomputed.
   */
  eventAt(count: number): AuroraEvent | null;
  /**
   * The numbers of the first and last cached events, inclusive. The range is empty if `to` is less
   * than `from`.
   */
  cachedRange(): { readonly from: number; readonly to: number };
  /**
   * Returns the writer at an already computed position: the instance that opened the volume most
   * recently.
   */
  writerAt(at: Position): ActorId;
  /**
   * Returns the events up to the current position that changed the writer or the ownership of
   * pages, oldest first. These events are never evicted from the cache.
   */
  landmarks(): readonly AuroraEvent[];
  /** Calls `read` with the current simulation state, for data that `view()` does not expose. */
  inspect<T>(read: (kernel: World) => T): T;
  /**
   * Returns an independent copy of the current state, with `act` (if any) scheduled and all later
   * interventions dropped. Advancing the fork does not affect the run, its history or the URL.
   */
  fork(act: Act | null): RunFork;
  /**
   * The internal engine error that stopped the run at the current position, or null. Seeking or
   * editing the run clears it.
   */
  fault(): Error | null;
}
