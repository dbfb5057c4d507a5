/**
 * The player maps wall-clock time to simulated time. It implements play, pause, step, seek, and
 * undo for a run.
 *
 * `TimelinePlayer` is the entry point, and `playerMachine` holds its mode. `Playhead` moves through
 * the run's timeline, and `PlaybackController` decides how far each frame advances. `FrameLoop`
 * schedules frames and timers. `TaskRunner` runs long operations, such as seeks, in time slices so
 * that the page stays responsive. `create-player.ts` connects the player to the Aurora simulation.
 */

import { createActor } from 'xstate';
import { whyActIsNoOp } from '../../scenario/acts/preconditions.ts';
import { MAX_INTERVENTIONS, type Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { endOfInstant, type Micros, type Position, START_POSITION } from '../../sim/engine/time.ts';
import { type SlicedTask, TIME_SLICE_MS, TimeSlice } from '../clock/sliced-task.ts';
import type { LoopRange } from '../run/playback-bounds.ts';
import type { RunBranch } from '../run/run-history.ts';
import {
  type ActContext,
  appendActs,
  canUndoHistory,
  createRunHistory,
  equivalentPosition,
  hasSameScenarioAndSeed,
  interventionLimitMessage,
  type RunHistory,
  redoHistory,
  repeatHistoryStep,
  replaceRun,
  switchToBranch,
  undoHistory,
} from '../run/run-history.ts';
import type {
  Grain,
  Jump,
  PauseRequest,
  PhaseSource,
  PlayerState,
  RunPlayer,
  SeekProgress,
  SkippedRange,
  SkipRequest,
  SlowMotionSource,
  StepDirection,
  WaitCondition,
} from '../run/run-player.ts';
import type { RunFork, RunTimeline } from '../run/run-timeline.ts';
import { ChangeNotifier } from './change-notifier.ts';
import { FrameLoop, type TickKind } from './frame-loop.ts';
import { PlaybackController, type PlaybackHooks } from './playback-controller.ts';
import { playerMachine } from './player-machine.ts';
import { Playhead, type PlayheadDeps } from './playhead.ts';
import { SeekPacing } from './seek-pacing.ts';
import type { StepGoal } from './step-target.ts';
import { TaskRunner } from './task-runner.ts';

export interface PlayerDeps extends PlaybackHooks, PlayheadDeps {
  reducedMotion(): boolean;
  /** Describes an act for the user. `writer` is the instance that was the writer at `atUs`. */
  describeAct(act: Act, atUs: Micros, writer: ActorId): string;
}

/** Plays a run. This class is the sole owner of the frame loop and of the run's undo history. */
export class TimelinePlayer implements RunPlayer {
  readonly #deps: PlayerDeps;
  readonly #chart = createActor(playerMachine).start();
  readonly #slice: TimeSlice;
  readonly #playhead: Playhead;
  readonly #tasks = new TaskRunner();
  readonly #notifier = new ChangeNotifier();
  readonly #pauses = new Emitter<PauseRequest>();
  readonly subscribeToPauses = this.#pauses.subscribe;
  readonly #frameLoop: FrameLoop;
  readonly #seekPacing: SeekPacing;
  readonly #playback: PlaybackController;
  #steppedBackFrom: number | null = null;
  #history: RunHistory;
  #fault: Error | null = null;
  /**
   * The simulated time at which `suspend` paused playback. Reset to null by `play`, `pause`, and
   * `resume`.
   */
  #suspendedAtUs: number | null = null;
  #hasStepped = false;
  #isSlicing = true;
  #lastJump: Jump = {};
  /** The jump with which the reader arrived, until the reader plays or pauses. */
  #arrival: Jump | null = null;

  constructor(deps: PlayerDeps, run: Run) {
    this.#deps = deps;
    this.#history = createRunHistory(run, 0);
    this.#slice = new TimeSlice(() => deps.frames.now());
    this.#seekPacing = new SeekPacing(deps.frames);
    this.#playhead = new Playhead(deps, this.#slice, run);
    this.#playback = new PlaybackController({
      hooks: deps,
      playhead: this.#playhead,
      run: this.run,
      pause: () => this.#chart.send({ type: 'PAUSE' }),
    });
    this.#frameLoop = new FrameLoop(deps.frames, {
      frame: (nowMs, wallMs) => {
        this.#runSilently(() => this.#onFrame(nowMs, wallMs));
        // The first slice of a skip is not worth a picture.
        if (!this.#tasks.current) this.#notifier.notify();
      },
      still: () =>
        this.#runGuarded(() =>
          this.#startTask(this.#playback.advanceStillFrame(), { plays: true }),
        ),
      slice: () => this.#nextSlice(),
    });
    const onVisibilityChange = (): void => {
      this.#chart.send({ type: deps.frames.isVisible() ? 'SHOW' : 'HIDE' });
      this.#frameLoop.cancelPending();
      this.#frameLoop.schedule(this.#nextTickKind());
    };
    deps.frames.onVisibilityChange(onVisibilityChange);
    onVisibilityChange();
  }

  run = (): Run => this.#history.run;
  position = (): Position => this.#playhead.timeline.position;
  destination = (): Position => this.#playhead.destination;
  shownUs = (): number => this.#playhead.shownUs;
  edge = (): Position => this.#playhead.edge;
  state = (): PlayerState => this.#chart.getSnapshot().value.mode;
  rateUs = (): number => this.#playback.rateUs;
  slowBy = (): number => this.#playhead.slowdown.slowBy();
  view = (): ClusterView => this.#playhead.view();
  count = (): number => this.#playhead.timeline.count;
  hash = (): string => this.#playhead.timeline.hash();
  fault = (): Error | null => this.#fault;
  lostCommitCount = (): number => this.inspect((world) => this.writes().lostCommits.count(world));
  writes = (count?: number) => this.#playhead.timeline.writes(count);
  lifecycles = () => this.#playhead.timeline.lifecycles();
  eventsNewestFirst = (): Iterable<AuroraEvent> => this.#playhead.eventsNewestFirst();
  isAtActLimit = (): boolean => this.#playhead.timeline.applied >= MAX_INTERVENTIONS;
  branches = (): readonly RunBranch[] => this.#history.branches;
  canUndo = (): boolean => canUndoHistory(this.#history);
  canRedo = (): boolean => redoHistory(this.#history) !== null;
  writerAt = (at: Position): ActorId => this.#playhead.writerAt(at);
  landmarks = (): readonly AuroraEvent[] => this.#playhead.landmarks();
  skipped = (): SkippedRange | null => this.#playback.skipped;
  steppedBackFrom = (): number | null => this.#steppedBackFrom;
  loop = (): LoopRange | null => this.#playback.loop;
  scriptEndUs = (): Micros | undefined => this.#playback.scriptEndUs();
  isAtScriptEnd = (): boolean =>
    this.state() === 'paused' && this.#playback.replayPosition() !== null;
  inspect = <Result>(read: (world: World) => Result): Result =>
    this.#playhead.timeline.inspect(read);
  fork = (act: Act | null): RunFork =>
    this.#playhead.timeline.fork(act === null ? [] : [{ at: this.position(), act }]);
  forkBeforeAct = (index: number): World => this.#playhead.timeline.forkBeforeIntervention(index);
  copyBeforeAct = (index: number): RunTimeline => this.#playhead.timeline.copyBeforeAct(index);
  eventAt = (count: number): AuroraEvent | null =>
    count > this.#playhead.edgeCount ? null : this.#playhead.timeline.eventAt(count);
  cachedRange = (): { readonly from: number; readonly to: number } => ({
    from: this.#playhead.timeline.oldestCachedCount,
    to: this.#playhead.edgeCount,
  });

  events(from: Position = START_POSITION, to: Position = this.edge()): readonly AuroraEvent[] {
    return this.#playhead.events(from, to);
  }

  subscribe = (listener: () => void): (() => void) => this.#notifier.subscribe(listener);
  batch = (work: () => void): void => this.#notifier.batch(work);

  withoutSlicing(work: () => Promise<void>): Promise<void> {
    this.#isSlicing = false;
    return work().finally(() => {
      this.#isSlicing = true;
    });
  }

  holdSeekUntil(loading: Promise<unknown>): void {
    if (this.#tasks.current)
      this.#seekPacing.holdUntil(loading, () => this.#frameLoop.schedule(this.#nextTickKind()));
  }

  seekProgress(): SeekProgress | null {
    if (this.state() !== 'seeking') return null;
    const { seekRange } = this.#playhead;
    if (seekRange === null) return { toUs: null, fraction: 0 };
    const { fromUs, toUs } = seekRange;
    return { toUs, fraction: (this.position().timeUs - fromUs) / Math.max(1, toUs - fromUs) };
  }

  settled(): Promise<boolean> {
    return this.#tasks.settled();
  }

  open(run: Run, at: Position = START_POSITION, endUs: Micros | null = null, lockedActs = 0): void {
    this.#runGuarded(() => {
      this.#chart.send({ type: 'JUMP' });
      this.#fault = null;
      // This throws if the run cannot be built, which leaves the previous run in place.
      this.#playhead.openRun(run);
      this.#history = createRunHistory(run, lockedActs);
      this.#lastJump = { openedAt: at };
      this.#playback.onRunOpened(run, at, endUs);
      this.#startTask(this.#playhead.seek(at));
    });
  }

  continueOpening(): void {
    const { openedAt } = this.#lastJump;
    if (openedAt) this.#runGuarded(() => this.#startTask(this.#playhead.seek(openedAt)));
  }

  history = (): RunHistory => this.#history;

  restoreHistory(history: RunHistory, isNew = false): void {
    this.#history = history;
    if (!isNew) this.#lastJump = {};
  }

  keepPlayingAcross(openRun: () => void): void {
    const keepPlaying = this.#shouldKeepPlaying();
    openRun();
    // If the player is still at the end of a scripted run, `openRun` did not switch runs, so do not
    // start playback.
    if (keepPlaying && !this.isAtScriptEnd()) this.#playAfterTask();
  }

  markArrival(): void {
    this.#arrival = this.#lastJump;
  }

  isAsArrived = (): boolean => this.#arrival === this.#lastJump;

  autoplay(): void {
    if (!this.#deps.reducedMotion()) this.#playAfterTask();
  }

  #playAfterTask(): void {
    if (this.#fault !== null) return;
    this.#arrival = null;
    this.#runGuarded(() => {
      if (this.#tasks.current) this.#tasks.current.playsAfter = true;
      else this.#chart.send({ type: 'PLAY' });
    });
  }

  /** True if playback should continue after switching to another run. */
  #shouldKeepPlaying = (): boolean =>
    (this.isPlaying() && !this.isWaiting()) || this.isAtScriptEnd();

  isPlaying = (): boolean => this.state() === 'playing' || !!this.#tasks.current?.playsAfter;

  replaceRun(run: Run, from: Position = START_POSITION, draft?: RunTimeline): void {
    if (draft) this.#playhead.adopt(draft);
    this.#applyHistory(replaceRun(this.#history, run), from);
  }

  seek(to: Position): void {
    this.#jump(() => this.#playhead.seek(to));
  }

  seekUntil(toUs: Micros, predicate?: (event: AuroraEvent) => boolean): void {
    const breakpoint = this.#deps.pausePredicate();
    // Call both predicates without short-circuiting, because they are stateful and must see every
    // event.
    const shouldStop = (event: AuroraEvent): boolean =>
      [breakpoint?.(event), predicate?.(event)].includes(true);
    this.#jump(() =>
      this.#playhead.seekUntil(
        toUs,
        breakpoint || predicate ? shouldStop : null,
        predicate ? null : undefined,
      ),
    );
  }

  step(grain: Grain, direction: StepDirection): void {
    if (direction === 1) this.stepTo(grain);
    else
      this.#startStep(() => {
        this.#fault = null;
        this.#startTask(this.#stepBack(grain), { isStep: true });
      });
  }

  stepTo(target: StepGoal, minDurationMs = 0): void {
    this.#startStep((wasStepping) => {
      if (!wasStepping) this.#startTask(this.#stepForward(target, minDurationMs), { isStep: true });
    });
  }

  /** Completes any step animation in progress, then calls `step`. */
  #startStep(step: (wasStepping: boolean) => void): void {
    // Ignore repeated steps from a held key while the search for a step target is still running.
    if (this.#tasks.current?.isStep) return;
    this.#runGuarded(() => {
      const wasStepping = this.#playhead.isStepping;
      this.#playhead.finishStep();
      this.#chart.send({ type: 'JUMP' });
      this.#playback.onJump();
      this.#lastJump = {};
      step(wasStepping);
    });
  }

  finishStep(): void {
    this.#runGuarded(() => {
      this.#playhead.finishStep();
      this.#chart.send({ type: 'ARRIVE' });
    });
  }

  hasStepped = (): boolean => this.#hasStepped;
  lastJump = (): Jump => this.#lastJump;

  play(): void {
    this.#arrival = null;
    this.#hasStepped = false;
    this.#suspendedAtUs = null;
    this.#runGuarded(() => {
      this.#cancelTask();
      const from = this.#playback.start();
      this.#chart.send({ type: 'PLAY' });
      if (from !== null) this.#startTask(this.#playhead.seek(from), { plays: true });
    });
  }

  playUntil(condition: WaitCondition): void {
    this.#hasStepped = false;
    this.#runGuarded(() => {
      this.#playback.waitFor(condition, this.isWaiting());
      if (this.state() === 'paused') this.#chart.send({ type: 'PLAY' });
    });
  }

  isWaiting = (): boolean => (this.isPlaying() || this.#isSuspended()) && this.#playback.isWaiting;

  suspend(): void {
    this.#pauses.emit('suspend');
    if (this.state() !== 'playing') return;
    this.#suspendedAtUs = this.shownUs();
    this.#pause();
  }

  resume(): void {
    this.#pauses.emit('resume');
    const wasSuspended = this.#isSuspended();
    this.#suspendedAtUs = null;
    if (wasSuspended) this.#runGuarded(() => this.#chart.send({ type: 'PLAY' }));
  }

  #isSuspended = (): boolean => this.state() === 'paused' && this.#suspendedAtUs === this.shownUs();

  pause(): void {
    this.#pauses.emit('pause');
    this.#arrival = null;
    this.#suspendedAtUs = null;
    this.#pause();
  }

  #pause(): void {
    this.#runGuarded(() => {
      this.#cancelTask();
      this.#chart.send({ type: 'PAUSE' });
      this.#playback.onPause();
    });
  }

  setRate(rateUs: number, isExact = false): void {
    this.#runGuarded(() => this.#playback.setRate(rateUs, isExact));
  }

  isRateExact = (): boolean => this.#playback.isRateExact;
  isRateChosen = (): boolean => this.#playback.isRateChosen;
  paces: RunPlayer['paces'] = (phase) => this.#playback.paces(phase);
  skipRequest = (): SkipRequest | null => this.#playback.skipRequest;

  requestSkip(request: SkipRequest): void {
    this.#playback.requestSkip(request);
    this.play();
  }

  paceBy(source: PhaseSource | null, slowMotion?: SlowMotionSource): void {
    this.#playback.paceBy(source, slowMotion);
  }

  setLoop(loop: LoopRange | null): void {
    this.#runGuarded(() => this.#playback.setLoop(loop));
  }

  intervene(act: Act): string {
    return this.#applyAct(act);
  }

  executeAct(act: Act): string {
    return this.#applyAct(act, endOfInstant(this.position().timeUs));
  }

  #applyAct(act: Act, to?: Position): string {
    const at = this.position();
    if (this.isAtActLimit()) return interventionLimitMessage();
    const noOpReason = whyActIsNoOp(() => this.#viewAfterImmediateEvents(at.timeUs), act);
    if (noOpReason !== null) return noOpReason;
    this.interveneAll([{ at, act }], to);
    return this.#describeIntervention({ at, act });
  }

  interveneAll(added: readonly Intervention[], to?: Position): void {
    const { applied } = this.#playhead.timeline;
    const context = { at: this.position(), applied, ...this.#branchContext() };
    this.#applyHistory(appendActs(this.#history, added, context), START_POSITION, to);
  }

  /**
   * Returns the cluster view after all events at `timeUs`, computed on a fork. While the player is
   * paused, the immediate effects of the previous act may still be pending.
   */
  #viewAfterImmediateEvents(timeUs: Micros): ClusterView {
    const fork = this.fork(null);
    while (fork.nextUs() === timeUs) fork.step();
    return fork.view();
  }

  /**
   * Returns what the history needs to save the current run as a branch: the furthest position
   * reached, and a function that describes acts for the branch title.
   */
  #branchContext(): Pick<ActContext, 'edge' | 'describe'> {
    return { edge: this.edge(), describe: this.#describeIntervention };
  }

  #describeIntervention = ({ act, at }: Intervention): string =>
    this.#deps.describeAct(act, at.timeUs, this.writerAt(at));

  undo(times = 1): boolean {
    this.#cancelWait();
    return this.#applyHistory(repeatHistoryStep(undoHistory, this.#history, times));
  }

  redo(times = 1): boolean {
    this.#cancelWait();
    return this.#applyHistory(repeatHistoryStep(redoHistory, this.#history, times));
  }

  switchToBranch(branch: number): boolean {
    this.#cancelWait();
    return this.#applyHistory(switchToBranch(this.#history, branch, this.#branchContext()));
  }

  /**
   * Stops waiting for an event, because a change of history may remove the act that would cause it.
   */
  #cancelWait(): void {
    if (this.isWaiting()) this.pause();
  }

  #jump(createTask: () => SlicedTask<unknown>): void {
    this.#runGuarded(() => {
      this.#chart.send({ type: 'JUMP' });
      this.#fault = null;
      this.#playback.onJump();
      this.#lastJump = {};
      this.#startTask(createTask());
    });
  }

  *#stepBack(grain: Grain): SlicedTask {
    const undone = this.count();
    yield* this.#playhead.stepBack(grain);
    this.#steppedBackFrom = undone > 0 ? undone : null;
  }

  *#stepForward(target: StepGoal, minDurationMs: number): SlicedTask {
    const found = yield* this.#playhead.startStep(target, this.rateUs(), minDurationMs);
    if (!found) this.#deps.onNothingAhead(typeof target === 'string' ? target : 'beat');
    else if (this.#deps.reducedMotion()) this.#playhead.finishStep();
    else this.#chart.send({ type: 'STEP' });
  }

  /**
   * Switches to the run in `history`, or returns false if `history` is null. If the scenario and
   * seed are unchanged, replays to `to`, which defaults to the current position. Otherwise, opens
   * the run at `from`.
   */
  #applyHistory(
    history: RunHistory | null,
    from: Position = START_POSITION,
    to?: Position,
  ): boolean {
    if (history === null) return false;
    this.#lastJump = {};
    this.#runGuarded(() => {
      this.#fault = null;
      if (!hasSameScenarioAndSeed(this.#history.run, history.run)) {
        const plays = this.#shouldKeepPlaying();
        this.#chart.send({ type: 'JUMP' });
        this.#playhead.openRun(history.run);
        this.#history = history;
        this.#playback.onScenarioChanged();
        if (plays) this.#chart.send({ type: 'PLAY' });
        this.#startTask(this.#playhead.seek(from), { plays });
        return;
      }
      if (this.#playhead.isStepping) this.#chart.send({ type: 'JUMP' });
      const before = this.#history.run;
      this.#playback.resetPacing();
      this.#history = history;
      const { applied } = this.#playhead.timeline;
      const at = to ?? equivalentPosition(before, history.run, { at: this.position(), applied });
      const plays = this.isPlaying();
      this.#startTask(this.#playhead.replayWithRun(history.run, at), { plays });
    });
    return true;
  }

  /**
   * Replaces the current task and runs the new task's first slice. If `plays` is true, playback
   * continues when the task finishes.
   */
  #startTask(task: SlicedTask<unknown>, { plays: playsAfter = false, isStep = false } = {}): void {
    this.#hasStepped = isStep;
    this.#tasks.start({ work: task, playsAfter, isStep });
    this.#runSlice();
    if (this.#tasks.current) this.#seekPacing.onSeekStart();
  }

  #runSlice(): void {
    this.#slice.start(this.#isSlicing ? TIME_SLICE_MS : Infinity);
    const playsAfter = this.#tasks.current?.playsAfter;
    const done = this.#tasks.runSlice();
    if (done) {
      if (this.state() === 'seeking') this.#chart.send({ type: playsAfter ? 'PLAY' : 'FOUND' });
      return;
    }
    this.#chart.send({ type: 'SEEK' });
    // Cancel any pending animation frame, so that the next slice can be scheduled instead.
    this.#frameLoop.cancelPending();
  }

  /** Cancels the current task or step and leaves the playhead at the position it has reached. */
  #cancelTask(): void {
    this.#tasks.cancel();
    this.#playhead.cancel();
  }

  /**
   * Runs `work`, then schedules the next tick and notifies subscribers. All entry points use this,
   * so that an engine error pauses the player instead of crashing the page.
   */
  #runGuarded(work: () => void): void {
    this.#runSilently(work);
    this.#notifier.notify();
  }

  #runSilently(work: () => void): void {
    this.#steppedBackFrom = null;
    try {
      work();
    } catch (error) {
      this.#fault = error instanceof Error ? error : new Error(String(error));
      this.#cancelTask();
      this.#playhead.syncShownTime();
      this.#chart.send({ type: 'PAUSE' });
    }
    this.#frameLoop.schedule(this.#nextTickKind());
  }

  #nextTickKind(): TickKind | null {
    const chart = this.#chart.getSnapshot();
    const busy = this.#tasks.current !== null;
    // Playback stops while the page is hidden, but a task continues because a caller may be
    // awaiting it.
    if (!chart.hasTag('moving') || !(chart.hasTag('seen') || busy)) return null;
    if (busy) return this.#seekPacing.isHeldAt(this.count()) ? null : 'slice';
    return this.#deps.reducedMotion() ? 'still' : 'frame';
  }

  #onFrame(nowMs: number, wallMs: number): void {
    if (this.#playhead.isStepping) {
      if (this.#playhead.animateStep(nowMs)) this.#chart.send({ type: 'ARRIVE' });
      return;
    }
    this.#slice.start();
    const task = this.#playback.advanceFrame(wallMs);
    if (task !== null) this.#startTask(task, { plays: true });
  }

  /**
   * Runs the next slice of a long task. Notifications are throttled, because rendering after every
   * slice would take most of the time.
   */
  #nextSlice(): void {
    this.#runSilently(() => this.#runSlice());
    this.#seekPacing.showIfDue(!this.#tasks.current, () => this.#notifier.notify());
  }
}
