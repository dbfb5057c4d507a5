import { EventCache } from './accounts.ts';
import { assert } from './assert.ts';
import { compiled, type Driver } from './charts/driver.ts';
import type { SimEvent } from './happening.ts';
import { Kernel } from './kernel/kernel.ts';
import type { Keyframe } from './kernel/keyframe.ts';
import type { Model, Scheduled, System } from './model.ts';
import { comparePositions, type Micros, type Position } from './time.ts';

/** How much of a run is kept so that no moment of it is far away. */
export interface Memory {
  /** Events between keyframes where somebody has looked, as far back from the edge as `near` events. */
  readonly spacing: number;
  readonly near: number;
  /** Beyond, keyframes may lie apart by one part in so many of their distance from there. */
  readonly density: number;
  /** Events whose accounts are kept and let go of together. */
  readonly page: number;
  readonly pages: number;
}

/** Picks the few events whose accounts are kept as long as the run: later ones are told by them. */
export type Landmark<S extends System> = (event: SimEvent<S>) => boolean;

/** A keyframe has some 90 kB that its neighbours have not, a lonely one near a megabyte; an account half a kilobyte. */
const MEMORY: Memory = { spacing: 768, near: 300_000, density: 8, page: 1_024, pages: 32 };

/**
 * Where nobody has looked yet, one keyframe in so many is left. Each keeps what would else be garbage, and together
 * they cost a run a sixth of its speed.
 */
const LEFT = 4;

/**
 * Accounts of so many events that were carried out last are kept whoever asks. Few, and each in the place of an older
 * one: most are gone before the garbage collector has to move them, which halved the speed of the engine.
 */
const LATEST = 1_024;

/** Of the first events too: few runs that somebody looks at are longer, and views read them from the beginning. */
const FIRST = 8_192;

/** Of what is carried out again, one moment in so many is remembered for a while. */
const PASSED = 48;

/**
 * A run that can be played, stepped both ways, sought and forked. Time travel is one mechanism: the
 * nearest keyframe at or before the moment, then replay.
 */
export class Timeline<S extends System> {
  readonly #kernel: Kernel<S>;
  readonly #memory: Memory;
  readonly #latest: SimEvent<S>[] = [];
  readonly #eventCache: EventCache<S>;
  readonly #isLandmark: Landmark<S>;
  #landmarks: SimEvent<S>[] = [];
  #keyframes: Keyframe<S['network']>[];
  /** Moments that were passed last on the way to the present one: a step back from there is short. */
  #passed: readonly Keyframe<S['network']>[] = [];
  /** As two numbers: an object for each event would cost more than the rest of this class. */
  #edgeUs: Micros = 0;
  #edgeN = 0;
  #edgeCount = 0;
  /** Interventions carried out before the edge. */
  #edgeApplied = 0;
  #interventions: readonly S['intervention'][];

  constructor(
    model: Model<S>,
    seed: number,
    interventions: readonly S['intervention'][],
    driver: Driver = compiled(),
    memory: Memory = MEMORY,
    isLandmark: Landmark<S> = () => false,
  ) {
    this.#isLandmark = isLandmark;
    this.#interventions = interventions;
    this.#memory = memory;
    this.#eventCache = new EventCache(memory.page, memory.pages);
    this.#kernel = new Kernel(model, seed, interventions, driver);
    this.#keyframes = [this.#kernel.save()];
  }

