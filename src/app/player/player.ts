import { createActor } from 'xstate';
import { whyActIsNoOp } from '../../scenario/acts/already.ts';
import { MAX_INTERVENTIONS, type Run, type Scenario } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { endOfInstant, type Micros, type Position, START_POSITION } from '../../sim/engine/time.ts';
import { type SlicedTask, TimeSlice } from '../clock/errand.ts';
import type { Frames } from '../clock/frames.ts';
import type { Direction, Grain, PlayerState } from '../run/contract.ts';
import type { Loop } from '../run/course.ts';
import {
  acted,
  begunAnew,
  freshHistory,
  momentIn,
  type Present,
  type RunHistory,
  redoable,
  redone,
  repeated,
  runFullMessage,
  sameWorld,
  switched,
  undoable,
  undone,
} from '../run/run-history.ts';
import type { Awaited, Branch, RunPlayer, Seeking, Skipped } from '../run/run-player.ts';
import type { Fork, OpenTimeline } from '../run/run-timeline.ts';
import { Audience } from './audience.ts';
import { FrameLoop, type Turn } from './frame-loop.ts';
import { playerMachine } from './player-machine.ts';
import { Playhead } from './playhead.ts';
import { Running } from './running.ts';
import type { Goal, Grains } from './step-target.ts';
import { TaskRunner } from './under-way.ts';

/** A long way is shown this often. */
const SEEN_EVERY_MS = 250;

export interface PlayerParts {
  readonly open: OpenTimeline;
  readonly frames: Frames;
  readonly grains: Grains;
  scenarios(): readonly Scenario[];
  /** Which events stop playing; null when nobody asked for that. */
  pauseAt(): ((event: AuroraEvent) => boolean) | null;
  reducedMotion(): boolean;
  /** Whether stretches in which nothing worth telling happens are shortened. */
  guided(): boolean;
  /** Called whenever a part of a long way has been computed. */
  computed(): void;
  /** What was done, in words; `writer` is who was the writer then. */
  describeAct(act: Act, atUs: Micros, writer: ActorId): string;
  /** A step found nothing to go to: of that grain, nothing is on its way. */
  nothingAhead(grain: Grain): void;
}

/** Plays a run: the only owner of the frame loop and of the run's history. */
export class TimelinePlayer implements RunPlayer {
  readonly #parts: PlayerParts;
  readonly #chart = createActor(playerMachine).start();
  readonly #slice: TimeSlice;
  readonly #head: Playhead;
  readonly #tasks = new TaskRunner();
  readonly #audience = new Audience();
  readonly #loop: FrameLoop;
  readonly #running: Running;
  #undid: number | null = null;
  #history: RunHistory;
  #fault: Error | null = null;
  /** The time at which `suspend` paused playback; null once anything else has played or paused it. */
  #suspendedAtUs: number | null = null;
  /** When a long way was shown last. */
  #shownMs = 0;

