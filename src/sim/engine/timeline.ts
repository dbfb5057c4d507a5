/**
 * Time travel for a simulation run. A `Timeline` wraps a `Kernel` and periodically saves a keyframe
 * (a snapshot of the whole simulation). Because runs are deterministic, it reaches any position by
 * restoring the nearest earlier keyframe and replaying from there.
 *
 * The "edge" is the furthest position computed so far. To bound memory, keyframes get sparser with
 * distance from the edge, and past events are evicted from the `EventCache` and recomputed on
 * demand.
 */
import { assert } from './assert.ts';
import { type ChartDriver, defaultDriver } from './charts/driver.ts';
import { EventCache } from './event-cache.ts';
import { Kernel } from './kernel/kernel.ts';
import type { Keyframe } from './kernel/keyframe.ts';
import type { ScheduledIntervention, SystemModel, SystemTypes } from './model.ts';
import { ActorDirectory } from './random/actor-directory.ts';
import type { SimEvent } from './sim-event.ts';
import { comparePositions, type Micros, type Position } from './time.ts';

/** Controls how many keyframes and events a `Timeline` keeps, trading memory for seek time. */
export interface RetentionPolicy {
  /**
   * The number of events between keyframes in the last `denseWindow` events that have been
   * computed. Parts of the run that have never been replayed keep fewer keyframes (see
   * `UNVISITED_KEYFRAME_STRIDE`).
   */
  readonly spacing: number;
  readonly denseWindow: number;
  /**
   * Controls how sparse older keyframes become. At a distance of d events before the last
   * `denseWindow` events, keyframes may be up to d / `density` events apart.
   */
  readonly density: number;
  /** The number of events per page of the event cache. A page is evicted as a unit. */
  readonly pageSize: number;
  readonly pages: number;
}

/**
 * Selects the landmarks: the few events that are kept for the whole run because they are needed to
 * describe later events.
 */
export type LandmarkPredicate<S extends SystemTypes> = (event: SimEvent<S>) => boolean;

/**
 * Memory use: about 90 kB for a keyframe that shares state with its neighbors, nearly 1 MB for an
 * isolated keyframe, and 0.5 kB per cached event.
 */
const DEFAULT_RETENTION: RetentionPolicy = {
  spacing: 768,
  denseWindow: 300_000,
  density: 8,
  pageSize: 1_024,
  pages: 32,
};

/**
 * In parts of the run that have not been revisited, only every Nth keyframe is kept. Keyframes
 * retain objects that would otherwise be garbage collected, and keeping all of them slows a run by
 * a sixth.
 */
const UNVISITED_KEYFRAME_STRIDE = 4;

/**
 * The size of the ring buffer of recently executed events. It is small so that most events are
 * released before the garbage collector has to move them, a cost that would halve the engine's
 * speed.
 */
const RECENT_EVENT_COUNT = 1_024;

/**
 * The number of events at the start of a run that are always added to the event cache. Few
 * interactive runs are longer than this, and views read events from the start.
 */
const INITIAL_CACHED_EVENTS = 8_192;

/** The number of events between the temporary keyframes that are saved during a replay. */
const REPLAY_KEYFRAME_SPACING = 48;

