import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Kernel } from './kernel/kernel.ts';
import type { SimEvent } from './sim-event.ts';
import { comparePositions, endOfInstant as endOf, type Position } from './time.ts';
import { type RetentionPolicy, Timeline } from './timeline.ts';
import {
  freezingDriver,
  kernelDigest,
  positionOf,
  type ToyAct,
  type ToySystem,
  toyModel,
} from './toy.testkit.ts';

const SEED = 3;
/** Tiny limits, so that a short run already exercises keyframe thinning and cache eviction. */
const SMALL_RETENTION: RetentionPolicy = {
  spacing: 16,
  denseWindow: 96,
  density: 6,
  pageSize: 32,
  pages: 3,
};

const act = (timeUs: number, n: number, does: ToyAct['does'], to = 'S1'): ToyAct => ({
  at: { timeUs, n },
  does,
  to,
});
const FAULTS: readonly ToyAct[] = [
  act(90, 0, 'CHOKE', 'S2'),
  act(200, 1, 'KILL', 'S1'),
  act(200, 1, 'slow', 'S3'),
  act(200, 2, 'CHOKE', 'S4'),
  act(500, 0, 'KILL', 'W'),
  act(700, 3, 'REVIVE', 'S1'),
];

const createTimeline = (acts: readonly ToyAct[], retention?: RetentionPolicy) =>
  new Timeline(toyModel(), SEED, acts, freezingDriver(), retention);

/** A reference run that only ever steps forward from the start. */
class ReferenceRun {
  readonly #acts: readonly ToyAct[];
  readonly #kernel: Kernel<ToySystem>;
  readonly events: SimEvent<ToySystem>[] = [];

  constructor(acts: readonly ToyAct[]) {
    this.#acts = acts;
    this.#kernel = new Kernel(toyModel(), SEED, acts);
  }

  /** Returns the number of events at or before a position. */
  countAt(to: Position): number {
    for (;;) {
      const last = this.events.at(-1);
      if (last !== undefined && comparePositions(positionOf(last), to) > 0) break;
      const next = this.#kernel.step();
      if (next === null) break;
      this.events.push(next);
    }
    return this.events.findLastIndex((each) => comparePositions(positionOf(each), to) <= 0) + 1;
  }

  digestAt(to: Position): string {
    const kernel = new Kernel(toyModel(), SEED, this.#acts);
    const count = this.countAt(to);
    while (kernel.count < count) kernel.step();
    kernel.advanceClock(to.timeUs);
    return kernelDigest(kernel);
  }

  between(from: Position, to: Position): readonly SimEvent<ToySystem>[] {
    return this.events.slice(this.countAt(from), this.countAt(to));
  }
}

/** Equivalent to `toEqual`, but faster: the slow matcher runs only to report a mismatch. */
const expectDeepEqual = (actual: unknown, expected: unknown): void => {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
};

type ToyTimeline = ReturnType<typeof createTimeline>;

/** Replaces the timeline's interventions, then seeks to `present`. */
function rerun(timeline: ToyTimeline, acts: readonly ToyAct[], present = timeline.position): void {
  timeline.setInterventions(acts);
  timeline.seek(present);
}

/** Applies operations to a timeline and compares each resulting state with a reference run. */
class TimelineChecker {
  #acts: readonly ToyAct[] = [];
  #timeline: ToyTimeline = createTimeline(this.#acts, SMALL_RETENTION);
  #reference = new ReferenceRun(this.#acts);
  #undone: ToyAct[] = [];

  rerun(acts: readonly ToyAct[], present?: Position): void {
    rerun(this.#timeline, acts, present);
    this.#remember(acts);
    if (present !== undefined) this.#expectAt(present);
  }

  #remember(acts: readonly ToyAct[]): void {
    this.#acts = acts;
    this.#reference = new ReferenceRun(acts);
  }

