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
import { EVENTS_PER_CLOCK_CHECK, type SlicedTask, type TimeSlice } from '../clock/sliced-task.ts';
import type { Grain } from '../run/player-interface.ts';
import type { RunTimeline, TimelineFactory } from '../run/run-timeline.ts';
import { SlowdownMeter, stepAnimationMs } from './playback.ts';
import {
  type EventClassifier,
  findNextStepTarget,
  findPreviousStepTarget,
  type StepGoal,
} from './step-target.ts';

/** A step being shown: shown time moves to the target within a span of wall time. */
interface StepAnimation {
  readonly target: Position;
  readonly fromUs: number;
  readonly durationMs: number;
  /** When its first frame was drawn; null before. */
  startedMs: number | null;
}

/** A moment left by a step forward, so that stepping back returns to it at once, and exactly. */
interface StepOrigin {
  readonly at: Position;
  readonly count: number;
  readonly shownUs: number;
  readonly restore: () => void;
}

/** Steps forward that can be taken back without computing anything. */
const MAX_STEP_ORIGINS = 64;

/** Whether to stop after an event; null when nobody asked for that. */
export type StopPredicate = ((event: AuroraEvent) => boolean) | null;

/** A way that takes longer than a frame: from where to where. */
interface SeekRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

interface SkipLimits {
  /** How long before the beat it ends, so that what leads to it is seen. */
  readonly leadInUs: number;
  readonly minSkipUs: number;
  /** It ends here at the latest. */
  readonly limitUs: number;
}

/** A stretch that was not shown. */
interface SkipResult {
  readonly fromUs: number;
  readonly toUs: number;
  /** An event in it asked to stop there. */
  readonly stopped: boolean;
}

/** The place in a run and the time shown, which lies between that place and the next event. */
export class Playhead {
  readonly slowdown = new SlowdownMeter();
  readonly #openTimeline: TimelineFactory;
  readonly #grains: EventClassifier;
  /** What computing may take of one frame; begun by whoever calls. */
  readonly #slice: TimeSlice;
  #timeline: RunTimeline;
  #shownUs = 0;
  /** The furthest position shown: a step looks ahead, and what it finds is nobody's past yet. */
  #edge: Position = START_POSITION;
  #edgeCount = 0;
  #stepAnimation: StepAnimation | null = null;
  #origins: readonly StepOrigin[] = [];
  #view: ClusterView | null = null;
  #viewCount = -1;
  #seekRange: SeekRange | null = null;