/** A run that supports playing, stepping in both directions, seeking and forking. */
export class Timeline<S extends SystemTypes> {
  /** Called with each event beyond the edge, while `kernel` is in the state that follows it. */
  onNewEvent: ((event: SimEvent<S>) => void) | null = null;
  /** Called once a change of the interventions has moved the edge back. */
  onFork: (() => void) | null = null;
  /** Set it for a run that is simulated only so that later seeks are short. A copy starts without it. */
  keepsEveryKeyframe = false;
  readonly #kernel: Kernel<S>;
  readonly #retention: RetentionPolicy;
  #recentEvents = Array.from<SimEvent<S> | undefined>({ length: RECENT_EVENT_COUNT });
  readonly #eventCache: EventCache<S>;
  readonly #isLandmark: LandmarkPredicate<S>;
  #landmarks: SimEvent<S>[] = [];
  #keyframes: Keyframe<S['network']>[];
  /**
   * The last two temporary keyframes saved during a replay. They make the next backward step cheap.
   */
  #replayKeyframes: readonly Keyframe<S['network']>[] = [];
  /**
   * The edge position, stored as two numbers because allocating an object per event would cost more
   * than the rest of this class.
   */
  #edgeUs: Micros = 0;
  #edgeN = 0;
  #edgeCount = 0;
  /** The number of interventions applied up to the edge (the furthest computed position). */
  #edgeApplied = 0;
  #interventions: readonly S['intervention'][];
  /** Returns a timeline at the start of the same run, which can restore this one's keyframes. */
  readonly #createSibling: () => Timeline<S>;

  constructor(
    model: SystemModel<S>,
    seed: number,
    interventions: readonly S['intervention'][],
    driver: ChartDriver = defaultDriver,
    retention: RetentionPolicy = DEFAULT_RETENTION,
    isLandmark: LandmarkPredicate<S> = () => false,
    directory = new ActorDirectory(seed),
  ) {
    this.#createSibling = () =>
      new Timeline(model, seed, this.#interventions, driver, retention, isLandmark, directory);
    this.#isLandmark = isLandmark;
    this.#interventions = interventions;
    this.#retention = retention;
    this.#eventCache = new EventCache(retention.pageSize, retention.pages);
    this.#kernel = new Kernel(model, seed, interventions, driver, directory);
    this.#keyframes = [this.#kernel.save()];
  }

  /**
   * The simulation at the current position. It is mutated whenever the position changes, so do not
   * hold on to it.
   */
  get kernel(): Kernel<S> {
    return this.#kernel;
  }
  get position(): Position {
    return this.#kernel.position;
  }
  /** The furthest position computed so far. */
  get edge(): Position {
    return { timeUs: this.#edgeUs, n: this.#edgeN };
  }
  /** The number of events up to the current position. */
  get count(): number {
    return this.#kernel.count;
  }
  /** The number of interventions applied up to the current position. */
  get applied(): number {
    return this.#kernel.applied;
  }
  get interventions(): readonly S['intervention'][] {
    return this.#interventions;
  }
  get edgeCount(): number {
    return this.#edgeCount;
  }
  /** The computed events that match the `LandmarkPredicate`, oldest first. */
  get landmarks(): readonly SimEvent<S>[] {
    return this.#landmarks;
  }
  hash(): string {
    return this.#kernel.hash();
  }
  /** Returns the time of the next event, or null if there is none. */
  nextUs(): Micros | null {
    return this.#kernel.nextUs();
  }

  /** Runs the next event and returns it, or returns null if there is none. */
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
      this.onNewEvent?.(event);
    }
    return event;
  }

  /**
   * Moves to just before the last event and returns that event. Returns null at the start of the
   * run.
   */
  stepBack(): SimEvent<S> | null {
    const { count } = this.#kernel;
    const undone = this.eventAt(count);
    this.#seekToCount(Math.max(count - 1, 0));
    return undone;
  }

  /** Restores the latest keyframe at or before event number `count`. */
  restoreKeyframeByCount(count: number): void {
    this.#kernel.restore(this.#lastKeyframe((k) => k.count <= count));
  }

  /** Moves exactly to a position, forward or backward. Seeking past the edge extends the run. */
  seek(to: Position): void {
    this.restoreKeyframe(to);
    this.advanceTo(to, Number.POSITIVE_INFINITY);
  }