  /**
   * Adds an intervention at `at`, or at the current position if `at` is null. `at` may be in the
   * past or between events of the same microsecond.
   */
  act(does: ToyAct['does'], at: Position | null): void {
    const place = at ?? this.#timeline.position;
    const acts = [...this.#acts, { at: place, does, to: does === 'KILL' ? 'W' : 'S2' }];
    this.#undone = [];
    this.rerun(acts.toSorted((a, b) => comparePositions(a.at, b.at)));
  }

  undo(): void {
    const last = this.#acts.at(-1);
    if (last === undefined) return;
    this.#undone.push(last);
    this.rerun(this.#acts.slice(0, -1));
  }

  redo(present: Position): void {
    const next = this.#undone.pop();
    if (next !== undefined) this.rerun([...this.#acts, next], present);
  }

  reload(): void {
    const { position } = this.#timeline;
    this.#timeline = createTimeline(this.#acts, SMALL_RETENTION);
    this.seek(position);
  }

  seek(to: Position): void {
    this.#timeline.seek(to);
    this.#expectAt(to);
  }

  advance(spanUs: number, events: number): void {
    const toUs = this.#timeline.position.timeUs + spanUs;
    const before = this.#timeline.count;
    if (this.#timeline.advanceTo(endOf(toUs), events)) this.#expectAt(endOf(toUs));
    else expect(this.#timeline.count).toBe(before + events);
  }

  forward(): void {
    const { position } = this.#timeline;
    const [next] = this.#reference.between(position, { timeUs: position.timeUs + 5_000, n: 0 });
    expect(this.#timeline.stepForward()).toEqual(next ?? null);
    expect(this.#timeline.eventAt(this.#timeline.count)).toEqual(next);
  }

  back(): void {
    const { count } = this.#timeline;
    this.#reference.countAt(this.#timeline.position);
    expect(this.#timeline.stepBack()).toEqual(this.#reference.events[count - 1] ?? null);
    expect(this.#timeline.count).toBe(Math.max(0, count - 1));
  }

  /** Asserts that the timeline has run exactly the events at or before `to`. */
  #expectAt(to: Position): void {
    expect(this.#timeline.count).toBe(this.#reference.countAt(to));
    expect(this.#timeline.position.timeUs).toBe(to.timeUs);
  }

  check(from: Position, to: Position): void {
    const { position, edge, edgeCount } = this.#timeline;
    expect(kernelDigest(this.#timeline.kernel)).toBe(this.#reference.digestAt(position));
    expect(comparePositions(position, edge)).toBeLessThanOrEqual(0);
    expect(edgeCount).toBe(this.#reference.countAt(edge));
    const end = comparePositions(to, edge) < 0 ? to : edge;
    const start = comparePositions(from, end) < 0 ? from : end;
    expectDeepEqual(this.#timeline.eventsBetween(start, to), this.#reference.between(start, end));
    expect(this.#timeline.position).toEqual(position);
  }

  finish(): void {
    this.seek({ timeUs: 650, n: 0 });
    this.check({ timeUs: 0, n: 0 }, { timeUs: 650, n: 0 });
  }
}

describe('a timeline', () => {
  const place: fc.Arbitrary<Position> = fc.record({
    timeUs: fc.oneof(
      fc.nat(1_500),
      fc.nat(300).map((step) => step * 5),
    ),
    n: fc.oneof(fc.nat(6), fc.constant(Number.MAX_SAFE_INTEGER)),
  });
  const does = fc.constantFrom<ToyAct['does'][]>('KILL', 'CHOKE', 'slow', 'REVIVE', 'storm');
  type Move = (checker: TimelineChecker) => void;
  const move: fc.Arbitrary<readonly [string, Move]> = fc.oneof(
    place.map((to) => [`seek ${to.timeUs}.${to.n}`, (w: TimelineChecker) => w.seek(to)] as const),
    fc.constant(['forward', (w: TimelineChecker) => w.forward()] as const),
    fc.constant(['back', (w: TimelineChecker) => w.back()] as const),
    fc
      .tuple(fc.nat(200), fc.integer({ min: 1, max: 400 }))
      .map(([us, n]) => [`advance ${us} ${n}`, (w: TimelineChecker) => w.advance(us, n)] as const),
    fc
      .tuple(does, fc.option(place))
      .map(
        ([what, at]) =>
          [`${what} ${JSON.stringify(at)}`, (w: TimelineChecker) => w.act(what, at)] as const,
      ),
    fc.constant(['undo', (w: TimelineChecker) => w.undo()] as const),
    place.map((to) => [`redo ${to.timeUs}.${to.n}`, (w: TimelineChecker) => w.redo(to)] as const),
    fc.constant(['reload', (w: TimelineChecker) => w.reload()] as const),
  );
  const walk = fc.array(fc.tuple(move, place, place), { maxLength: 30, size: 'max' });

  it('matches a forward-only run after any sequence of seeks, steps and edits', async () => {
    await fc.assert(
      fc.property(walk, (moves) => {
        const checker = new TimelineChecker();
        for (const [[, applyMove], from, to] of moves) {
          applyMove(checker);
          checker.check(from, to);
        }
        checker.finish();
      }),
      { numRuns: 25 },
    );
  }, 120_000);

  it('seeks to any position among simultaneous events, in both directions', () => {
    const reference = new ReferenceRun(FAULTS);
    reference.countAt(endOf(900));
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    timeline.seek({ timeUs: 900, n: 0 });
    for (const event of reference.events.toReversed()) {
      timeline.seek(positionOf(event));
      expect(timeline.count).toBe(event.count);
      expect(timeline.eventAt(timeline.count)).toEqual(event);
    }
    for (const event of reference.events) {
      timeline.seek({ timeUs: event.timeUs, n: event.n - 1 });
      expect(timeline.count).toBe(event.count - 1);
    }
  });

  it('passes through the same states when stepping back to the start and forward again', () => {
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    timeline.seek(endOf(600));
    const moments: string[] = [];
    while (timeline.count > 0) {
      moments.push(timeline.hash());
      expect(timeline.stepBack()).not.toBeNull();
    }
    expect(timeline.stepBack()).toBeNull();
    while (moments.length > 0) {
      timeline.stepForward();
      expect(timeline.hash()).toBe(moments.pop());
    }
  });

  it('restores any position exactly after its keyframes have been thinned', () => {
    const reference = new Kernel(toyModel(), SEED, FAULTS);
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    const moments: (readonly [Position, string])[] = [];
    for (let i = 1; i <= 6_000; i++) {
      reference.step();
      timeline.stepForward();
      if (i % 61 === 0) moments.push([reference.position, kernelDigest(reference)]);
    }
    for (const [position, digest] of [...moments, ...moments.toReversed()]) {
      timeline.seek(position);
      expect(kernelDigest(timeline.kernel)).toBe(digest);
    }
    expect(timeline.edgeCount).toBe(6_000);
  });

  it('recomputes evicted events without changing its position', () => {
    const reference = new ReferenceRun(FAULTS);
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    timeline.seek(endOf(1_500));
    const { position } = timeline;
    expect(timeline.oldestCachedCount).toBeGreaterThan(32);
    expect(timeline.eventAt(7)).toEqual(reference.between({ timeUs: 0, n: 0 }, endOf(500))[6]);
    const early = [{ timeUs: 40, n: 1 }, endOf(120)] as const;
    expect(timeline.eventsBetween(...early)).toEqual(reference.between(...early));
    expect(timeline.position).toEqual(position);
    expect(timeline.eventAt(timeline.edgeCount + 1)).toBeNull();
    expect(timeline.eventAt(0)).toBeNull();
  });

  it('tracks the furthest computed position and keeps it when seeking back', () => {
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    expect(timeline.advanceTo(endOf(400), 10)).toBe(false);
    expect([timeline.count, timeline.edgeCount]).toEqual([10, 10]);
    expect(timeline.advanceTo(endOf(403), 10_000)).toBe(true);
    const { edge, edgeCount } = timeline;
    expect(edge.timeUs).toBe(403);
    timeline.stepBack();
    timeline.stepForward();
    timeline.seek({ timeUs: 100, n: 0 });
    expect([timeline.edge, timeline.edgeCount]).toEqual([edge, edgeCount]);
    rerun(timeline, [...FAULTS, act(403, edge.n, 'KILL', 'S5')]);
    expect([timeline.edge, timeline.edgeCount]).toEqual([edge, edgeCount]);
    rerun(timeline, [act(50, 0, 'KILL', 'S5'), ...FAULTS]);
    expect(comparePositions(timeline.edge, edge)).toBeLessThan(0);
  });

  it('returns the complete event history after a fork made from a past position', () => {
    const timeline = createTimeline(FAULTS, SMALL_RETENTION);
    timeline.seek(endOf(1_200));
    timeline.seek({ timeUs: 60, n: 0 });
    const acts = [...FAULTS, act(900, 0, 'KILL', 'S5')];
    rerun(timeline, acts);
    timeline.seek(endOf(1_200));
    const reference = new ReferenceRun(acts);
    const all = [{ timeUs: 0, n: 0 }, endOf(1_200)] as const;
    expect(timeline.eventsBetween(...all)).toEqual(reference.between(...all));
  });

  it('keeps landmark events after cache eviction, and drops those discarded by a fork', () => {
    const isLandmark = ({ count }: SimEvent<ToySystem>): boolean => count % 50 === 7;
    const timeline = new Timeline(
      toyModel(),
      SEED,
      FAULTS,
      freezingDriver(),
      SMALL_RETENTION,
      isLandmark,
    );
    const counts = () => timeline.landmarks.map(({ count }) => count);
    timeline.seek(endOf(3_000));
    const all = Array.from({ length: timeline.edgeCount }, (_, i) => i + 1);
    expect(counts()).toEqual(all.filter((count) => count % 50 === 7));
    const before = counts();
    expect(before[0]).toBeLessThan(timeline.oldestCachedCount);
    timeline.seek(endOf(10));
    timeline.seek(endOf(3_000));
    expect(counts()).toEqual(before);
    timeline.seek(endOf(400));
    rerun(timeline, [...FAULTS.slice(0, 4), act(400, 0, 'KILL', 'S2')]);
    expect(counts()).toEqual(before.filter((count) => count <= timeline.edgeCount));
  });

  it('matches a forward-only run with the default retention policy', () => {
    const timeline = createTimeline(FAULTS);
    const reference = new ReferenceRun(FAULTS);
    timeline.seek(endOf(3_000));
    timeline.seek({ timeUs: 1_000, n: 2 });
    expect(kernelDigest(timeline.kernel)).toBe(reference.digestAt({ timeUs: 1_000, n: 2 }));
    expect(timeline.oldestCachedCount).toBe(1);
  });
});