  /** The cluster at the present position. Changes with it: read it, do not keep it. */
  get world(): Kernel<S> {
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
    this.#latest[event.count % LATEST] = event;
    if (event.count % this.#memory.spacing === 0) this.#keep(isNew);
    else if (!isNew && event.count % PASSED === 0)
      this.#passed = [...this.#passed.slice(-1), this.#kernel.save()];
    if (isNew) {
      if (event.count <= FIRST) this.#eventCache.set(event);
      if (this.#isLandmark(event)) this.#landmarks.push(event);
      this.#edgeIsHere(event);
    }
    return event;
  }

  /** Back to just before the last event. Returns the event undone; null at the start. */
  stepBack(): SimEvent<S> | null {
    const { count } = this.#kernel;
    const undone = this.eventAt(count);
    this.#toCount(Math.max(count - 1, 0));
    return undone;
  }

  /** To the nearest moment at hand with no more than `count` events behind it. */
  leapToCount(count: number): void {
    this.#kernel.restore(this.#lastKeyframe((k) => k.count <= count));
  }

  /** To a position, exactly, either way. Beyond the edge the run is computed onward. */
  seek(to: Position): void {
    this.leap(to);
    this.onward(to, Number.POSITIVE_INFINITY);
  }

  /** To the nearest moment at or before `to` that is at hand: `onward` goes the rest of the way. */
  leap(to: Position): void {
    const back = comparePositions(to, this.#kernel.position) < 0;
    const keyframe = this.#lastKeyframe((k) => comparePositions(k.position, to) <= 0);
    // Ahead, a keyframe helps only if it lies nearer than the present position.
    if (back || keyframe.count > this.#kernel.count) this.#kernel.restore(keyframe);
  }

  /**
   * Lets the run go on to a position ahead, at most `maxEvents` events. False when it stopped short of it, so
   * that a caller with a budget can come back.
   */
  onward(to: Position, maxEvents: number): boolean {
    for (let left = maxEvents; this.#kernel.reaches(to); left--) {
      if (left === 0) return false;
      this.stepForward();
    }
    this.#settle(to.timeUs);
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
    const latest = this.#latest[count % LATEST];
    if (latest?.count === count) return latest;
    return this.#eventCache.get(count) ?? this.#recall(count);
  }

  /** The oldest event whose account is sure to be at hand: older ones may take time to recompute. */
  get oldestCachedCount(): number {
    const { page, pages } = this.#memory;
    return Math.max(
      1,
      this.#eventCache.pageOf(Math.max(this.#edgeCount, 1))[0] - page * (pages - 1),
    );
  }

  /**
   * Changes what is done from outside: keeps the common past and forgets the rest. The run then stands at or
   * before where it changes. Undo, redo and forking are all this, and the way back to the present.
   */
  replan(interventions: readonly S['intervention'][]): void {
    const common = commonPrefix(this.#interventions, interventions);
    const changed = interventions[common]?.at ?? NEVER;
    const holds = (applied: number, position: Position): boolean =>
      applied <= common && comparePositions(position, changed) <= 0;
    this.#interventions = interventions;
    this.#kernel.reschedule(interventions);
    if (!holds(this.#edgeApplied, this.edge)) this.#fork(holds);
  }

  /** Forgets everything that no longer holds. */
  #fork(holds: (applied: number, position: Position) => boolean): void {
    this.#passed = [];
    const keyframe = this.#lastKeyframe((k) => holds(k.applied, k.position));
    this.#keyframes.length = this.#keyframes.indexOf(keyframe) + 1;
    const { applied, position, count } = this.#kernel;
    if (!holds(applied, position) || count < keyframe.count) this.#kernel.restore(keyframe);
    this.#edgeIsHere(this.#kernel.position);
    this.#eventCache.truncate(this.#edgeCount);
    this.#landmarks = this.#landmarks.filter(({ count: at }) => at <= this.#edgeCount);
  }

  #settle(timeUs: Micros): void {
    this.#kernel.settle(timeUs);
    const { position } = this.#kernel;
    if (comparePositions(position, this.edge) > 0) this.#edgeAt(position);
  }

  #edgeAt({ timeUs, n }: Position): void {
    this.#edgeUs = timeUs;
    this.#edgeN = n;
  }

  #edgeIsHere(at: Position): void {
    this.#edgeAt(at);
    this.#edgeCount = this.#kernel.count;
    this.#edgeApplied = this.#kernel.applied;
  }

  /** The last keyframe that satisfies a condition which holds at the start of the run. */
  #lastKeyframe(condition: (keyframe: Keyframe<S['network']>) => boolean): Keyframe<S['network']> {
    const keyframe = this.#keyframes.findLast(condition) ?? this.#keyframes[0];
    assert(keyframe, 'the start of a run is always kept');
    const passed = this.#passed.findLast(condition);
    return passed && passed.count > keyframe.count ? passed : keyframe;
  }

  #toCount(count: number): void {
    this.leapToCount(count);
    while (this.#kernel.count < count && this.stepForward() !== null);
  }

  /** Recomputes the accounts around an event, and comes back. */
  #recall(count: number): SimEvent<S> | null {
    const present = this.#kernel.save();
    const [first, last] = this.#eventCache.pageOf(count);
    this.#toCount(first - 1);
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

  #keep(isNew: boolean): void {
    const { count } = this.#kernel;
    const { spacing, near, density } = this.#memory;
    // Far back few are enough, also for whoever goes through all of it.
    if (!isNew && count < this.#edgeCount - near) return;
    const before = this.#keyframes.findLastIndex((keyframe) => keyframe.count <= count);
    if (this.#keyframes[before]?.count !== count)
      this.#keyframes.splice(before + 1, 0, this.#kernel.save());
    if (!isNew) return;
    // The last two stay for whoever steps back from here.
    const left = count - 2 * spacing;
    if (left % (LEFT * spacing) !== 0 && this.#keyframes.at(-3)?.count === left)
      this.#keyframes.splice(-3, 1);
    if (count % (spacing * density) === 0) this.#thin();
  }

  /** Drops keyframes whose neighbours lie near enough: the further back, the fewer are needed. */
  #thin(): void {
    const all = this.#keyframes;
    const { near, density } = this.#memory;
    const far = this.#kernel.count - near;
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
const NEVER: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };

function commonPrefix<I extends Scheduled>(a: readonly I[], b: readonly I[]): number {
  let i = 0;
  while (i < a.length && i < b.length && a[i] === b[i]) i++;
  return i;
}
