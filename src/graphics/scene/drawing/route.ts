import { cumsum, pairs, range } from 'd3-array';
import { piecewise } from 'd3-interpolate';
import { scaleLinear, scaleSequential } from 'd3-scale';
import type { Point } from './display-list.ts';
import { interpolatePoint } from './geometry.ts';

/** A wire, along which messages travel. */
export interface Route {
  /** Returns the point at a fraction (0 to 1) of the route's length. */
  readonly pointAt: (fraction: number) => Point;
  /** The wire as it is drawn, in a flat list of x, y pairs. */
  readonly samples: readonly number[];
  readonly length: number;
}

/** Every wire has the same number of equal pieces, so that a transition can bend it into any other. */
const PIECES = 48;
const FRACTIONS = range(PIECES + 1).map((k) => k / PIECES);
const CURVE_STEPS = 24;
const CORNER_STEPS = 6;

/**
 * Builds a polyline from straight lines, curves and rounded corners. D3 can emit Bézier curves but
 * cannot evaluate them, and a moving message needs its position on the curve.
 */
export class PathBuilder {
  readonly points: Point[] = [];
  #x = 0;
  #y = 0;

  lineTo(x: number, y: number): this {
    this.points.push({ x, y });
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

  /** A long route with tight corners `keepsCorners`, because equal pieces would cut them off. */
  toRoute(keepsCorners = false): Route {
    const legs = pairs(this.points, (a, b) => Math.hypot(b.x - a.x, b.y - a.y));
    const distances = [0, ...cumsum(legs)];
    const length = distances.at(-1) ?? 0;
    const pointAtDistance = scaleLinear(distances, this.points)
      .interpolate(interpolatePoint)
      .clamp(true)
      // Callers divide by the length, which gives NaN if it is zero.
      .unknown(this.points[0] ?? { x: 0, y: 0 });
    const pointAt = (fraction: number): Point => pointAtDistance(fraction * length);
    if (!keepsCorners) return createRoute(pointAt, length);
    // The remaining pieces divide the longest leg.
    const k = legs.indexOf(Math.max(...legs));
    const count = PIECES + 1 - legs.length;
    const added = range(1, count).map((n) =>
      pointAtDistance((distances[k] ?? 0) + ((legs[k] ?? 0) * n) / count),
    );
    return { pointAt, samples: flattenPoints(this.points.toSpliced(k + 1, 0, ...added)), length };
  }
}

export function flattenPoints(points: readonly Point[]): number[] {
  // With `flatMap`, this would be the slowest step of building a route.
  const flat: number[] = [];
  for (const { x, y } of points) flat.push(x, y);
  return flat;
}

/** The scale runs through the drawn points, so a message stays on its wire in a tight corner. */
function createRoute(path: Route['pointAt'], length: number): Route {
  const points = FRACTIONS.map(path);
  // The pieces are equal, so `piecewise` finds one without the search that a scale's stops need.
  const pointAt = scaleSequential(piecewise(interpolatePoint, points)).clamp(true).unknown(path(0));
  return { pointAt, samples: flattenPoints(points), length };
}

export const reverseRoute = ({ pointAt, samples, length }: Route): Route => ({
  pointAt: (fraction) => pointAt(1 - fraction),
  samples: samples.map((_, k) => samples[samples.length - 2 - k + 2 * (k % 2)] ?? 0),
  length,
});
