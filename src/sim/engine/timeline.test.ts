import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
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
/** So little that a short run needs everything that a long one does. */
const SMALL: RetentionPolicy = { spacing: 16, denseWindow: 96, density: 6, pageSize: 32, pages: 3 };

const act = (timeUs: number, n: number, does: ToyAct['does'], to = 'S1'): ToyAct => ({
  at: { timeUs, n },
  does,
  to,
});
const busy: readonly ToyAct[] = [
  act(90, 0, 'CHOKE', 'S2'),
  act(200, 1, 'KILL', 'S1'),
  act(200, 1, 'slow', 'S3'),
  act(200, 2, 'CHOKE', 'S4'),
  act(500, 0, 'KILL', 'W'),
  act(700, 3, 'REVIVE', 'S1'),
];

const open = (acts: readonly ToyAct[], memory?: RetentionPolicy) =>
  new Timeline(toyModel(), SEED, acts, freezingDriver(), memory);

/** A run played straight from its start, which knows nothing of time travel. */
class Straight {
  readonly #acts: readonly ToyAct[];
  readonly #kernel: Kernel<ToySystem>;
  readonly events: SimEvent<ToySystem>[] = [];

  constructor(acts: readonly ToyAct[]) {
    this.#acts = acts;
    this.#kernel = new Kernel(toyModel(), SEED, acts);
  }

  /** How many events lie at or before a position. */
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

/** As `toEqual`, which is slow, but only where it has something to say. */
const same = (actual: unknown, expected: unknown): void => {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
};

type Line = ReturnType<typeof open>;

/** Another list of acts, and back to the present. */
function rerun(line: Line, acts: readonly ToyAct[], present = line.position): void {
  line.setInterventions(acts);
  line.seek(present);
}

/** Walks about in a timeline and compares every place it comes to with a straight run. */
class Walker {
  #acts: readonly ToyAct[] = [];
  #line: Line = open(this.#acts, SMALL);
  #straight = new Straight(this.#acts);
  #undone: ToyAct[] = [];

  rerun(acts: readonly ToyAct[], present?: Position): void {
    rerun(this.#line, acts, present);
    this.#remember(acts);
    if (present !== undefined) this.#expectAt(present);
  }

  #remember(acts: readonly ToyAct[]): void {
    this.#acts = acts;
    this.#straight = new Straight(acts);
  }

  /** An act at the present, or at a place that may lie in the past or among events of one time. */
  act(does: ToyAct['does'], at: Position | null): void {
    const place = at ?? this.#line.position;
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
    const { position } = this.#line;
    this.#line = open(this.#acts, SMALL);
    this.seek(position);
  }

  seek(to: Position): void {
    this.#line.seek(to);
    this.#expectAt(to);
  }

