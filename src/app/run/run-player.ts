import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { LoopRange } from './playback-bounds.ts';
import type { Player } from './player-interface.ts';
import type { RunFork } from './run-timeline.ts';

/** A run left behind when its past was changed: it can be returned to. */
export interface RunBranch {
  readonly id: number;
  readonly run: Run;
  readonly leftAt: Position;
  /** Named by the first act in which it differs. */
  readonly title: string;
}

/** A long way under way. */
export interface SeekProgress {
  /** Where it leads; null while the end of a step is being looked for. */
  readonly toUs: Micros | null;
  /** How much of it is done, from 0 to 1. */
  readonly fraction: number;
}

/** A stretch that guided pace did not show. */
export interface SkippedRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Something that time runs for, by itself. */
export interface WaitCondition {
  /** Reads every event in order; true for the one that was waited for. */
  matches(event: AuroraEvent): boolean;
  /** The time at which waiting ends. It may change while one waits. */
  deadlineUs(): Micros;
  /** It has not come. */
  onTimeout(): void;
}

/** The player as the page's own parts see it: the contract and what only they need. */
export interface RunPlayer extends Player {
  /** The same as in the contract; so many acts belong to the run itself, and undo leaves them. */
  open(run: Run, at?: Position, endUs?: Micros | null, lockedActs?: number): void;
  /** So many acts of the run belong to it: undo leaves them. */
  lockActs(lockedActs: number): void;
  /** Turns to another run. Where time ran, or had come to the end of a script, it runs there, too. */
  keepPlayingAcross(openRun: () => void): void;
  /** Begins another run in place of this one, at its beginning or `from` a moment, and goes on in it; undo leads back to this one's beginning. */
  replaceRun(run: Run, from?: Position): void;
  /** Intervenes, and goes on to all that the act brings about at once: that comes in later events of its microsecond. */
  executeAct(act: Act): string;
  /** Plays until something has come, and pauses there; whatever else was waited for, for that too. */
  playUntil(condition: WaitCondition): void;
  /** Whether time runs, or will as soon as a long way is done. */
  isPlaying(): boolean;
  /** Whether time runs only until something has come. */
  isWaiting(): boolean;
  /** Pauses without giving up what playback is waiting for. */
  suspend(): void;
  /** Undoes `suspend`, unless playback was paused or moved meanwhile. */
  resume(): void;
  /** Does several things one after the other, of which only what came of them is shown. */
  batch(work: () => void): void;
  /** How many times slower than asked the simulation runs; 1 when it keeps up. */
  slowBy(): number;
  /** A step forward to an event that somebody describes. */
  stepTo(isTarget: (event: AuroraEvent) => boolean): void;
  /** Completes a step under way at once, as pressing the key again does. */
  finishStep(): void;
  /** Goes straight to the event that would stop playing, or to one that `comes` describes, or to a time before it. */
  seekUntil(toUs: Micros, predicate?: (event: AuroraEvent) => boolean): void;
  /** Goes to the furthest position computed. */
  seekEdge(): void;
  /** What guided pace skipped last since time began to run; null when nothing was. */
  skipped(): SkippedRange | null;
  /** True at the very end of a script: playing begins it anew. */
  isAtScriptEnd(): boolean;
  /** The stretch that is played again and again; null when none is. */
  loop(): LoopRange | null;
  /** Ends in either order; null to play on. */
  setLoop(loop: LoopRange | null): void;
  /** The number of the event that the last step back undid; null when something else was done since. */
  steppedBackFrom(): number | null;
  /** What undo would take back, the newest first, in words. */
  undoLabels(): readonly string[];
  /** What redo would bring back, the next first. */
  redoLabels(): readonly string[];
  /** The same as that many times undo, or redo. */
  undo(times?: number): boolean;
  redo(times?: number): boolean;
  /** How far a long way has come; null when none is under way. */
  seekProgress(): SeekProgress | null;
  /** Comes true when nothing is under way any more: whether it got there, or was ended by something else. */
  settled(): Promise<boolean>;
  /** Runs left by changing their past, newest first, at most eight. */
  branches(): readonly RunBranch[];
  /** Returns to a branch at the moment it was left; the present run becomes a branch. */
  switchToBranch(branch: number): boolean;
  /** The event with this number, if its account is kept. */
  eventAt(count: number): AuroraEvent | null;
  /** The range of events whose accounts are kept: from, to, both included; empty when to < from. */
  cachedRange(): { readonly from: number; readonly to: number };
  /** Who the writer was at a position that has been computed: whoever opened the volume last. */
  writerAt(at: Position): ActorId;
  /**
   * Events up to the present position whose accounts are never let go of, oldest first: those by which
   * somebody became the writer, and those by which pages came to whom they belong to.
   */
  landmarks(): readonly AuroraEvent[];
  /** Reads of the present moment what its view does not tell. */
  inspect<T>(read: (kernel: World) => T): T;
  /**
   * The present moment once more, with an act done or with nothing done, and nothing that was planned for
   * later: it can be played on without anybody's run, past or address changing.
   */
  fork(act: Act | null): RunFork;
  /** The engine contradicted itself; the run stands where it was noticed. Cleared by going elsewhere. */
  fault(): Error | null;
}
