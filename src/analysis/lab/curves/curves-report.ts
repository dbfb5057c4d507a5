import { formatNumber } from '../../../text/format.ts';
import type { CrossCheck } from '../checks/cross-check.ts';

export interface PublishedValue {
  readonly value: number;
  /** True if the value is derived from the paper's text rather than stated in it. */
  readonly isDerived: boolean;
}

/** One point of a curve. `redoscope lab` prints it as JSON, so its field names are public. */
export interface CurvePoint {
  readonly x: number;
  /** The mean over all seeds. `least` and `most` give the range. */
  readonly simulated: number;
  readonly least: number;
  readonly most: number;
  readonly calculated: number;
  readonly published: PublishedValue | null;
  /** An explanation of the value, shown to the user. */
  readonly why: string;
}

export interface Curve {
  readonly name: string;
  readonly points: readonly CurvePoint[];
}

/** The result of a sweep: how a metric changes with one setting. */
export interface CurvesReport {
  /** The result in one sentence. */
  readonly answer: string;
  /** Whether the points are results of the simulation, or follow from constants fitted to the paper. */
  readonly kind: 'simulated' | 'calibrated';
  /** The inputs and assumptions. */
  readonly basis: string;
  readonly check: CrossCheck;
  /** Units as they appear in exported column headings, which must not change. */
  readonly xUnit: string;
  readonly yUnit: string;
  /** The axis units as they are displayed in the UI. */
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

/** The verdict depends on the point that differs most from its calculated value. */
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
