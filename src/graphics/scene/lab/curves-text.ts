import type {
  CurvePoint,
  CurvesReport,
  PublishedValue,
} from '../../../analysis/lab/curves/curves-report.ts';
import { formatNumber } from '../../../text/format.ts';

export const formatCurveValue = (value: number): string =>
  formatNumber(Number(value.toPrecision(3)));

export const provenanceLabel = ({ isDerived }: PublishedValue): string =>
  isDerived ? 'derived' : 'published';

/** Returns a point's unique ID, which is also its readable name. */
export const curvePointId = ({ xLabel }: CurvesReport, curve: string, { x }: CurvePoint): string =>
  `${curve}, ${formatNumber(x)} ${xLabel}`;

export function describeCurvePoint(report: CurvesReport, curve: string, point: CurvePoint): string {
  const { simulated, calculated, published, why } = point;
  const paper = published
    ? `, ${formatCurveValue(published.value)} ${provenanceLabel(published)}`
    : '';
  const kind = report.kind === 'calibrated' ? ', calibrated' : '';
  return `${curvePointId(report, curve, point)}: ${formatCurveValue(simulated)} ${report.yLabel}${kind} (${formatCurveValue(calculated)} calculated${paper}). ${why}.`;
}