  constructor(open: TimelineFactory, classifier: EventClassifier, slice: TimeSlice, run: Run) {
    this.#openTimeline = open;
    this.#grains = classifier;
    this.#slice = slice;
    this.#timeline = open(run);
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
  /** The way under way; null when there is none, or when its end is still being looked for. */
  get seekRange(): SeekRange | null {
    return this.#seekRange;
  }
  get isStepping(): boolean {
    return this.#stepAnimation !== null;
  }

  /** Where the step under way ends; the time shown when none is. */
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

  writerAt(at: Position): ActorId {
    const { landmarks } = this.#timeline;
    const last = landmarks.findLast(
      (event) => comparePositions(event, at) <= 0 && findNewWriter(event) !== null,
    );
    return (last && findNewWriter(last)) ?? INITIAL_WRITER_ID;
  }

  /** The landmarks up to the present position. */
  landmarks(): readonly AuroraEvent[] {
    const { landmarks, count } = this.#timeline;
    return landmarks.filter((event) => event.count <= count);
  }

  /** Another run, at its beginning. */
  openRun(run: Run): void {
    this.#timeline = this.#openTimeline(run);
    this.#resetCaches();
    this.#syncShownTime();
  }

  *seek(to: Position): SlicedTask {
    this.#clearStepAndSeek();
    this.#timeline.restoreKeyframe(to);
    yield* this.#advanceInSlices(to);
  }

  /** The same moment under other interventions. */
  *replayWithRun(run: Run, at: Position): SlicedTask {
    this.#clearStepAndSeek();
    const shownUs = this.#shownUs;
    this.#timeline.setInterventions(run.interventions);
    this.#resetCaches();
    this.#timeline.restoreKeyframe(at);
    yield* this.#advanceInSlices(at);
    // Time as shown does not jump because something was done; only an earlier event may cut it short.
    const next = this.#timeline.nextUs() ?? shownUs;
    this.#shownUs = Math.max(this.#shownUs, Math.min(shownUs, next));
  }

  /** On to a place ahead, showing how far it has come whenever a slice is used up. */
  *#advanceInSlices(to: Position): SlicedTask {
    this.#origins = [];
    const fromUs = this.#timeline.position.timeUs;
    while (!this.#timeline.advanceTo(to, EVENTS_PER_CLOCK_CHECK)) {
      if (!this.#slice.isExpired()) continue;
      this.#seekRange = { fromUs, toUs: to.timeUs };
      this.#syncShownTime();
      yield;
    }
    this.#seekRange = null;
    this.#syncShownTime();
  }

  /** Lets time run on by `spanUs`, as far as the slice allows. False when an event asked to stop. */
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

  /**
   * Goes on at once to shortly before the next beat, as long as that saves `minSkipUs`. Gives the stretch that
   * is not shown; null when there is none.
   */
  *skipIdle(
    { leadInUs, minSkipUs, limitUs }: SkipLimits,
    shouldStop: StopPredicate,
  ): SlicedTask<SkipResult | null> {
    const keyEvent = yield* findNextStepTarget(this.#timeline, this.#grains, 'beat', this.#slice);
    const fromUs = this.#shownUs;
    const toUs = Math.min((keyEvent?.timeUs ?? fromUs) - leadInUs, limitUs);
    if (toUs - fromUs < minSkipUs) return null;
    const stopped = yield* this.seekUntil(toUs, shouldStop);
    if (!stopped) this.#shownUs = toUs;
    return { fromUs, toUs: this.#shownUs, stopped };
  }

  /** Goes straight to the event that asks to stop, or to a time before it. True when that event has come. */
  *seekUntil(toUs: number, shouldStop: StopPredicate): SlicedTask<boolean> {
    this.#clearStepAndSeek();
    this.#origins = [];
    const fromUs = this.#shownUs;
    let outcome = this.#advanceTo(toUs, shouldStop);
    while (outcome === 'late') {
      this.#seekRange = { fromUs, toUs };
      this.#syncShownTime();
      yield;
      outcome = this.#advanceTo(toUs, shouldStop);
    }
    this.#seekRange = null;
    this.#syncShownTime();
    return outcome === 'stopped';
  }

  /** Prepares a step forward. False when nothing of the kind is on its way. */
  *startStep(goal: StepGoal, rateUs: number): SlicedTask<boolean> {
    this.#clearStepAndSeek();
    const target = yield* findNextStepTarget(this.#timeline, this.#grains, goal, this.#slice);
    if (target === null) return false;
    const fromUs = this.#shownUs;
    const origin = {
      at: this.#timeline.position,
      count: this.#timeline.count,
      shownUs: fromUs,
      restore: this.#timeline.checkpoint(),
    };
    this.#origins = [...this.#origins, origin].slice(-MAX_STEP_ORIGINS);
    const durationMs = stepAnimationMs(target.timeUs - fromUs, rateUs);
    this.#stepAnimation = { target, fromUs, durationMs, startedMs: null };
    return true;
  }

  /** Shows one frame of the step under way. True when it has arrived. */
  animateStep(nowMs: number): boolean {
    const animation = this.#stepAnimation;
    if (animation === null) return true;
    animation.startedMs ??= nowMs;
    const { target, fromUs, durationMs, startedMs } = animation;
    const progress = (nowMs - startedMs) / durationMs;
    if (progress >= 1) {
      this.finishStep();
      return true;
    }
    this.#shownUs = fromUs + (target.timeUs - fromUs) * Math.max(progress, 0);
    // Events that share the target's microsecond wait for the end: it may lie among them.
    const floorUs = Math.min(Math.floor(this.#shownUs), target.timeUs - 1);
    if (floorUs > this.#timeline.position.timeUs) this.#timeline.seek(endOfInstant(floorUs));
    this.#updateEdge();
    return false;
  }

  /** Completes the step under way at once. */
  finishStep(): void {
    if (this.#stepAnimation === null) return;
    this.#timeline.seek(this.#stepAnimation.target);
    this.#stepAnimation = null;
    this.#syncShownTime();
  }

  /** The same, event by event. False when one on its way asked to stop there. */
  *finishStepOrStop(shouldStop: StopPredicate): SlicedTask<boolean> {
    const animation = this.#stepAnimation;
    if (animation === null || shouldStop === null) {
      this.finishStep();
      return true;
    }
    this.#stepAnimation = null;
    for (let steps = 1; comparePositions(this.#timeline.position, animation.target) < 0; steps++) {
      const event = this.#timeline.stepForward();
      this.#syncShownTime();
      if (event === null) break;
      if (shouldStop(event)) return false;
      if (steps % EVENTS_PER_CLOCK_CHECK === 0 && this.#slice.isExpired()) yield;
    }
    return true;
  }

  /** Leaves what is under way where it is: a step between two events, a way in the middle. */
  cancel(): void {
    this.#clearStepAndSeek();
  }

  /** After an error: shows the time that the run actually reached. */
  syncAfterFault(): void {
    this.#syncShownTime();
  }

  /** Undoes the last event, or all of them back to one of a coarser grain. */
  *stepBack(grain: Grain): SlicedTask {
    this.#clearStepAndSeek();
    if (grain === 'event') {
      yield* this.#stepBackOneEvent();
      return;
    }
    const to = yield* findPreviousStepTarget(this.#timeline, this.#grains, grain, this.#slice);
    const restored = this.#restoreOrigin((origin) => comparePositions(origin.at, to) === 0);
    if (!restored) yield* this.seek(to);
  }

  /** Back to where the last step forward began, if that is the place wanted; else that is forgotten. */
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
      this.#syncShownTime();
      yield;
    }
    this.#seekRange = null;
    this.#origins = origins;
    this.#syncShownTime();
  }

  #clearStepAndSeek(): void {
    this.#stepAnimation = null;
    this.#seekRange = null;
  }

  #advanceTo(toUs: number, shouldStop: StopPredicate): 'arrived' | 'late' | 'stopped' {
    return shouldStop ? this.#advanceUntilStop(toUs, shouldStop) : this.#advanceUnchecked(toUs);
  }

  #advanceUnchecked(toUs: number): 'arrived' | 'late' {
    const to = endOfInstant(Math.floor(toUs));
    while (!this.#timeline.advanceTo(to, EVENTS_PER_CLOCK_CHECK))
      if (this.#slice.isExpired()) return 'late';
    return 'arrived';
  }

  #advanceUntilStop(
    toUs: number,
    shouldStop: (event: AuroraEvent) => boolean,
  ): 'arrived' | 'late' | 'stopped' {
    for (let steps = 1; ; steps++) {
      const next = this.#timeline.nextUs();
      if (next === null || next > toUs) break;
      const event = this.#timeline.stepForward();
      if (event !== null && shouldStop(event)) return 'stopped';
      if (steps % EVENTS_PER_CLOCK_CHECK === 0 && this.#slice.isExpired()) return 'late';
    }
    this.#timeline.advanceTo(endOfInstant(Math.floor(toUs)), EVENTS_PER_CLOCK_CHECK);
    return 'arrived';
  }

  /** After a jump the time shown is the moment jumped to. */
  #syncShownTime(): void {
    this.#shownUs = this.#timeline.position.timeUs;
    this.#updateEdge();
  }

  #updateEdge(): void {
    if (comparePositions(this.#timeline.position, this.#edge) <= 0) return;
    this.#edge = this.#timeline.position;
    this.#edgeCount = this.#timeline.count;
  }

  /** What was seen of the future is nobody's any more. */
  #resetCaches(): void {
    this.#view = null;
    this.#origins = [];
    this.#edge = this.#timeline.position;
    this.#edgeCount = this.#timeline.count;
    this.slowdown.reset();
  }
}
