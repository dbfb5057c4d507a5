import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { findNewWriter } from '../../sim/aurora/narration/writer-change.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
  START_POSITION,
} from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { EVENTS_PER_CLOCK_CHECK, type SlicedTask, type TimeSlice } from '../clock/sliced-task.ts';
import type { Grain, SkippedRange } from '../run/run-player.ts';
import type { PreparedTimelines, RunTimeline, TimelineFactory } from '../run/run-timeline.ts';
import { SlowdownMeter, stepAnimationMs } from './playback.ts';
import {
  type EventClassifier,
  findNextStepTarget,
  findPreviousStepTarget,
  type StepGoal,
} from './step-target.ts';

/**
 * A step animation, which moves the displayed time to `target` over `durationMs` of wall-clock
 * time.
 */
interface StepAnimation {
  readonly target: Position;
  readonly fromUs: number;
  readonly durationMs: number;
  elapsedMs: number;
  /** The wall-clock time of the previous frame, or null if the next one starts the clock. */
  lastFrameMs: number | null;
}

/**
 * A checkpoint taken before a forward step, so that stepping back restores the exact state without
 * recomputation.
 */
interface StepOrigin {
  readonly at: Position;
  readonly count: number;
  readonly shownUs: number;
  readonly restore: () => void;
}

/** The maximum number of forward steps that can be reversed without recomputation. */
const MAX_STEP_ORIGINS = 64;

/** Returns true if the player should stop after the event. A null predicate never stops. */
export type StopPredicate = ((event: AuroraEvent) => boolean) | null;

/** The start and end of a seek that spans several time slices. */
interface SeekRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** The exact target, unless the seek may stop early. */
  readonly to?: Position;
}

interface SkipLimits {
  /**
   * How much simulated time before the key event the skip ends, so that the user sees what leads up
   * to the event.
   */
  readonly leadInUs: number;
  readonly minSkipUs: number;
  /** The latest time at which the skip may end. */
  readonly limitUs: number;
}

interface SkipResult extends SkippedRange {
  /** True if the skip ended early at an event that matched the stop predicate. */
  readonly stopped: boolean;
}

export interface PlayheadDeps {
  readonly open: TimelineFactory;
  readonly eventClassifier: EventClassifier;
  readonly frames: FrameScheduler;
  readonly prepared?: PreparedTimelines | undefined;
}

/**
 * Tracks the current position in a run and the displayed time, which lies between that position and
 * the next event.
 */
export class Playhead {
  readonly slowdown = new SlowdownMeter();
  readonly #deps: PlayheadDeps;
  /** The computation budget for the current frame. The caller starts it. */
  readonly #slice: TimeSlice;
  #timeline: RunTimeline;
  /** The timeline that `adopt` last replaced. A return to its run needs no simulation. */
  #replaced: RunTimeline | null = null;
  #shownUs = 0;
  /**
   * The furthest position displayed so far. Events that a step computes while looking ahead do not
   * count.
   */
  #edge: Position = START_POSITION;
  #edgeCount = 0;
  #stepAnimation: StepAnimation | null = null;
  #origins: readonly StepOrigin[] = [];
  #view: ClusterView | null = null;
  #viewCount = -1;
  #seekRange: SeekRange | null = null;