  /**
   * Restores the latest keyframe at or before `to`. Call `advanceTo` to replay the remaining
   * events.
   */
  restoreKeyframe(to: Position): void {
    const isBackward = comparePositions(to, this.#kernel.position) < 0;
    const keyframe = this.#lastKeyframe((k) => comparePositions(k.position, to) <= 0);
    // When seeking forward, a keyframe helps only if it is ahead of the current position.
    if (isBackward || keyframe.count > this.#kernel.count) this.#kernel.restore(keyframe);
  }

  /** Returns an independent copy of the run at the latest keyframe before intervention `index`. */
  forkBeforeIntervention(index: number): Kernel<S> {
    const fork = this.#kernel.fork([]);
    fork.reschedule(this.#interventions);
    fork.restore(this.#lastKeyframe(({ applied }) => applied <= index));
    return fork;
  }

  /** Like `forkBeforeIntervention`, but the copy is a timeline that keeps the past. */
  copyBeforeIntervention(index: number): Timeline<S> {
    const start = this.#lastKeyframe(({ applied }) => applied <= index);
    return this.#copyAt(start, (applied) => applied <= index);
  }

  /** Returns an independent timeline that ends at the latest state at hand at or before `to`. */
  copyUpTo(to: Position): Timeline<S> {
    return this.#copyAt(this.stateUpTo(to), (_, position) => comparePositions(position, to) <= 0);
  }

  /** Returns the state at which `copyUpTo` would end: a keyframe, or the present one. */
  stateUpTo(to: Position): Keyframe<S['network']> {
    const keyframe = this.#lastKeyframe((k) => comparePositions(k.position, to) <= 0);
    const isCloser = this.count >= keyframe.count && comparePositions(this.position, to) <= 0;
    return isCloser ? this.#kernel.save() : keyframe;
  }

  #copyAt(
    state: Keyframe<S['network']>,
    isKept: (applied: number, position: Position) => boolean,
  ): Timeline<S> {
    const copy = this.#createSibling();
    copy.#keyframes = this.#keyframes.slice();
    copy.#landmarks = this.#landmarks;
    copy.#recentEvents = this.#recentEvents.slice();
    copy.#kernel.restore(state);
    copy.#fork(isKept);
    return copy;
  }

  /**
   * Runs forward to `to`, executing at most `maxEvents` events. Returns false if it hit that limit
   * first, so that a caller with a time budget can resume later.
   */
  advanceTo(to: Position, maxEvents: number): boolean {
    for (let left = maxEvents; this.#kernel.hasEventBy(to); left--) {
      if (left === 0) return false;
      this.stepForward();
    }
    this.#advanceClock(to.timeUs);
    return true;
  }

  /** Returns the events in (`from`, `to`], oldest first. Evicted events are recomputed. */
  eventsBetween(from: Position, to: Position): readonly SimEvent<S>[] {
    const out: SimEvent<S>[] = [];
    for (let count = this.#firstAfter(from); count <= this.#edgeCount; count++) {
      const event = this.eventAt(count);
      if (event === null || comparePositions(event, to) > 0) break;
      out.push(event);
    }
    return out;
  }

  /** Returns event number `count`, or null if the run has not reached it yet. */
  eventAt(count: number): SimEvent<S> | null {
    if (count < 1 || count > this.#edgeCount) return null;
    const latest = this.#recentEvents[count % RECENT_EVENT_COUNT];
    if (latest?.count === count) return latest;
    return this.#eventCache.get(count) ?? this.#recomputeEvent(count);
  }

  /**
   * The oldest event number that the event cache can hold when it is filled with the most recently
   * computed events. Older events may be slow to recompute.
   */
  get oldestCachedCount(): number {
    const { pageSize, pages } = this.#retention;
    return Math.max(
      1,
      this.#eventCache.pageRange(Math.max(this.#edgeCount, 1))[0] - pageSize * (pages - 1),
    );
  }

  /**
   * Replaces the list of interventions, keeping the part of the run before the first difference and
   * discarding the rest. The position ends up at or before that difference. Undo, redo and forking
   * all call this and then seek to the desired position.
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

  /** Discards the keyframes, cached events and landmarks that the new interventions invalidate. */
  #fork(isStillValid: (applied: number, position: Position) => boolean): void {
    this.#replayKeyframes = [];
    const keyframe = this.#lastKeyframe((k) => isStillValid(k.applied, k.position));
    this.#keyframes.length = this.#keyframes.indexOf(keyframe) + 1;
    const { applied, position, count } = this.#kernel;
    if (!isStillValid(applied, position) || count < keyframe.count) this.#kernel.restore(keyframe);
    this.#moveEdgeToKernel(this.#kernel.position);
    this.#eventCache.truncate(this.#edgeCount);
    this.#landmarks = this.#landmarks.filter(({ count: at }) => at <= this.#edgeCount);
    this.onFork?.();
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

  /**
   * Returns the latest keyframe that satisfies `condition`, which must hold for the start of the
   * run.
   */
  #lastKeyframe(condition: (keyframe: Keyframe<S['network']>) => boolean): Keyframe<S['network']> {
    const keyframe = this.#keyframes.findLast(condition) ?? this.#keyframes[0];
    assert(keyframe, 'the initial keyframe is missing');
    const replayKeyframe = this.#replayKeyframes.findLast(condition);
    return replayKeyframe && replayKeyframe.count > keyframe.count ? replayKeyframe : keyframe;
  }

  #seekToCount(count: number): void {
    this.restoreKeyframeByCount(count);
    while (this.#kernel.count < count && this.stepForward() !== null);
  }

  /** Replays the cache page that contains event `count`, then restores the current position. */
  #recomputeEvent(count: number): SimEvent<S> | null {
    const present = this.#kernel.save();
    // The replay must not displace the recent events, which would then be recomputed in turn.
    const recentEvents = this.#recentEvents.slice();
    const [first, last] = this.#eventCache.pageRange(count);
    this.#seekToCount(first - 1);
    while (this.#kernel.count < Math.min(last, this.#edgeCount)) {
      const event = this.stepForward();
      if (event === null) break;
      this.#eventCache.set(event);
    }
    this.#kernel.restore(present);
    this.#recentEvents = recentEvents;
    return this.#eventCache.get(count) ?? null;
  }

  /** Returns the number of the first event after a position. */
  #firstAfter(position: Position): number {
    const next = this.#keyframes.findLastIndex((k) => comparePositions(k.position, position) <= 0);
    let low = (this.#keyframes[next]?.count ?? 0) + 1;
    let high = this.#keyframes[next + 1]?.count ?? this.#edgeCount + 1;
    // Most callers ask for the latest events. A probe of an older one might have to recompute it.
    const oldest = this.#recentEvents[(this.count + 1) % RECENT_EVENT_COUNT];
    if (oldest && oldest.count <= this.#edgeCount && comparePositions(oldest, position) <= 0)
      low = Math.max(low, oldest.count + 1);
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
    // A replay saves keyframes only within the last `denseWindow` events, so that scanning the
    // whole run does not fill memory.
    if (!isNew && count < this.#edgeCount - denseWindow) return;
    const before = this.#keyframes.findLastIndex((keyframe) => keyframe.count <= count);
    if (this.#keyframes[before]?.count !== count)
      this.#keyframes.splice(before + 1, 0, this.#kernel.save());
    if (!isNew) return;
    // Keep the last two keyframes so that stepping back from the newest event is fast.
    const left = count - 2 * spacing;
    if (
      !this.keepsEveryKeyframe &&
      left % (UNVISITED_KEYFRAME_STRIDE * spacing) !== 0 &&
      this.#keyframes.at(-3)?.count === left
    )
      this.#keyframes.splice(-3, 1);
    if (count % (spacing * density) === 0) this.#thinKeyframes();
  }

  /**
   * Drops keyframes whose neighbors are close enough together. The allowed gap grows with distance
   * from the edge.
   */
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

/** A position after every other position. */
const END_OF_TIME: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };

function commonPrefix<I extends ScheduledIntervention>(a: readonly I[], b: readonly I[]): number {
  let i = 0;
  while (i < a.length && i < b.length && a[i] === b[i]) i++;
  return i;
}
