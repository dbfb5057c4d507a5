import type { CurvesReport } from '../../../../../analysis/lab/curves/curves-report.ts';
import {
  curvePointId,
  formatCurveValue,
  provenanceLabel,
} from '../../../../../graphics/scene/lab/curves-text.ts';
import { DataTable } from '../../frame/data-table.tsx';

export const SweepTable = ({ title, report }: { title: string; report: CurvesReport }) => (
  <DataTable
    caption={`${title}: ${report.yLabel}.`}
    headers={[
      'Point',
      report.kind === 'calibrated' ? 'Calibrated' : 'Simulated',
      'Range over seeds',
      'Calculated',
      'Paper',
      'Explanation',
    ]}
    rows={report.curves.flatMap(({ name, points }) =>
      points.map((point) => {
        const { simulated, least: min, most: max, calculated, published, why } = point;
        return [
          curvePointId(report, name, point),
          formatCurveValue(simulated),
          `${formatCurveValue(min)} to ${formatCurveValue(max)}`,
          formatCurveValue(calculated),
          published ? `${formatCurveValue(published.value)} (${provenanceLabel(published)})` : '–',
          why,
        ];
      }),
    )}
  />
);

/** Converts a sweep report to an exportable table with one row per point. */
export const curvesExportRows = ({ curves, xUnit, yUnit, kind, basis }: CurvesReport) => ({
  columns: [
    { key: 'system', heading: 'System' },
    { key: 'x', heading: `At (${xUnit})` },
    { key: 'simulated', heading: `Mean (${yUnit}, simulated)` },
    { key: 'least', heading: `Least (${yUnit}, simulated)` },
    { key: 'most', heading: `Most (${yUnit}, simulated)` },
    { key: 'calculated', heading: `Check (${yUnit}, calculated)` },
    { key: 'published', heading: `Paper (${yUnit}, published)` },
    { key: 'derived', heading: `Paper (${yUnit}, derived)` },
    { key: 'why', heading: 'Why' },
    { key: 'kind', heading: 'Kind' },
  ],
  rows: curves.flatMap(({ name, points }) =>
    points.map(({ x, simulated, least: min, most: max, calculated, published, why }) => {
      const paper = published?.isDerived
        ? [null, published.value]
        : [published?.value ?? null, null];
      return [name, x, simulated, min, max, calculated, ...paper, why, kind];
    }),
  ),
  range: basis,
});