  advance(spanUs: number, events: number): void {
    const toUs = this.#line.position.timeUs + spanUs;
    const before = this.#line.count;
    if (this.#line.advanceTo(endOf(toUs), events)) this.#expectAt(endOf(toUs));
    else expect(this.#line.count).toBe(before + events);
  }

  forward(): void {
    const { position } = this.#line;
    const [next] = this.#straight.between(position, { timeUs: position.timeUs + 5_000, n: 0 });
    expect(this.#line.stepForward()).toEqual(next ?? null);
    expect(this.#line.eventAt(this.#line.count)).toEqual(next);
  }

  back(): void {
    const { count } = this.#line;
    this.#straight.countAt(this.#line.position);
    expect(this.#line.stepBack()).toEqual(this.#straight.events[count - 1] ?? null);
    expect(this.#line.count).toBe(Math.max(0, count - 1));
  }

  /** That the timeline is where it was sent: after every event of the place, and no other. */
  #expectAt(to: Position): void {
    expect(this.#line.count).toBe(this.#straight.countAt(to));
    expect(this.#line.position.timeUs).toBe(to.timeUs);
  }

  check(from: Position, to: Position): void {
    const { position, edge, edgeCount } = this.#line;
    expect(kernelDigest(this.#line.kernel)).toBe(this.#straight.digestAt(position));
    expect(comparePositions(position, edge)).toBeLessThanOrEqual(0);
    expect(edgeCount).toBe(this.#straight.countAt(edge));
    const end = comparePositions(to, edge) < 0 ? to : edge;
    const start = comparePositions(from, end) < 0 ? from : end;
    same(this.#line.eventsBetween(start, to), this.#straight.between(start, end));
    expect(this.#line.position).toEqual(position);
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
  type Move = (walker: Walker) => void;
  const move: fc.Arbitrary<readonly [string, Move]> = fc.oneof(
    place.map((to) => [`seek ${to.timeUs}.${to.n}`, (w: Walker) => w.seek(to)] as const),
    fc.constant(['forward', (w: Walker) => w.forward()] as const),
    fc.constant(['back', (w: Walker) => w.back()] as const),
    fc
      .tuple(fc.nat(200), fc.integer({ min: 1, max: 400 }))
      .map(([us, n]) => [`advance ${us} ${n}`, (w: Walker) => w.advance(us, n)] as const),
    fc
      .tuple(does, fc.option(place))
      .map(
        ([what, at]) => [`${what} ${JSON.stringify(at)}`, (w: Walker) => w.act(what, at)] as const,
      ),
    fc.constant(['undo', (w: Walker) => w.undo()] as const),
    place.map((to) => [`redo ${to.timeUs}.${to.n}`, (w: Walker) => w.redo(to)] as const),
    fc.constant(['reload', (w: Walker) => w.reload()] as const),
  );
  const walk = fc.array(fc.tuple(move, place, place), { maxLength: 30, size: 'max' });

  it('stands after any walk through time where a straight run would', () => {
    fc.assert(
      fc.property(walk, (moves) => {
        const walker = new Walker();
        for (const [[, go], from, to] of moves) {
          go(walker);
          walker.check(from, to);
        }
        walker.finish();
      }),
      { numRuns: 25 },
    );
  }, 120_000);

  it('goes to any position inside a tie, either way', () => {
    const straight = new Straight(busy);
    straight.countAt(endOf(900));
    const line = open(busy, SMALL);
    line.seek({ timeUs: 900, n: 0 });
    for (const event of straight.events.toReversed()) {
      line.seek(positionOf(event));
      expect(line.count).toBe(event.count);
      expect(line.eventAt(line.count)).toEqual(event);
    }
    for (const event of straight.events) {
      line.seek({ timeUs: event.timeUs, n: event.n - 1 });
      expect(line.count).toBe(event.count - 1);
    }
  });

  it('steps back through the whole run and forward again over the same moments', () => {
    const line = open(busy, SMALL);
    line.seek(endOf(600));
    const moments: string[] = [];
    while (line.count > 0) {
      moments.push(line.hash());
      expect(line.stepBack()).not.toBeNull();
    }
    expect(line.stepBack()).toBeNull();
    while (moments.length > 0) {
      line.stepForward();
      expect(line.hash()).toBe(moments.pop());
    }
  });

  it('comes back exactly to any moment of a run long enough to thin its keyframes', () => {
    const straight = new Kernel(toyModel(), SEED, busy);
    const line = open(busy, SMALL);
    const moments: (readonly [Position, string])[] = [];
    for (let i = 1; i <= 6_000; i++) {
      straight.step();
      line.stepForward();
      if (i % 61 === 0) moments.push([straight.position, kernelDigest(straight)]);
    }
    for (const [position, was] of [...moments, ...moments.toReversed()]) {
      line.seek(position);
      expect(kernelDigest(line.kernel)).toBe(was);
    }
    expect(line.edgeCount).toBe(6_000);
  });

  it('recomputes accounts it let go of, and stays where it is', () => {
    const straight = new Straight(busy);
    const line = open(busy, SMALL);
    line.seek(endOf(1_500));
    const { position } = line;
    expect(line.oldestCachedCount).toBeGreaterThan(32);
    expect(line.eventAt(7)).toEqual(straight.between({ timeUs: 0, n: 0 }, endOf(500))[6]);
    const early = [{ timeUs: 40, n: 1 }, endOf(120)] as const;
    expect(line.eventsBetween(...early)).toEqual(straight.between(...early));
    expect(line.position).toEqual(position);
    expect(line.eventAt(line.edgeCount + 1)).toBeNull();
    expect(line.eventAt(0)).toBeNull();
  });

  it('knows the furthest moment it computed, and keeps it when going back', () => {
    const line = open(busy, SMALL);
    expect(line.advanceTo(endOf(400), 10)).toBe(false);
    expect([line.count, line.edgeCount]).toEqual([10, 10]);
    expect(line.advanceTo(endOf(403), 10_000)).toBe(true);
    const { edge, edgeCount } = line;
    expect(edge.timeUs).toBe(403);
    line.stepBack();
    line.stepForward();
    line.seek({ timeUs: 100, n: 0 });
    expect([line.edge, line.edgeCount]).toEqual([edge, edgeCount]);
    rerun(line, [...busy, act(403, edge.n, 'KILL', 'S5')]);
    expect([line.edge, line.edgeCount]).toEqual([edge, edgeCount]);
    rerun(line, [act(50, 0, 'KILL', 'S5'), ...busy]);
    expect(comparePositions(line.edge, edge)).toBeLessThan(0);
  });

  it('forked while it is in the past leaves no hole in what it tells', () => {
    const line = open(busy, SMALL);
    line.seek(endOf(1_200));
    line.seek({ timeUs: 60, n: 0 });
    const acts = [...busy, act(900, 0, 'KILL', 'S5')];
    rerun(line, acts);
    line.seek(endOf(1_200));
    const straight = new Straight(acts);
    const all = [{ timeUs: 0, n: 0 }, endOf(1_200)] as const;
    expect(line.eventsBetween(...all)).toEqual(straight.between(...all));
  });

  it('keeps the account of a landmark as long as the run, and no longer', () => {
    const isLandmark = ({ count }: SimEvent<ToySystem>): boolean => count % 50 === 7;
    const line = new Timeline(toyModel(), SEED, busy, freezingDriver(), SMALL, isLandmark);
    const counts = () => line.landmarks.map(({ count }) => count);
    line.seek(endOf(3_000));
    const all = Array.from({ length: line.edgeCount }, (_, i) => i + 1);
    expect(counts()).toEqual(all.filter((count) => count % 50 === 7));
    const before = counts();
    expect(before[0]).toBeLessThan(line.oldestCachedCount);
    line.seek(endOf(10));
    line.seek(endOf(3_000));
    expect(counts()).toEqual(before);
    line.seek(endOf(400));
    rerun(line, [...busy.slice(0, 4), act(400, 0, 'KILL', 'S2')]);
    expect(counts()).toEqual(before.filter((count) => count <= line.edgeCount));
  });

  it('is the same with the memory it really has', () => {
    const line = open(busy);
    const straight = new Straight(busy);
    line.seek(endOf(3_000));
    line.seek({ timeUs: 1_000, n: 2 });
    expect(kernelDigest(line.kernel)).toBe(straight.digestAt({ timeUs: 1_000, n: 2 }));
    expect(line.oldestCachedCount).toBe(1);
  });
});
