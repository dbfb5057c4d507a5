import type {
  CurvePoint,
  CurvesReport,
  PublishedValue,
} from '../../../analysis/experiments/curves/curves-report.ts';
import { formatNumber } from '../../../text/format.ts';

export const curveFigure = (value: number): string => formatNumber(Number(value.toPrecision(3)));

export const publishedAs = ({ isDerived }: PublishedValue): string =>
  isDerived ? 'derived' : 'published';

/** Tells a point from all others. */
export const pointName = ({ xLabel }: CurvesReport, curve: string, { x }: CurvePoint): string =>
  `${curve}, ${formatNumber(x)} ${xLabel}`;

/** All about one point. */
export function pointText(report: CurvesReport, curve: string, point: CurvePoint): string {
  const { simulated, calculated, published, why } = point;
  const paper = published ? `, ${curveFigure(published.value)} ${publishedAs(published)}` : '';
  const kind = report.kind === 'calibrated' ? ', calibrated' : '';
  return `${pointName(report, curve, point)}: ${curveFigure(simulated)} ${report.yLabel}${kind} (${curveFigure(calculated)} calculated${paper}). ${why}.`;
}

/** The same for a point by its name; null where there is none. */
export function textOfPoint(report: CurvesReport, id: string | null): string | null {
  for (const { name, points } of report.curves) {
    const point = points.find((each) => pointName(report, name, each) === id);
    if (point) return pointText(report, name, point);
  }
  return null;
}
