import type { CurvesReport } from '../../../../../analysis/lab/curves/curves-report.ts';
import {
  curvePointId,
  formatCurveValue,
  provenanceLabel,
} from '../../../../../graphics/scene/lab/curves-text.ts';
import { DataTable } from '../../frame/data-table.tsx';

/** Lists the sweep's data points as a table. */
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
