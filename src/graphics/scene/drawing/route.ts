import type { Point } from './display-list.ts';

/**
 * A path sampled at equal distances, so that the point at any fraction of its length is found in
 * constant time.
 */
export interface Route {
  /** A flat list of x, y pairs. */
  readonly samples: readonly number[];
  readonly length: number;
}

const SAMPLES = 48;
const CURVE_STEPS = 24;
const CORNER_STEPS = 6;

/**
 * Builds a polyline from straight lines, curves and rounded corners. D3 can emit Bézier curves but
 * cannot evaluate them, and a moving message needs its position on the curve.
 */
export class PathBuilder {
  readonly points: number[] = [];
  #x = 0;
  #y = 0;

  lineTo(x: number, y: number): this {
    this.points.push(x, y);
    this.#x = x;
    this.#y = y;
    return this;
  }

  /** Appends a cubic Bézier curve. */
  curveTo(c1: Point, c2: Point, x: number, y: number): this {
    const x0 = this.#x;
    const y0 = this.#y;
    for (let k = 1; k <= CURVE_STEPS; k++) {
      const t = k / CURVE_STEPS;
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

  /** Appends a line to (x, y) by way of the corner `at`, which is rounded with radius `r`. */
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
    return resampleEvenly(this.points, SAMPLES);
  }
}

/**
 * Returns `list[k]`, typed as a number instead of possibly `undefined`. The caller must pass a
 * valid index.
 */
const numberAt = (list: readonly number[], k: number): number => list[k] ?? 0;

/** Returns the distance along a polyline to each of its points. */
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

/** Resamples a polyline into `count` pieces of equal length. */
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

// This runs for every tail point in every frame. D3's `interpolateNumber` would allocate a closure
// per call.
const lerpAt = (list: readonly number[], a: number, b: number, t: number): number =>
  numberAt(list, a) + (numberAt(list, b) - numberAt(list, a)) * t;

/** Returns the point at a fraction (0 to 1) of the route's length. */
export function pointOnRoute({ samples }: Route, fraction: number): Point {
  const count = samples.length / 2 - 1;
  const at = Math.max(0, Math.min(1, fraction)) * count;
  const k = Math.min(count - 1, Math.floor(at));
  const t = at - k;
  return { x: lerpAt(samples, 2 * k, 2 * k + 2, t), y: lerpAt(samples, 2 * k + 1, 2 * k + 3, t) };
}

export function reverseRoute({ samples, length }: Route): Route {
  const reversed: number[] = [];
  for (let k = samples.length - 2; k >= 0; k -= 2)
    reversed.push(numberAt(samples, k), numberAt(samples, k + 1));
  return { samples: reversed, length };
}
