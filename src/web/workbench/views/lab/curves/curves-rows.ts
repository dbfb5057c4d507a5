import type { CurvesReport } from '../../../../../analysis/experiments/curves/curves-report.ts';
import type { OfferedRows } from '../../../hooks/offer.ts';

/** Every point as data. */
export const curvesRows = ({ curves, xUnit, yUnit, kind, basis }: CurvesReport): OfferedRows => ({
  columns: [
    { key: 'system', head: 'System' },
    { key: 'x', head: `At (${xUnit})` },
    { key: 'simulated', head: `Mean (${yUnit}, simulated)` },
    { key: 'least', head: `Least (${yUnit}, simulated)` },
    { key: 'most', head: `Most (${yUnit}, simulated)` },
    { key: 'calculated', head: `Check (${yUnit}, calculated)` },
    { key: 'published', head: `Paper (${yUnit}, published)` },
    { key: 'derived', head: `Paper (${yUnit}, derived)` },
    { key: 'why', head: 'Why' },
    { key: 'kind', head: 'Kind' },
  ],
  rows: curves.flatMap(({ name, points }) =>
    points.map(({ x, simulated, min, max, calculated, published, why }) => {
      const paper = published?.isDerived
        ? [null, published.value]
        : [published?.value ?? null, null];
      return [name, x, simulated, min, max, calculated, ...paper, why, kind];
    }),
  ),
  range: basis,
});