  constructor(deps: PlayheadDeps, slice: TimeSlice, run: Run) {
    this.#deps = deps;
    this.#slice = slice;
    this.#timeline = deps.open(run);
    // The time in a hidden tab does not count toward an animation.
    deps.frames.onVisibilityChange(() => {
      if (this.#stepAnimation) this.#stepAnimation.lastFrameMs = null;
    });
  }

  get timeline(): RunTimeline {
    return this.#timeline;
  }
  get shownUs(): number {
    return this.#shownUs;
  }
  get edge(): Position {
    return this.#edge;
  }
  get edgeCount(): number {
    return this.#edgeCount;
  }
  /**
   * The range of the seek in progress. Null if there is no seek, or if its target has not been
   * found yet.
   */
  get seekRange(): SeekRange | null {
    return this.#seekRange;
  }
  get isStepping(): boolean {
    return this.#stepAnimation !== null;
  }

  get destination(): Position {
    return this.#stepAnimation?.target ?? this.#seekRange?.to ?? this.#timeline.position;
  }

  /** The target time of the step in progress, or the displayed time if there is no such step. */
  get targetUs(): number {
    return this.#stepAnimation?.target.timeUs ?? this.#shownUs;
  }

  view(): ClusterView {
    if (this.#view === null || this.#viewCount !== this.#timeline.count) {
      this.#view = this.#timeline.view();
      this.#viewCount = this.#timeline.count;
    }
    return this.#view;
  }

  events(from: Position, to: Position): readonly AuroraEvent[] {
    const end = comparePositions(to, this.#edge) < 0 ? to : this.#edge;
    return this.#timeline.eventsBetween({ timeUs: from.timeUs, n: from.n - 1 }, end);
  }

  *eventsNewestFirst(): Iterable<AuroraEvent> {
    for (let count = this.#timeline.count; count > 0; count--) {
      const event = this.#timeline.eventAt(count);
      if (event === null) return;
      yield event;
    }
  }

  writerAt(at: Position): ActorId {
    const { landmarks } = this.#timeline;
    const last = landmarks.findLast(
      (event) => comparePositions(event, at) <= 0 && findNewWriter(event) !== null,
    );
    return (last && findNewWriter(last)) ?? INITIAL_WRITER_ID;
  }

  /** Returns the landmark events (major cluster changes) up to the current position. */
  landmarks(): readonly AuroraEvent[] {
    const { landmarks, count } = this.#timeline;
    return landmarks.filter((event) => event.count <= count);
  }

  /** Switches to the start of another run. */
  openRun(run: Run): void {
    this.#timeline = this.#deps.open(run);
    this.#replaced = null;
    this.#resetCaches();
    this.syncShownTime();
  }

  /** Switches to a copy of the timeline. The caller must then replay to a position. */
  adopt(copy: RunTimeline): void {
    copy.listener = this.#timeline.listener;
    this.#replaced = this.#timeline;
    this.#timeline = copy;
  }

  /** Skips the events on the way to `to` that were simulated in advance. The caller must then seek. */
  #skipPrepared(to: Position): void {
    const prepared = this.#deps.prepared?.(this.#timeline, to);
    if (!prepared) return;
    prepared.listener = this.#timeline.listener;
    this.#timeline = prepared;
    this.#origins = [];
  }

  #seekAtOnce(to: Position): void {
    this.#skipPrepared(to);
    this.#timeline.seek(to);
  }

  *seek(to: Position): SlicedTask {
    this.cancel();
    this.#skipPrepared(to);
    this.#timeline.restoreKeyframe(to);
    yield* this.#advanceInSlices(to);
  }

