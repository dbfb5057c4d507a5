import {
  curvePointId,
  formatCurveValue,
  provenanceLabel,
} from '../../../../../graphics/scene/experiments/curves-text.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { SweepExperimentLayout } from './sweep-layout.tsx';
import type { SweepTab } from './sweep-tabs.ts';

/** Lists the sweep's data points as a table. */
export const SweepTable = (tab: SweepTab) => (
  <SweepExperimentLayout {...tab}>
    {(report) =>
      report && (
        <DataTable
          caption={`${tab.title}: ${report.yLabel}.`}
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
                published
                  ? `${formatCurveValue(published.value)} (${provenanceLabel(published)})`
                  : '–',
                why,
              ];
            }),
          )}
        />
      )
    }
  </SweepExperimentLayout>
);
