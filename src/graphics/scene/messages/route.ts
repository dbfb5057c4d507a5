import type { Point } from '../drawing/display-list.ts';

/** A path cut into equal lengths, so that a share of it is found without searching. */
export interface Route {
  /** Two numbers a sample. */
  readonly samples: readonly number[];
  readonly length: number;
}

const SAMPLES = 48;
const CURVE_STEPS = 24;
const CORNER_STEPS = 6;

/**
 * Draws a path as points: straight runs, curves and rounded corners. D3 emits Bézier curves but cannot evaluate them,
 * and a moving message needs its position on the curve.
 */
export class PathBuilder {
  readonly points: number[] = [];
  readonly #resolution: number;
  #x = 0;
  #y = 0;

  /** `resolution`: so many times as many points, for ways across the whole screen. */
  constructor(resolution = 1) {
    this.#resolution = resolution;
  }

  lineTo(x: number, y: number): this {
    this.points.push(x, y);
    this.#x = x;
    this.#y = y;
    return this;
  }

  /** A cubic Bézier curve. */
  curveTo(c1: Point, c2: Point, x: number, y: number): this {
    const x0 = this.#x;
    const y0 = this.#y;
    const steps = CURVE_STEPS * this.#resolution;
    for (let k = 1; k <= steps; k++) {
      const t = k / steps;
      const s = 1 - t;
      const b0 = s * s * s;
      const b1 = 3 * s * s * t;
      const b2 = 3 * s * t * t;
      const b3 = t * t * t;
      this.lineTo(
        b0 * x0 + b1 * c1.x + b2 * c2.x + b3 * x,
        b0 * y0 + b1 * c1.y + b2 * c2.y + b3 * y,
      );
    }
    return this;
  }

  /** Turns at a corner towards an end, rounded by `r`. */
  cornerTo(at: Point, x: number, y: number, r: number): this {
    const before = Math.hypot(at.x - this.#x, at.y - this.#y);
    const after = Math.hypot(x - at.x, y - at.y);
    const cut = Math.min(r, before, after);
    const ax = at.x - (before && ((at.x - this.#x) / before) * cut);
    const ay = at.y - (before && ((at.y - this.#y) / before) * cut);
    const bx = at.x + (after && ((x - at.x) / after) * cut);
    const by = at.y + (after && ((y - at.y) / after) * cut);
    this.lineTo(ax, ay);
    for (let k = 1; k <= CORNER_STEPS; k++) {
      const t = k / CORNER_STEPS;
      const s = 1 - t;
      this.lineTo(
        s * s * ax + 2 * s * t * at.x + t * t * bx,
        s * s * ay + 2 * s * t * at.y + t * t * by,
      );
    }
    return this.lineTo(x, y);
  }

  toRoute(): Route {
    return resampleEvenly(this.points, SAMPLES * this.#resolution);
  }
}

/** The number at an index that is known to exist. */
const numberAt = (list: readonly number[], k: number): number => list[k] ?? 0;

/** Distance travelled at each point of a polyline. */
function cumulativeDistances(points: readonly number[]): readonly number[] {
  let total = 0;
  const result = [0];
  for (let k = 2; k < points.length; k += 2) {
    const dx = numberAt(points, k) - numberAt(points, k - 2);
    const dy = numberAt(points, k + 1) - numberAt(points, k - 1);
    total += Math.hypot(dx, dy);
    result.push(total);
  }
  return result;
}

/** Cuts a polyline into equal lengths. */
function resampleEvenly(points: readonly number[], count: number): Route {
  const along = cumulativeDistances(points);
  const length = numberAt(along, along.length - 1);
  const samples: number[] = [];
  let leg = 1;
  for (let k = 0; k <= count; k++) {
    const target = (length * k) / count;
    while (leg < along.length - 1 && numberAt(along, leg) < target) leg++;
    const before = numberAt(along, leg - 1);
    const span = numberAt(along, leg) - before;
    const t = span > 0 ? (target - before) / span : 0;
    const at = leg * 2;
    samples.push(lerpAt(points, at - 2, at, t), lerpAt(points, at - 1, at + 1, t));
  }
  return { samples, length };
}

// Runs for every point of every trail in every frame, where `interpolateNumber` would allocate a closure per call.
const lerpAt = (list: readonly number[], a: number, b: number, t: number): number =>
  numberAt(list, a) + (numberAt(list, b) - numberAt(list, a)) * t;

/** The point at a share (0–1) of the way. */
export function pointOnRoute({ samples }: Route, fraction: number): Point {
  const count = samples.length / 2 - 1;
  const at = Math.max(0, Math.min(1, fraction)) * count;
  const k = Math.min(count - 1, Math.floor(at));
  const t = at - k;
  return { x: lerpAt(samples, 2 * k, 2 * k + 2, t), y: lerpAt(samples, 2 * k + 1, 2 * k + 3, t) };
}

/** The same way back. */
export function reverseRoute({ samples, length }: Route): Route {
  const reversed: number[] = [];
  for (let k = samples.length - 2; k >= 0; k -= 2)
    reversed.push(numberAt(samples, k), numberAt(samples, k + 1));
  return { samples: reversed, length };
}
