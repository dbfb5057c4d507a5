import type { TimeRangeLength } from '../../../../../analysis/metrics/chart-options.ts';
import {
  MetricsHistory,
  type RunMetrics,
} from '../../../../../analysis/metrics/metrics-history.ts';
import { computeTimeRange, type TimeRange } from '../../../../../analysis/metrics/time-range.ts';
import { plotContextOf } from '../../../../../app/selectors/plot-context.ts';
import { IncrementalRunReader } from '../../../../../app/selectors/run-reader.ts';
import type { PlotContext } from '../../../../../graphics/scene/metrics/plots.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { useThrottledSummary } from '../../../hooks/use-throttled-summary.ts';
import { useViewHistory, type ViewHistory } from '../../frame/view-history.tsx';

/**
 * How often the charts refresh during playback. Each refresh rebuilds every chart, and faster
 * updates would be unreadable.
 */
const CHART_REFRESH_MS = 500;

export const METRICS_HISTORY: ViewHistory<MetricsHistory> = {
  createReader: () => new IncrementalRunReader(() => new MetricsHistory()),
  read: 'readToEdge',
};

export interface MetricsSnapshot {
  /** The number of events up to the current position. */
  readonly eventCount: number;
  readonly metrics: RunMetrics;
  readonly range: TimeRange;
  readonly present: PlotContext;
}

/** Returns the metrics recorded up to the latest simulated time, and the time range to display. */
export function useMetrics(span: TimeRangeLength): MetricsSnapshot {
  const { player } = usePage();
  const { shownUs: nowUs, edge, view, count: eventCount } = useThrottledSummary(CHART_REFRESH_MS);
  const getMetrics = useViewHistory(METRICS_HISTORY);
  const metrics = getMetrics();
  const times = { nowUs, edgeUs: Math.max(edge.timeUs, nowUs) };
  return {
    eventCount,
    metrics,
    range: computeTimeRange(metrics, times, span),
    present: plotContextOf(view, nowUs, player.availability()),
  };
}
