/** The metrics view. `charts` holds the charts, and `cost-summary.tsx` the monthly bill below them. */
import { ChartsTable } from './charts/charts-table.tsx';
import { MetricsCharts } from './charts/metrics-charts.tsx';

export const components = { Picture: MetricsCharts, Table: ChartsTable };
