/**
 * The Metrics view. It opens with `tracks`, which show the whole run on the strip's axis. `charts`
 * holds the charts of rates and of single commits, and `cost-summary.tsx` the monthly bill below them.
 */
import { useAppState } from '../../../kit/hooks/page.ts';
import { ChartsTable } from './charts/charts-table.tsx';
import { MetricsCharts } from './charts/metrics-charts.tsx';
import { TracksTable } from './tracks/tracks-table.tsx';
import { TracksView } from './tracks/tracks-view.tsx';

/** A lesson has no strip, and its text describes a chart. */
const useShowsTracks = (): boolean =>
  useAppState(({ metricsChart, isSimpleView }) => metricsChart === 'tracks' && !isSimpleView);

const Picture = () => (useShowsTracks() ? <TracksView /> : <MetricsCharts />);
const Table = () => (useShowsTracks() ? <TracksTable /> : <ChartsTable />);

export const components = { Picture, Table };