  constructor(parts: PlayerParts, run: Run) {
    this.#parts = parts;
    this.#history = freshHistory(run, 0);
    this.#slice = new TimeSlice(() => parts.frames.now());
    this.#head = new Playhead(parts.open, parts.grains, this.#slice, run);
    this.#running = new Running({
      ...parts,
      head: this.#head,
      run: this.run,
      pause: () => this.#chart.send({ type: 'PAUSE' }),
    });
    this.#loop = new FrameLoop(parts.frames, {
      frame: (nowMs, wallMs) => this.#do(() => this.#frame(nowMs, wallMs)),
      still: () => this.#do(() => this.#begin(this.#running.still(), { plays: true })),
      slice: () => this.#nextSlice(),
    });
    const watch = (): void => {
      this.#chart.send({ type: parts.frames.visible() ? 'SHOW' : 'HIDE' });
      this.#loop.forget();
      this.#loop.schedule(this.#turn());
    };
    parts.frames.onVisibility(watch);
    watch();
  }

  run = (): Run => this.#history.run;
  position = (): Position => this.#head.timeline.position;
  shownUs = (): number => this.#head.shownUs;
  edge = (): Position => this.#head.seen;
  state = (): PlayerState => this.#chart.getSnapshot().value.mode;
  rateUs = (): number => this.#running.rateUs;
  slowBy = (): number => this.#head.pace.slowBy();
  view = (): ClusterView => this.#head.view();
  count = (): number => this.#head.timeline.count;
  hash = (): string => this.#head.timeline.hash();
  fault = (): Error | null => this.#fault;
  scenarios = (): readonly Scenario[] => this.#parts.scenarios();
  branches = (): readonly Branch[] => this.#history.branches;
  canUndo = (): boolean => undone(this.#history) !== null;
  canRedo = (): boolean => redone(this.#history) !== null;
  writerAt = (at: Position): ActorId => this.#head.writerAt(at);
  landmarks = (): readonly AuroraEvent[] => this.#head.landmarks();
  skipped = (): Skipped | null => this.#running.skipped;
  undid = (): number | null => this.#undid;
  loop = (): Loop | null => this.#running.loop;
  replays = (): boolean => this.state() === 'paused' && this.#running.beginning() !== null;
  undoList = (): readonly string[] => undoable(this.#history, this.#describeIntervention);
  redoList = (): readonly string[] => redoable(this.#history, this.#describeIntervention);
  see = <Seen>(look: (world: World) => Seen): Seen => this.#head.timeline.see(look);
  fork = (act: Act | null): Fork =>
    this.#head.timeline.fork(act === null ? [] : [{ at: this.position(), act }]);
  eventAt = (count: number): AuroraEvent | null =>
    count > this.#head.seenCount ? null : this.#head.timeline.eventAt(count);
  cachedRange = (): { readonly from: number; readonly to: number } => ({
    from: this.#head.timeline.oldestCachedCount,
    to: this.#head.seenCount,
  });

  events(from: Position = START_POSITION, to: Position = this.edge()): readonly AuroraEvent[] {
    return this.#head.events(from, to);
  }

  subscribe = (listener: () => void): (() => void) => this.#audience.subscribe(listener);
  together = (work: () => void): void => this.#audience.together(work);

  seeking(): Seeking | null {
    if (this.state() !== 'seeking') return null;
    const { seekRange } = this.#head;
    if (seekRange === null) return { toUs: null, part: 0 };
    const { fromUs, toUs } = seekRange;
    return { toUs, part: (this.position().timeUs - fromUs) / Math.max(1, toUs - fromUs) };
  }

  settled(): Promise<boolean> {
    return this.#tasks.settled();
  }

  open(run: Run, at: Position = START_POSITION, endUs: Micros | null = null, lockedActs = 0): void {
    this.#do(() => {
      this.#chart.send({ type: 'JUMP' });
      this.#fault = null;
      // A run that cannot be built throws here, and the old one stays.
      this.#head.openRun(run);
      this.#history = freshHistory(run, lockedActs);
      this.#running.opened(run, at, endUs);
      this.#begin(this.#head.seek(at));
    });
  }

  give(lockedActs: number): void {
    this.#history = { ...this.#history, lockedActs };
  }

  goOnIn(turn: () => void): void {
    const goesOn = this.#goesOn();
    turn();
    // Nothing was turned to where a script still stands at its end.
    if (!goesOn || this.#fault !== null || this.replays()) return;
    this.#do(() => {
      if (this.#tasks.busy) this.#tasks.playAfterwards();
      else this.#chart.send({ type: 'PLAY' });
    });
  }

  /** Whether somebody who turns to another run expects time to run there. */
  #goesOn = (): boolean => (this.plays() && !this.awaits()) || this.replays();

  plays = (): boolean => this.state() === 'playing' || this.#tasks.plays;

  beginAnew(run: Run, from: Position = START_POSITION): void {
    this.#become(begunAnew(this.#history, run), from);
  }

  seek(to: Position): void {
    this.#jump(() => this.#head.seek(to));
  }

  seekStop(toUs: Micros, comes?: (event: AuroraEvent) => boolean): void {
    const breakpoint = this.#parts.pauseAt();
    // Each looks at every event: it keeps count of what it saw.
    const stops = (event: AuroraEvent): boolean =>
      [breakpoint?.(event), comes?.(event)].includes(true);
    this.#jump(() => this.#head.seekStop(toUs, breakpoint || comes ? stops : null));
  }

  seekEdge(): void {
    this.seek(this.edge());
  }

  step(grain: Grain, direction: Direction): void {
    if (direction === 1) this.stepTo(grain);
    else
      this.#leave(() => {
        this.#fault = null;
        this.#begin(this.#stepBack(grain), { isStep: true });
      });
  }

  stepTo(goal: Goal): void {
    this.#leave((wasStepping) => {
      if (!wasStepping) this.#begin(this.#stepForward(goal), { isStep: true });
    });
  }

  /** Takes a step from where the one under way, if any, would have ended. */
  #leave(step: (wasStepping: boolean) => void): void {
    // A key held down does not make a long look begin anew.
    if (this.#tasks.isStep) return;
    this.#do(() => {
      const wasStepping = this.#head.stepping;
      this.#head.finishStep();
      this.#chart.send({ type: 'JUMP' });
      this.#running.jumped();
      step(wasStepping);
    });
  }

  finishStep(): void {
    this.#do(() => {
      this.#head.finishStep();
      this.#chart.send({ type: 'ARRIVE' });
    });
  }

  play(): void {
    this.#suspendedAtUs = null;
    this.#do(() => {
      this.#abandon();
      const from = this.#running.begin();
      this.#chart.send({ type: 'PLAY' });
      if (from !== null) this.#begin(this.#head.seek(from), { plays: true });
    });
  }

  playFor(awaited: Awaited): void {
    this.#do(() => {
      this.#running.await(awaited, this.awaits());
      if (this.state() === 'paused') this.#chart.send({ type: 'PLAY' });
    });
  }

  awaits = (): boolean => (this.plays() || this.#isSuspended()) && this.#running.awaits;

  suspend(): void {
    if (this.state() !== 'playing') return;
    this.#suspendedAtUs = this.shownUs();
    this.#pause();
  }

  resume(): void {
    const wasSuspended = this.#isSuspended();
    this.#suspendedAtUs = null;
    if (wasSuspended) this.#do(() => this.#chart.send({ type: 'PLAY' }));
  }

  #isSuspended = (): boolean => this.state() === 'paused' && this.#suspendedAtUs === this.shownUs();

  pause(): void {
    this.#suspendedAtUs = null;
    this.#pause();
  }

  #pause(): void {
    this.#do(() => {
      this.#abandon();
      this.#chart.send({ type: 'PAUSE' });
      this.#head.pace.reset();
    });
  }

  setRate(rateUs: number): void {
    this.#do(() => this.#running.setRate(rateUs));
  }

  setLoop(loop: Loop | null): void {
    this.#do(() => this.#running.setLoop(loop));
  }

  intervene(act: Act): string {
    return this.#act(act);
  }

  carryOut(act: Act): string {
    return this.#act(act, endOfInstant(this.position().timeUs));
  }

  #act(act: Act, to?: Position): string {
    const at = this.position();
    const { applied } = this.#head.timeline;
    if (applied >= MAX_INTERVENTIONS) return runFullMessage();
    const already = whyActIsNoOp(() => this.#withAllDone(at.timeUs), act);
    if (already !== null) return already;
    this.#become(
      acted(this.#history, act, { at, applied, ...this.#leaving() }),
      START_POSITION,
      to,
    );
    return this.#describeIntervention({ at, act });
  }

  /** What an act brings about arrives within its own microsecond, and time may stand since the last one. */
  #withAllDone(timeUs: Micros): ClusterView {
    const here = this.fork(null);
    while (here.nextUs() === timeUs) here.step();
    return here.view();
  }

  /** What is left is called by what was done, and to whom as they were called then. */
  #leaving(): Pick<Present, 'edge' | 'describe'> {
    return { edge: this.edge(), describe: this.#describeIntervention };
  }

  #describeIntervention = ({ act, at }: Intervention): string =>
    this.#parts.describeAct(act, at.timeUs, this.writerAt(at));

  undo(times = 1): boolean {
    this.#stopAwaiting();
    return this.#become(repeated(undone, this.#history, times));
  }

  redo(times = 1): boolean {
    this.#stopAwaiting();
    return this.#become(repeated(redone, this.#history, times));
  }

  switchTo(branch: number): boolean {
    this.#stopAwaiting();
    return this.#become(switched(this.#history, branch, this.#leaving()));
  }

  /** What is waited for may be taken back. */
  #stopAwaiting(): void {
    if (this.awaits()) this.pause();
  }

  #jump(createTask: () => SlicedTask<unknown>): void {
    this.#do(() => {
      this.#chart.send({ type: 'JUMP' });
      this.#fault = null;
      this.#running.jumped();
      this.#begin(createTask());
    });
  }

  *#stepBack(grain: Grain): SlicedTask {
    const undone = this.count();
    yield* this.#head.back(grain);
    this.#undid = undone > 0 ? undone : null;
  }

  *#stepForward(goal: Goal): SlicedTask {
    const found = yield* this.#head.beginStep(goal, this.rateUs());
    if (!found) this.#parts.nothingAhead(typeof goal === 'string' ? goal : 'beat');
    else if (this.#parts.reducedMotion()) this.#head.finishStep();
    else this.#chart.send({ type: 'STEP' });
  }

  /** Puts another run in place of the present one: at the same moment or at `to`; at `from` when it is another world. */
  #become(history: RunHistory | null, from: Position = START_POSITION, to?: Position): boolean {
    if (history === null) return false;
    this.#do(() => {
      this.#fault = null;
      if (!sameWorld(this.#history.run, history.run)) {
        const plays = this.#goesOn();
        this.#chart.send({ type: 'JUMP' });
        this.#head.openRun(history.run);
        this.#history = history;
        this.#running.leftWorld();
        if (plays) this.#chart.send({ type: 'PLAY' });
        this.#begin(this.#head.seek(from), { plays });
        return;
      }
      if (this.#head.stepping) this.#chart.send({ type: 'JUMP' });
      const before = this.#history.run;
      this.#history = history;
      const { applied } = this.#head.timeline;
      const at = to ?? momentIn(before, history.run, { at: this.position(), applied });
      const plays = this.plays();
      this.#begin(this.#head.rerun(history.run, at), { plays });
    });
    return true;
  }

  /** Does the first slice of something in place of what is under way; `plays`: time runs on afterwards. */
  #begin(task: SlicedTask<unknown>, { plays = false, isStep = false } = {}): void {
    this.#tasks.begin(task, { plays, isStep });
    this.#goOn();
  }

  /** Does one slice of what is under way. */
  #goOn(): void {
    this.#slice.begin();
    const { plays } = this.#tasks;
    const done = this.#tasks.goOn();
    this.#parts.computed();
    if (done) {
      if (this.state() === 'seeking') this.#chart.send({ type: plays ? 'PLAY' : 'FOUND' });
      return;
    }
    this.#chart.send({ type: 'SEEK' });
    // Whatever frame was asked for, for another purpose, is not the one wanted now.
    this.#loop.forget();
  }

  /** Ends what is under way where it is. */
  #abandon(): void {
    this.#tasks.end();
    this.#head.abandon();
  }

  /** Every way in from outside: contradictions of the engine stop the player and not the page. */
  #do(work: () => void, shown = true): void {
    this.#undid = null;
    try {
      work();
    } catch (error) {
      this.#fault = error instanceof Error ? error : new Error(String(error));
      this.#abandon();
      this.#head.halt();
      this.#chart.send({ type: 'PAUSE' });
    }
    this.#loop.schedule(this.#turn());
    if (shown || !this.#tasks.busy) this.#audience.notify();
  }

  /** What is to come: something if, and only if, it moves and somebody can see it. */
  #turn(): Turn | null {
    const chart = this.#chart.getSnapshot();
    const { busy } = this.#tasks;
    // Somebody waits for a long way to end, whether or not they look.
    if (!chart.hasTag('moving') || !(chart.hasTag('seen') || busy)) return null;
    if (busy) return 'slice';
    return this.#parts.reducedMotion() ? 'still' : 'frame';
  }

  #frame(nowMs: number, wallMs: number): void {
    if (this.#head.stepping) {
      if (this.#head.showStep(nowMs)) this.#chart.send({ type: 'ARRIVE' });
      return;
    }
    this.#slice.begin();
    const instead = this.#running.pass(wallMs);
    if (instead !== null) this.#begin(instead, { plays: true });
  }

  /** A slice of a long way: drawing every one of them would take most of the time. */
  #nextSlice(): void {
    const nowMs = this.#parts.frames.now();
    const shown = nowMs - this.#shownMs >= SEEN_EVERY_MS;
    if (shown) this.#shownMs = nowMs;
    this.#do(() => this.#goOn(), shown);
  }
}