  /** Replaces the timeline's interventions with those of `run` and replays to `at`. */
  *replayWithRun(run: Run, at: Position): SlicedTask {
    this.cancel();
    const shownUs = this.#shownUs;
    if (this.#replaced?.interventions === run.interventions) {
      this.adopt(this.#replaced);
      // What lies beyond `at` does not count as played.
      this.#timeline.restoreKeyframe(at);
    }
    this.#timeline.setInterventions(run.interventions);
    this.#resetCaches();
    this.#timeline.restoreKeyframe(at);
    yield* this.#advanceInSlices(at);
    // Preserve the displayed time across the replay, but never let it pass the next event.
    const next = this.#timeline.nextUs() ?? shownUs;
    this.#shownUs = Math.max(this.#shownUs, Math.min(shownUs, next));
  }

  /** Advances to `to`. Whenever the time slice expires, records the progress and yields. */
  *#advanceInSlices(to: Position): SlicedTask {
    this.#origins = [];
    const fromUs = this.#timeline.position.timeUs;
    while (!this.#timeline.advanceTo(to, EVENTS_PER_CLOCK_CHECK)) {
      if (!this.#slice.isExpired()) continue;
      this.#seekRange = { fromUs, toUs: to.timeUs, to };
      this.syncShownTime();
      yield;
    }
    this.#seekRange = null;
    this.syncShownTime();
  }

  /**
   * Advances by `spanUs`, or as far as the time slice allows. Returns false if an event matched
   * `shouldStop`.
   */
  advanceBy(spanUs: number, shouldStop: StopPredicate): boolean {
    const fromUs = this.#shownUs;
    const toUs = fromUs + spanUs;
    this.#origins = [];
    const outcome = this.#advanceTo(toUs, shouldStop);
    this.#shownUs = outcome === 'arrived' ? toUs : Math.max(fromUs, this.#timeline.position.timeUs);
    this.#updateEdge();
    if (outcome !== 'stopped') this.slowdown.add(spanUs, this.#shownUs - fromUs);
    return outcome !== 'stopped';
  }

  /** Looks ahead for the next matching event, without moving. */
  findNext(goal: StepGoal): SlicedTask<Position | null> {
    return findNextStepTarget(this.#timeline, this.#deps.eventClassifier, goal, this.#slice);
  }

  /**
   * Jumps to shortly before the next key event, if that skips at least `minSkipUs`. Returns the
   * skipped range, or null if nothing was skipped.
   */
  *skipIdle(
    { leadInUs, minSkipUs, limitUs }: SkipLimits,
    shouldStop: StopPredicate,
  ): SlicedTask<SkipResult | null> {
    const keyEvent = yield* this.findNext('beat');
    const fromUs = this.#shownUs;
    const toUs = Math.min((keyEvent?.timeUs ?? fromUs) - leadInUs, limitUs);
    if (toUs - fromUs < minSkipUs) return null;
    const stopped = yield* this.seekUntil(toUs, shouldStop);
    if (!stopped) this.#shownUs = toUs;
    return { fromUs, toUs: this.#shownUs, stopped };
  }

  /**
   * Advances without animation until an event matches `shouldStop` or `toUs` is reached. Returns
   * true if an event matched. Progress is reported within `expected`, which is null in a search.
   */
  *seekUntil(
    toUs: number,
    shouldStop: StopPredicate,
    expected: SeekRange | null = { fromUs: this.#shownUs, toUs },
  ): SlicedTask<boolean> {
    this.cancel();
    this.#origins = [];
    let outcome = this.#advanceTo(toUs, shouldStop);
    while (outcome === 'late') {
      this.#seekRange =
        expected && this.#timeline.position.timeUs <= expected.toUs ? expected : null;
      this.syncShownTime();
      yield;
      outcome = this.#advanceTo(toUs, shouldStop);
    }
    this.#seekRange = null;
    this.syncShownTime();
    return outcome === 'stopped';
  }

  /**
   * Finds the target of a forward step and starts its animation. Returns false if there is no
   * matching event ahead.
   */
  *startStep(goal: StepGoal, rateUs: number, minDurationMs = 0): SlicedTask<boolean> {
    this.cancel();
    const target = yield* this.findNext(goal);
    if (target === null) return false;
    const fromUs = this.#shownUs;
    const origin = {
      at: this.#timeline.position,
      count: this.#timeline.count,
      shownUs: fromUs,
      restore: this.#timeline.checkpoint(),
    };
    this.#origins = [...this.#origins, origin].slice(-MAX_STEP_ORIGINS);
    const durationMs = Math.max(minDurationMs, stepAnimationMs(target.timeUs - fromUs, rateUs));
    this.#stepAnimation = { target, fromUs, durationMs, elapsedMs: 0, lastFrameMs: null };
    return true;
  }

  /** Advances the step animation by one frame. Returns true when the step has finished. */
  animateStep(nowMs: number): boolean {
    const animation = this.#stepAnimation;
    if (animation === null) return true;
    animation.elapsedMs += nowMs - (animation.lastFrameMs ?? nowMs);
    animation.lastFrameMs = nowMs;
    const { target, fromUs, durationMs, elapsedMs } = animation;
    const progress = elapsedMs / durationMs;
    if (progress >= 1) {
      this.finishStep();
      return true;
    }
    this.#shownUs = fromUs + (target.timeUs - fromUs) * Math.max(progress, 0);
    // Hold back the events in the target's microsecond until the animation ends, because the target
    // may lie between two of them.
    const floorUs = Math.min(Math.floor(this.#shownUs), target.timeUs - 1);
    if (floorUs > this.#timeline.position.timeUs) this.#seekAtOnce(endOfInstant(floorUs));
    this.#updateEdge();
    return false;
  }

  /** Immediately completes the step in progress, if any. */
  finishStep(): void {
    if (this.#stepAnimation === null) return;
    this.#seekAtOnce(this.#stepAnimation.target);
    this.#stepAnimation = null;
    this.syncShownTime();
  }

  /**
   * Completes the step in progress one event at a time. Returns false if it stopped at an event
   * that matched `shouldStop`.
   */
  *finishStepOrStop(shouldStop: StopPredicate): SlicedTask<boolean> {
    const animation = this.#stepAnimation;
    if (animation === null || shouldStop === null) {
      this.finishStep();
      return true;
    }
    this.#stepAnimation = null;
    for (let steps = 1; comparePositions(this.#timeline.position, animation.target) < 0; steps++) {
      const event = this.#timeline.stepForward();
      this.syncShownTime();
      if (event === null) break;
      if (shouldStop(event)) return false;
      if (steps % EVENTS_PER_CLOCK_CHECK === 0 && this.#slice.isExpired()) yield;
    }
    return true;
  }

  /** Abandons the step or seek in progress and stays at the position reached so far. */
  cancel(): void {
    this.#stepAnimation = null;
    this.#seekRange = null;
  }

  /** Steps back by one event, or to the previous key event or commit, depending on `grain`. */
  *stepBack(grain: Grain): SlicedTask {
    this.cancel();
    if (grain === 'event') {
      yield* this.#stepBackOneEvent();
      return;
    }
    const to = yield* findPreviousStepTarget(
      this.#timeline,
      this.#deps.eventClassifier,
      grain,
      this.#slice,
    );
    const restored = this.#restoreOrigin((origin) => comparePositions(origin.at, to) === 0);
    if (!restored) yield* this.seek(to);
  }

  /**
   * Pops the checkpoint of the last forward step and restores it if it matches the predicate.
   * Returns true if it was restored.
   */
  #restoreOrigin(predicate: (origin: StepOrigin) => boolean): boolean {
    const origin = this.#origins.at(-1);
    this.#origins = this.#origins.slice(0, -1);
    if (!origin || !predicate(origin)) return false;
    origin.restore();
    this.#shownUs = origin.shownUs;
    return true;
  }

  *#stepBackOneEvent(): SlicedTask {
    const { count, position } = this.#timeline;
    if (this.#restoreOrigin((origin) => origin.count === count - 1)) return;
    const origins = this.#origins;
    this.#timeline.restoreKeyframeByCount(Math.max(count - 1, 0));
    const range = { fromUs: this.#timeline.position.timeUs, toUs: position.timeUs };
    while (this.#timeline.count < count - 1) {
      this.#timeline.stepForward();
      if (this.#timeline.count % EVENTS_PER_CLOCK_CHECK > 0 || !this.#slice.isExpired()) continue;
      this.#seekRange = range;
      this.syncShownTime();
      yield;
    }
    this.#seekRange = null;
    this.#origins = origins;
    this.syncShownTime();
  }

  #advanceTo(toUs: number, shouldStop: StopPredicate): 'arrived' | 'late' | 'stopped' {
    for (let steps = 1; ; steps++) {
      const next = this.#timeline.nextUs();
      if (next === null || next > toUs) break;
      const event = this.#timeline.stepForward();
      if (event !== null && shouldStop?.(event)) return 'stopped';
      if (steps % EVENTS_PER_CLOCK_CHECK === 0 && this.#slice.isExpired()) return 'late';
    }
    this.#timeline.advanceTo(endOfInstant(Math.floor(toUs)), EVENTS_PER_CLOCK_CHECK);
    return 'arrived';
  }

  syncShownTime(): void {
    this.#shownUs = this.#timeline.position.timeUs;
    this.#updateEdge();
  }

  #updateEdge(): void {
    if (comparePositions(this.#timeline.position, this.#edge) <= 0) return;
    this.#edge = this.#timeline.position;
    this.#edgeCount = this.#timeline.count;
  }

  /**
   * Discards all state derived from the previous timeline, including the furthest position reached.
   */
  #resetCaches(): void {
    this.#view = null;
    this.#origins = [];
    this.#edge = this.#timeline.position;
    this.#edgeCount = this.#timeline.count;
    this.slowdown.reset();
  }
}
