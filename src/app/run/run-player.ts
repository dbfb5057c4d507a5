/**
 * Defines how the page controls a run. A run is a scenario, a seed and a list of interventions; the
 * simulation is deterministic, so seeking, undo and branching all work by replaying it.
 *
 * `ReadonlyPlayer` is the part to read first, and `RunPlayer` adds the roles that change something.
 * `TimelinePlayer` implements `RunPlayer` on top of a `RunTimeline`. `run-history.ts` holds the undo
 * stack and branches, `playback-bounds.ts` handles loops and scripted endings, and `mysql-run.ts`
 * mirrors the run on MySQL.
 */

import type { LatestLifecycles } from '../../analysis/requests/lifecycle-reader.ts';
import type { WriteIndex } from '../../analysis/writes/write-index.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { LoopRange } from './playback-bounds.ts';
import type { RunBranch, RunHistory } from './run-history.ts';
import type { RunFork, RunTimeline } from './run-timeline.ts';

/**
 * The part of the player that components get. The player renders nothing: renderers read `view()` in
 * their own animation frames.
 */
export interface ReadonlyPlayer extends RunQueries {
  run(): Run;
  /**
   * Returns the cluster state at the current position as plain data. Returns the same object until
   * an event changes the state.
   */
  view(): ClusterView;
  position(): Position;
  /** The number of events up to the current position. */
  count(): number;
  /**
   * The displayed time. While playing or stepping, it can lie between two events, but it never
   * passes the next event.
   */
  shownUs(): number;
  /** The position at which the step or seek in progress will end, or else the current position. */
  destination(): Position;
  /** The furthest position computed so far. */
  edge(): Position;
  /**
   * Calls the listener after every change of state, position or run, at most once per animation
   * frame during playback. Returns a function that unsubscribes.
   */
  subscribe(listener: () => void): () => void;

  state(): PlayerState;
  /** True if playback is running, or will run when the current seek ends. */
  isPlaying(): boolean;
  /** The playback rate, in simulated microseconds per wall-clock second. */
  rateUs(): number;
  /** The range that playback repeats, or null if no loop is set. */
  loop(): LoopRange | null;
  /** Returns the same object until the next jump. */
  lastJump(): Jump;
  /** True if a step led to the current position, rather than playback, a seek or an act. */
  hasStepped(): boolean;
  /** The progress of the current multi-frame seek, or null if there is none. */
  seekProgress(): SeekProgress | null;
  /**
   * Resolves when the current seek ends: true if it reached its target, false if it was canceled.
   */
  settled(): Promise<boolean>;
  /** The time at which a scripted run stops. */
  scriptEndUs(): Micros | undefined;
  /** True if paused at the end of a scripted run, where `play` restarts the script. */
  isAtScriptEnd(): boolean;
  /**
   * The internal engine error that stopped the run at the current position, or null. Seeking or
   * editing the run clears it.
   */
  fault(): Error | null;

  /** The run with its undo stack and its branches. */
  history(): RunHistory;
  /**
   * The runs that were saved when the user intervened in the past, newest first. At most eight are
   * kept.
   */
  branches(): readonly RunBranch[];
  canUndo(): boolean;
  canRedo(): boolean;
  /** True if the run has as many acts as a link can hold, so that a new one is refused. */
  isAtActLimit(): boolean;
}

/** Reads what the run has simulated, beyond the view. */
interface RunQueries {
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
   * Returns computed events from `from` to `to` inclusive, oldest first. The default is every
   * cached event.
   */
  events(from?: Position, to?: Position): readonly AuroraEvent[];
  /** Yields the events up to the current position. Those that are no longer cached are simulated again. */
  eventsNewestFirst(): Iterable<AuroraEvent>;
  /**
   * Returns the events up to the current position that changed the writer or the ownership of
   * pages, oldest first. These events are never evicted from the cache.
   */
  landmarks(): readonly AuroraEvent[];
  /**
   * Returns the writer at an already computed position: the instance that opened the volume most
   * recently.
   */
  writerAt(at: Position): ActorId;
  /** The index of writes at the current position, or after event number `count`. Do not keep it. */
  writes(count?: number): WriteIndex;
  /** The latest write and page read at the current position, however it was reached. */
  lifecycles(): LatestLifecycles;
  /** The number of acknowledged commits that a recovery has annulled, or that no disk holds. */
  lostCommitCount(): number;
  hash(): string;
  /** Calls `read` with the current simulation state, for data that `view()` does not expose. */
  inspect<T>(read: (kernel: World) => T): T;
  /**
   * Returns an independent copy of the current state, with `act` (if any) scheduled and all later
   * interventions dropped. Advancing the fork does not affect the run, its history or the URL.
   */
  fork(act: Act | null): RunFork;
  /**
   * Returns an independent copy of the run, at some point before its act number `index`. For -1, the
   * copy is at the start.
   */
  forkBeforeAct(index: number): World;
  /** Like `forkBeforeAct`, but the copy is a timeline, which `replaceRun` can take over. */
  copyBeforeAct(index: number): RunTimeline;
}

