import { assert } from './assert.ts';
import { type ChartDriver, createCompiledDriver } from './charts/driver.ts';
import { EventCache } from './event-cache.ts';
import { Kernel } from './kernel/kernel.ts';
import type { Keyframe } from './kernel/keyframe.ts';
import type { ScheduledIntervention, SystemModel, SystemTypes } from './model.ts';
import type { SimEvent } from './sim-event.ts';
import { comparePositions, type Micros, type Position } from './time.ts';

/** How much of a run is kept so that no moment of it is far away. */
export interface RetentionPolicy {
  /** Events between keyframes where somebody has looked, as far back from the edge as `denseWindow` events. */
  readonly spacing: number;
  readonly denseWindow: number;
  /** Beyond, keyframes may lie apart by one part in so many of their distance from there. */
  readonly density: number;
  /** Events whose accounts are kept and let go of together. */
  readonly pageSize: number;
  readonly pages: number;
}

/** Picks the few events whose accounts are kept as long as the run: later ones are told by them. */
export type LandmarkPredicate<S extends SystemTypes> = (event: SimEvent<S>) => boolean;

/** A keyframe has some 90 kB that its neighbours have not, a lonely one near a megabyte; an account half a kilobyte. */
const DEFAULT_RETENTION: RetentionPolicy = {
  spacing: 768,
  denseWindow: 300_000,
  density: 8,
  pageSize: 1_024,
  pages: 32,
};

/**
 * Where nobody has looked yet, one keyframe in so many is left. Each keeps what would else be garbage, and together
 * they cost a run a sixth of its speed.
 */
const UNVISITED_KEYFRAME_STRIDE = 4;

/**
 * Accounts of so many events that were carried out last are kept whoever asks. Few, and each in the place of an older
 * one: most are gone before the garbage collector has to move them, which halved the speed of the engine.
 */
const RECENT_EVENT_COUNT = 1_024;

/** Of the first events too: few runs that somebody looks at are longer, and views read them from the beginning. */
const INITIAL_CACHED_EVENTS = 8_192;

/** Of what is carried out again, one moment in so many is remembered for a while. */
const REPLAY_KEYFRAME_SPACING = 48;

/**
 * A run that can be played, stepped both ways, sought and forked. Time travel is one mechanism: the
 * nearest keyframe at or before the moment, then replay.
 */
export class Timeline<S extends SystemTypes> {
  readonly #kernel: Kernel<S>;
  readonly #retention: RetentionPolicy;
  readonly #recentEvents: SimEvent<S>[] = [];
  readonly #eventCache: EventCache<S>;
  readonly #isLandmark: LandmarkPredicate<S>;
  #landmarks: SimEvent<S>[] = [];
  #keyframes: Keyframe<S['network']>[];
  /** Moments that were passed last on the way to the present one: a step back from there is short. */
  #replayKeyframes: readonly Keyframe<S['network']>[] = [];
  /** As two numbers: an object for each event would cost more than the rest of this class. */
  #edgeUs: Micros = 0;
  #edgeN = 0;
  #edgeCount = 0;
  /** Interventions carried out before the edge. */
  #edgeApplied = 0;
  #interventions: readonly S['intervention'][];

  constructor(
    model: SystemModel<S>,
    seed: number,
    interventions: readonly S['intervention'][],
    driver: ChartDriver = createCompiledDriver(),
    retention: RetentionPolicy = DEFAULT_RETENTION,
    isLandmark: LandmarkPredicate<S> = () => false,
  ) {
    this.#isLandmark = isLandmark;
    this.#interventions = interventions;
    this.#retention = retention;
    this.#eventCache = new EventCache(retention.pageSize, retention.pages);
    this.#kernel = new Kernel(model, seed, interventions, driver);
    this.#keyframes = [this.#kernel.save()];
  }

