import { useMemo, useSyncExternalStore } from 'react';
import type { TimeRangeLength } from '../../../../../analysis/metrics/chart-options.ts';
import { computeChartSeries } from '../../../../../analysis/metrics/charts/chart-series.ts';
import { replicaLagSeries } from '../../../../../analysis/metrics/charts/replica-lag.ts';
import { computeTimeRange } from '../../../../../analysis/metrics/charts/time-range.ts';
import { MetricsHistory } from '../../../../../analysis/metrics/metrics-history.ts';
import { type AccountState, accountFeedOf } from '../../../../../app/account/account-feed.ts';
import { plotContextOf, replicaRecordsOf } from '../../../../../app/selectors/plot-context.ts';
import { IncrementalRunReader } from '../../../../../app/selectors/run-reader.ts';
import { replicaLagPlot } from '../../../../../graphics/scene/metrics/lag.ts';
import { buildMetricsPlots } from '../../../../../graphics/scene/metrics/plots.ts';
import { overlaySeedBands } from '../../../../../graphics/scene/metrics/seeds.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { useThrottledSummary } from '../../../hooks/use-throttled-summary.ts';
import { useViewHistory, type ViewHistory } from '../../frame/view-history.tsx';
import { useSeedRuns } from './use-seed-runs.ts';

/**
 * How often the charts refresh during playback. Each refresh rebuilds every chart, and faster
 * updates would be unreadable.
 */
const CHART_REFRESH_MS = 500;

export const METRICS_HISTORY: ViewHistory<MetricsHistory> = {
  createReader: () => new IncrementalRunReader(() => new MetricsHistory()),
  read: 'readToEdge',
};

/** During playback, the account refreshes the charts only when it has news of an outage. */
function useAccountState(isPlaying: boolean): AccountState {
  const { state } = accountFeedOf(usePage().playing);
  const revisionOf = (current: AccountState) =>
    isPlaying ? `${current.isBehind} ${current.account?.writes.at(-1)?.kind}` : current;
  useSyncExternalStore(state.subscribe, () => revisionOf(state.getState()));
  return state.getState();
}

/** Builds the plots for a time range, overlaid with the results from other seeds if there are any. */
export function useChartData(span: TimeRangeLength) {
  const { shownUs: nowUs, edge, view, count, state } = useThrottledSummary(CHART_REFRESH_MS);
  const { account, isBehind, isStopped } = useAccountState(state === 'playing');
  const metrics = useViewHistory(METRICS_HISTORY)();
  const { overlay: seeds } = useSeedRuns();
  const edgeUs = Math.max(edge.timeUs, nowUs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `metrics` grows in place, with `count`.
  const data = useMemo(() => {
    const range = computeTimeRange(metrics, { nowUs, edgeUs }, span);
    const context = plotContextOf(view, nowUs, { account, isBehind });
    const series = computeChartSeries(metrics, range, context);
    return { metrics, context, series, plots: buildMetricsPlots(series) };
  }, [metrics, span, nowUs, edgeUs, view, count, account, isBehind]);
  const plots = useMemo(() => {
    if (!seeds) return data.plots;
    // The tracks show this run's lag, so its chart is needed only to carry the seeds' band.
    const lag = replicaLagSeries(account ? replicaRecordsOf(account) : [], data.series);
    return overlaySeedBands([...data.plots, replicaLagPlot(data.series, lag)], seeds);
  }, [data, seeds, account]);
  return { ...data, plots, isReady: !isBehind || isStopped };
}