/** Opens and edits the run. */
interface RunEditor {
  /**
   * Opens a run at position `at`. If `endUs` is given, playback stops at that time, and playing
   * again restarts from `at`. The end time no longer applies once the user changes the run. The
   * first `lockedActs` acts are part of the run's setup and cannot be undone.
   *
   * A nearby position is reached synchronously. A distant one is computed over several frames in
   * the `seeking` state, and any later command cancels that seek. The same applies to `seek`,
   * `step` and edits to the run; `settled` resolves when the work ends.
   */
  open(run: Run, at?: Position, endUs?: Micros | null, lockedActs?: number): void;
  /**
   * Replaces the current run and starts the new one at `from`, or at its beginning, without
   * stopping playback. Undo returns to the beginning of the old run. A `draft` from `copyBeforeAct`
   * replaces the player's timeline, so that its events need not be simulated again.
   */
  replaceRun(run: Run, from?: Position, draft?: RunTimeline): void;
  /**
   * Calls `openRun` to switch runs, then plays the new run if the old one was playing or had
   * reached the end of its script.
   */
  keepPlayingAcross(openRun: () => void): void;
  /**
   * Applies an act at the current position and recomputes later events. Returns a description of
   * the act, or the reason it was rejected.
   */
  intervene(act: Act): string;
  /**
   * Like `intervene`, but also advances to the end of the current microsecond, so that the act's
   * immediate effects are visible.
   */
  executeAct(act: Act): string;
  /**
   * Adds interventions as one undo step, and seeks to `to`. They must be in order, at or after the
   * current position, and within the run's limit: unlike `intervene`, this rejects nothing. The
   * views reread a run's events after every change, so this is cheaper than adding them one by one.
   */
  interveneAll(added: readonly Intervention[], to: Position): void;
  /**
   * Undoes the last intervention without changing the current time; `redo` reapplies it. Both
   * return false if there is nothing to do.
   */
  undo(times?: number): boolean;
  redo(times?: number): boolean;
  /**
   * Switches to a branch, and saves the current run as a branch. Returns false if there is no such
   * branch.
   */
  switchToBranch(branch: number): boolean;
  /**
   * Continues an earlier history, whose run must have just been opened. The run then does not count
   * as new, unless `isNew` is true.
   */
  restoreHistory(history: RunHistory, isNew?: boolean): void;
  /** Says that a link or a saved page has just opened the run, so the reader did not choose its pause. */
  markArrival(): void;
  /** True from then until the reader plays, pauses, moves or changes the run. */
  isAsArrived(): boolean;
  /**
   * Runs `work` and defers notifications until it ends, so that subscribers see only the final
   * state.
   */
  batch(work: () => void): void;
}

/** For the director and its drivers. Screens, commands and programs ask the director instead. */
interface TimeControls {
  play(): void;
  /** Plays once any seek has arrived, unless motion is reduced. */
  autoplay(): void;
  /**
   * Plays until the condition matches, then pauses. Conditions that are already pending stay
   * active.
   */
  playUntil(condition: WaitCondition): void;
  /** Plays, and paces every phase until the next act, jump or change of rate. */
  requestSkip(request: SkipRequest): void;
  pause(): void;
  /** Pauses without canceling pending wait conditions. */
  suspend(): void;
  /**
   * Resumes after `suspend`, unless playback was paused or the position changed in the meantime.
   */
  resume(): void;
  /** Reports calls of `pause`, `suspend` and `resume` to code that moves a paused player itself. */
  subscribeToPauses(listener: (request: PauseRequest) => void): () => void;
  /** True if playback is running only to wait for a `playUntil` condition. */
  isWaiting(): boolean;

