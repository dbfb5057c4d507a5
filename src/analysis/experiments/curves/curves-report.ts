import { formatNumber } from '../../../text/format.ts';
import type { CrossCheck } from '../checks/cross-check.ts';

/** A figure of SIGMOD'17. */
export interface PublishedValue {
  readonly value: number;
  /** The paper has no number for it: it follows from what its text says. */
  readonly isDerived: boolean;
}

export interface CurvePoint {
  readonly x: number;
  /** The mean of all seeds, the least and the most. */
  readonly simulated: number;
  readonly least: number;
  readonly most: number;
  readonly calculated: number;
  readonly published: PublishedValue | null;
  /** What makes it so much. */
  readonly why: string;
}

export interface Curve {
  readonly name: string;
  readonly points: readonly CurvePoint[];
}

/** How a figure changes with one setting. */
export interface CurvesReport {
  /** The result in one sentence. */
  readonly answer: string;
  /** Whether the points are results of the simulation, or follow from constants fitted to the paper. */
  readonly kind: 'simulated' | 'calibrated';
  /** The inputs and assumptions. */
  readonly basis: string;
  readonly check: CrossCheck;
  /** What is counted along the bottom, and what upwards. */
  /** Units as they appear in exported column headings, which must not change. */
  readonly xUnit: string;
  readonly yUnit: string;
  /** The same units as they are displayed. */
  readonly xLabel: string;
  readonly yLabel: string;
  readonly scale: 'linear' | 'log';
  readonly curves: readonly Curve[];
}

/** Rounds to three significant digits: `7.42`, `121,000`. */
export const formatThreeSignificantDigits = (value: number): string =>
  formatNumber(value, { maximumSignificantDigits: 3 });

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

export const summarizeSeeds = (values: readonly number[]) => ({
  simulated: mean(values),
  least: Math.min(...values),
  most: Math.max(...values),
});

export function curveEndpoints({ name, points }: Curve): readonly [CurvePoint, CurvePoint] {
  const [first, last] = [points[0], points.at(-1)];
  if (!first || !last) throw new Error(`the curve "${name}" has no points`);
  return [first, last];
}

/** Judges by the point that is furthest from its calculation. */
export function crossCheckCurves(
  curves: readonly Curve[],
  methodText: string,
  tolerancePercent: number,
): CrossCheck {
  const relativeErrors = curves.flatMap(({ points }) =>
    points.map(({ simulated, calculated }) => Math.abs(simulated / calculated - 1)),
  );
  const percent = Math.ceil(100 * Math.max(...relativeErrors));
  return {
    verdict: percent <= tolerancePercent ? 'agrees' : 'differs',
    says: `${methodText} The simulated points differ from it by up to ${percent}% (the tolerance is ${tolerancePercent}%).`,
  };
}