  /** The cluster at the present position. Changes with it: read it, do not keep it. */
  get kernel(): Kernel<S> {
    return this.#kernel;
  }
  get position(): Position {
    return this.#kernel.position;
  }
  /** The furthest position computed. */
  get edge(): Position {
    return { timeUs: this.#edgeUs, n: this.#edgeN };
  }
  /** Events up to the present position. */
  get count(): number {
    return this.#kernel.count;
  }
  /** Interventions carried out up to the present position. */
  get applied(): number {
    return this.#kernel.applied;
  }
  get edgeCount(): number {
    return this.#edgeCount;
  }
  /** The landmarks among the events computed, oldest first. */
  get landmarks(): readonly SimEvent<S>[] {
    return this.#landmarks;
  }
  hash(): string {
    return this.#kernel.hash();
  }
  /** When the next event happens; null when nothing ever will. */
  nextUs(): Micros | null {
    return this.#kernel.nextUs();
  }

  /** One event forward; null when nothing is left to happen. */
  stepForward(): SimEvent<S> | null {
    const event = this.#kernel.step();
    if (event === null) return null;
    const isNew = event.count > this.#edgeCount;
    this.#recentEvents[event.count % RECENT_EVENT_COUNT] = event;
    if (event.count % this.#retention.spacing === 0) this.#saveKeyframe(isNew);
    else if (!isNew && event.count % REPLAY_KEYFRAME_SPACING === 0)
      this.#replayKeyframes = [...this.#replayKeyframes.slice(-1), this.#kernel.save()];
    if (isNew) {
      if (event.count <= INITIAL_CACHED_EVENTS) this.#eventCache.set(event);
      if (this.#isLandmark(event)) this.#landmarks.push(event);
      this.#moveEdgeToKernel(event);
    }
    return event;
  }

  /** Back to just before the last event. Returns the event undone; null at the start. */
  stepBack(): SimEvent<S> | null {
    const { count } = this.#kernel;
    const undone = this.eventAt(count);
    this.#seekToCount(Math.max(count - 1, 0));
    return undone;
  }

  /** To the nearest moment at hand with no more than `count` events behind it. */
  restoreKeyframeByCount(count: number): void {
    this.#kernel.restore(this.#lastKeyframe((k) => k.count <= count));
  }

  /** To a position, exactly, either way. Beyond the edge the run is computed onward. */
  seek(to: Position): void {
    this.restoreKeyframe(to);
    this.advanceTo(to, Number.POSITIVE_INFINITY);
  }

  /** To the nearest moment at or before `to` that is at hand: `advanceTo` goes the rest of the way. */
  restoreKeyframe(to: Position): void {
    const isBackward = comparePositions(to, this.#kernel.position) < 0;
    const keyframe = this.#lastKeyframe((k) => comparePositions(k.position, to) <= 0);
    // Ahead, a keyframe helps only if it lies nearer than the present position.
    if (isBackward || keyframe.count > this.#kernel.count) this.#kernel.restore(keyframe);
  }

  /**
   * Lets the run go on to a position ahead, at most `maxEvents` events. False when it stopped short of it, so
   * that a caller with a budget can come back.
   */
  advanceTo(to: Position, maxEvents: number): boolean {
    for (let left = maxEvents; this.#kernel.hasEventBy(to); left--) {
      if (left === 0) return false;
      this.stepForward();
    }
    this.#advanceClock(to.timeUs);
    return true;
  }

  /** Accounts of the events in (`from`, `to`], oldest first; those let go of are recomputed. */
  eventsBetween(from: Position, to: Position): readonly SimEvent<S>[] {
    const out: SimEvent<S>[] = [];
    for (let count = this.#firstAfter(from); count <= this.#edgeCount; count++) {
      const event = this.eventAt(count);
      if (event === null || comparePositions(event, to) > 0) break;
      out.push(event);
    }
    return out;
  }

  /** The `count`-th event of the run; null when it has not been computed. */
  eventAt(count: number): SimEvent<S> | null {
    if (count < 1 || count > this.#edgeCount) return null;
    const latest = this.#recentEvents[count % RECENT_EVENT_COUNT];
    if (latest?.count === count) return latest;
    return this.#eventCache.get(count) ?? this.#recomputeEvent(count);
  }

  /** The oldest event whose account is sure to be at hand: older ones may take time to recompute. */
  get oldestCachedCount(): number {
    const { pageSize, pages } = this.#retention;
    return Math.max(
      1,
      this.#eventCache.pageRange(Math.max(this.#edgeCount, 1))[0] - pageSize * (pages - 1),
    );
  }

  /**
   * Changes what is done from outside: keeps the common past and forgets the rest. The run then stands at or
   * before where it changes. Undo, redo and forking are all this, and the way back to the present.
   */
  setInterventions(interventions: readonly S['intervention'][]): void {
    const common = commonPrefix(this.#interventions, interventions);
    const changed = interventions[common]?.at ?? END_OF_TIME;
    const isStillValid = (applied: number, position: Position): boolean =>
      applied <= common && comparePositions(position, changed) <= 0;
    this.#interventions = interventions;
    this.#kernel.reschedule(interventions);
    if (!isStillValid(this.#edgeApplied, this.edge)) this.#fork(isStillValid);
  }

  /** Forgets everything that no longer holds. */
  #fork(isStillValid: (applied: number, position: Position) => boolean): void {
    this.#replayKeyframes = [];
    const keyframe = this.#lastKeyframe((k) => isStillValid(k.applied, k.position));
    this.#keyframes.length = this.#keyframes.indexOf(keyframe) + 1;
    const { applied, position, count } = this.#kernel;
    if (!isStillValid(applied, position) || count < keyframe.count) this.#kernel.restore(keyframe);
    this.#moveEdgeToKernel(this.#kernel.position);
    this.#eventCache.truncate(this.#edgeCount);
    this.#landmarks = this.#landmarks.filter(({ count: at }) => at <= this.#edgeCount);
  }

  #advanceClock(timeUs: Micros): void {
    this.#kernel.advanceClock(timeUs);
    const { position } = this.#kernel;
    if (comparePositions(position, this.edge) > 0) this.#setEdge(position);
  }

  #setEdge({ timeUs, n }: Position): void {
    this.#edgeUs = timeUs;
    this.#edgeN = n;
  }

  #moveEdgeToKernel(at: Position): void {
    this.#setEdge(at);
    this.#edgeCount = this.#kernel.count;
    this.#edgeApplied = this.#kernel.applied;
  }

  /** The last keyframe that satisfies a condition which holds at the start of the run. */
  #lastKeyframe(condition: (keyframe: Keyframe<S['network']>) => boolean): Keyframe<S['network']> {
    const keyframe = this.#keyframes.findLast(condition) ?? this.#keyframes[0];
    assert(keyframe, 'the start of a run is always kept');
    const replayKeyframe = this.#replayKeyframes.findLast(condition);
    return replayKeyframe && replayKeyframe.count > keyframe.count ? replayKeyframe : keyframe;
  }

  #seekToCount(count: number): void {
    this.restoreKeyframeByCount(count);
    while (this.#kernel.count < count && this.stepForward() !== null);
  }

  /** Recomputes the accounts around an event, and comes back. */
  #recomputeEvent(count: number): SimEvent<S> | null {
    const present = this.#kernel.save();
    const [first, last] = this.#eventCache.pageRange(count);
    this.#seekToCount(first - 1);
    while (this.#kernel.count < Math.min(last, this.#edgeCount)) {
      const event = this.stepForward();
      if (event === null) break;
      this.#eventCache.set(event);
    }
    this.#kernel.restore(present);
    return this.#eventCache.get(count) ?? null;
  }

  /** The count of the first event after a position. */
  #firstAfter(position: Position): number {
    const next = this.#keyframes.findLastIndex((k) => comparePositions(k.position, position) <= 0);
    let low = (this.#keyframes[next]?.count ?? 0) + 1;
    let high = this.#keyframes[next + 1]?.count ?? this.#edgeCount + 1;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const event = this.eventAt(middle);
      if (event !== null && comparePositions(event, position) > 0) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #saveKeyframe(isNew: boolean): void {
    const { count } = this.#kernel;
    const { spacing, denseWindow, density } = this.#retention;
    // Far back few are enough, also for whoever goes through all of it.
    if (!isNew && count < this.#edgeCount - denseWindow) return;
    const before = this.#keyframes.findLastIndex((keyframe) => keyframe.count <= count);
    if (this.#keyframes[before]?.count !== count)
      this.#keyframes.splice(before + 1, 0, this.#kernel.save());
    if (!isNew) return;
    // The last two stay for whoever steps back from here.
    const left = count - 2 * spacing;
    if (
      left % (UNVISITED_KEYFRAME_STRIDE * spacing) !== 0 &&
      this.#keyframes.at(-3)?.count === left
    )
      this.#keyframes.splice(-3, 1);
    if (count % (spacing * density) === 0) this.#thinKeyframes();
  }

  /** Drops keyframes whose neighbours lie near enough: the further back, the fewer are needed. */
  #thinKeyframes(): void {
    const all = this.#keyframes;
    const { denseWindow, density } = this.#retention;
    const far = this.#kernel.count - denseWindow;
    const kept: Keyframe<S['network']>[] = [];
    let last = Number.NEGATIVE_INFINITY;
    all.forEach((keyframe, i) => {
      const gap = (all[i + 1]?.count ?? Number.POSITIVE_INFINITY) - last;
      if (gap * density <= far - keyframe.count) return;
      kept.push(keyframe);
      last = keyframe.count;
    });
    this.#keyframes = kept;
  }
}

/** After any position. */
const END_OF_TIME: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };

function commonPrefix<I extends ScheduledIntervention>(a: readonly I[], b: readonly I[]): number {
  let i = 0;
  while (i < a.length && i < b.length && a[i] === b[i]) i++;
  return i;
}