  seek(to: Position): void;
  /**
   * Seeks to `toUs`, but stops early at an event that would pause playback or that satisfies
   * `predicate`.
   */
  seekUntil(toUs: Micros, predicate?: (event: AuroraEvent) => boolean): void;
  /** Goes on to the position that `open` was given, after a pause has stopped it short. */
  continueOpening(): void;

  step(grain: Grain, direction: StepDirection): void;
  /** Steps forward to a position, or to the next event that satisfies `target`. */
  stepTo(target: Position | ((event: AuroraEvent) => boolean), minDurationMs?: number): void;
  /** Finishes the current step's animation immediately, as pressing the step key again does. */
  finishStep(): void;
  /**
   * The number of the event that the last backward step undid, or null if another command has run
   * since.
   */
  steppedBackFrom(): number | null;
}

/** Decides how fast playback and seeks go, without starting either. */
interface Pacing {
  /** `isExact` turns pacing off even at a default rate. Programs that name a rate rely on it. */
  setRate(rateUs: number, isExact?: boolean): void;
  isRateExact(): boolean;
  /** True if the user or a program has chosen the rate, so that phases play at that rate too. */
  isRateChosen(): boolean;
  /**
   * The factor by which playback is slower than the requested rate; 1 when the simulation keeps up.
   */
  slowBy(): number;
  /** Sets the loop, or clears it with null. The endpoints may be in either order. */
  setLoop(loop: LoopRange | null): void;
  /** Paces free playback by phases, and slows it between them, until it is called with null. */
  paceBy(source: PhaseSource | null, slowMotion?: SlowMotionSource): void;
  /** False if the phase would play at the plain rate, for example because its skip was stopped. */
  paces(phase: Pick<PacedPhase, 'key' | 'needsRequest'>): boolean;
  skipRequest(): SkipRequest | null;
  /**
   * The idle range that guided pace mode skipped most recently, or null if it has skipped none
   * since playback started.
   */
  skipped(): SkippedRange | null;
  /**
   * Makes a long seek wait until `loading` settles, or for a few seconds. It is for code that reads every
   * event, and would have to simulate again what it missed.
   */
  holdSeekUntil(loading: Promise<unknown>): void;
  /** Ends each seek synchronously until `work` settles, so the page cannot paint in between. */
  withoutSlicing(work: () => Promise<void>): Promise<void>;
}

export interface RunPlayer extends ReadonlyPlayer, RunEditor, TimeControls, Pacing {}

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
  /** The phase lasts at least until this time, as far as is known. */
  readonly earliestEndUs?: Micros;
  /** A skip gives up this long after the earliest end. */
  readonly timeoutUs: Micros;
  /** True if the phase is paced only after `requestSkip`. */
  readonly needsRequest: boolean;
  /** Halfway through a time-lapse, playback runs at its rate for so long, from the next such event. */
  readonly interlude?: { readonly seconds: number; isStart(event: AuroraEvent): boolean };
  /**
   * Returns a predicate that is called with each later event in order, and is true for the one that
   * ends the phase. `readView` returns the view after that event.
   */
  watchForEnd(readView: () => ClusterView): (event: AuroraEvent) => boolean;
}

/** What the user has asked playback to reach: the end of the current wait, or of a repair. */
export type SkipRequest = 'wait' | 'repair';

/** Returns the phase at the player's position, or null to play at the user's rate. */
export type PhaseSource = () => PacedPhase | null;

/** A span of simulated time that stays on screen for at least `seconds`. */
export interface Stretch {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly seconds: number;
}

/** Work that would be too brief to see at the playback rate. */
export interface SlowMotion {
  /** The work that is under way at the player's position. */
  readonly stretches: readonly Stretch[];
  /** A frame or a skip ends at such an event, because it could otherwise pass a whole stretch. */
  mayStart(event: AuroraEvent): boolean;
}

/** Returns null while nothing is to be slowed. */
export type SlowMotionSource = () => SlowMotion | null;

/** How far one step moves: to the adjacent event, key event (`beat`) or commit. */
export type Grain = 'event' | 'beat' | 'commit';
export type StepDirection = 1 | -1;

/** An opening, a seek, a step or an edit of the run. Playback is none of these. */
export interface Jump {
  /** Set if the jump opened the run. */
  readonly openedAt?: Position;
}

export type PauseRequest = 'pause' | 'suspend' | 'resume';

export type PlayerState = 'paused' | 'playing' | 'stepping' | 'seeking';
