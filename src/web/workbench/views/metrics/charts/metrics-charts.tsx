/**
 * The charts of the metrics view, such as commit latency and LSN progress. `use-metrics.ts`
 * accumulates their data from the run's events. `use-seed-runs.ts` repeats the run with other seeds
 * to overlay percentile bands. `charts-table.tsx` is the table version.
 */
import { type KeyboardEvent, useMemo, useState } from 'react';
import type { TimeRangeLength } from '../../../../../analysis/metrics/chart-options.ts';
import { clamp } from '../../../../../graphics/scene/drawing/geometry.ts';
import { describeCostComparison } from '../../../../../graphics/scene/metrics/bill-text.ts';
import {
  type ChartReadout,
  pointIndexAtTime,
} from '../../../../../graphics/scene/metrics/chart.ts';
import {
  type ChartHitTarget,
  describeReadout,
  renderChartGrid,
  renderMetricsPicture,
} from '../../../../../graphics/scene/metrics/metrics-picture.ts';
import type { Plot } from '../../../../../graphics/scene/metrics/plot.ts';
import { buildMetricsPlots } from '../../../../../graphics/scene/metrics/plots.ts';
import { overlaySeedBands } from '../../../../../graphics/scene/metrics/seeds.ts';
import { comparePositions, endOfInstant } from '../../../../../sim/engine/time.ts';
import { useAppState, usePage } from '../../../../kit/hooks/page.ts';
import { useApplyAct } from '../../../hooks/use-run-action.ts';
import { ViewPanel } from '../../frame/panel.tsx';
import { PublishCaption } from '../../frame/publish-caption.ts';
import { ViewCanvas } from '../../frame/view-canvas.tsx';
import { HistoryLoader } from '../../frame/view-history.tsx';
import { CostSummary } from '../cost-summary.tsx';
import { useCostEstimate } from '../use-cost-estimate.ts';
import { BackToTracks, ChartsPanel } from './charts-panel.tsx';
import { useChartChoice } from './use-chart-choice.ts';
import { METRICS_HISTORY, useMetrics } from './use-metrics.ts';
import { useSeedRuns } from './use-seed-runs.ts';

const KEYBOARD_HINT = 'Arrow keys move between points; Enter jumps to that time.';

export const MetricsCharts = () => (
  <HistoryLoader history={METRICS_HISTORY}>
    <LoadedCharts />
  </HistoryLoader>
);

/** Draws the charts on a shared time axis, with one chart expanded. */
function LoadedCharts() {
  const { chart: expanded, span, setChart: setOpen } = useChartChoice();
  const isBillOpen = useAppState((state) => state.billOpen);
  const selected = useAppState(({ hover, selection }) => {
    const transaction = [hover, selection].find((entity) => entity?.kind === 'transaction');
    return transaction ? Number(transaction.id) : null;
  });
  const { isEmpty, retainedFromUs, ...chartData } = useChartData(span);
  const estimate = useCostEstimate();
  const { plots, nowUs } = chartData;
  const plot = plots.find(({ id }) => id === expanded) ?? plots[0];
  const { reading: readout, setReading, onKey, seekTo } = useChartCursor(plot, nowUs);
  const bill = {
    finding: describeCostComparison(estimate.bill.total),
    origin: `Prices: ${estimate.priceSource}`,
  };
  if (isEmpty)
    return (
      <>
        <EmptyState />
        <CostSummary estimate={estimate} />
      </>
    );
  return (
    <>
      <ViewCanvas
        label={`Metrics: ${expanded === 'all' ? 'all charts' : plot?.name}`}
        hint={`${plot?.legend} ${KEYBOARD_HINT}`}
        readout={readout && describeReadout(readout)}
        onKey={onKey}
        onHover={(hitTarget) => setReading((hitTarget as ChartHitTarget | null)?.readout ?? null)}
        onClick={(hitTarget) => {
          const clicked = hitTarget as ChartHitTarget;
          if (clicked.readout) seekTo(clicked.readout);
          else setOpen(clicked.plotId);
          return true;
        }}
        draw={(viewport) =>
          renderMetricsPicture({ ...chartData, bill }, { expanded, readout, selected }, viewport)
        }
        print={(viewport) => renderChartGrid({ ...chartData, bill }, viewport)}
      />
      {isBillOpen ? <CostSummary estimate={estimate} /> : null}
      <ChartsPanel
        {...{ ...chartData, estimate, retainedFromUs, open: expanded, setOpen }}
        caption={`${plot?.summary}.`}
      />
    </>
  );
}

function EmptyState() {
  const intervene = useApplyAct();
  const action = { label: 'Write one row', run: () => intervene({ op: 'write', count: 1 }) };
  return (
    <>
      <PublishCaption text="No commits yet." action={action} />
      <ViewPanel>
        <BackToTracks />
      </ViewPanel>
    </>
  );
}

/**
 * Builds the plots for a time range, overlaid with the results from other seeds if there are any.
 */
function useChartData(span: TimeRangeLength) {
  const { eventCount, metrics, range, present } = useMetrics(span);
  const { nowUs } = present;
  const { fromUs, toUs } = range;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the plots change only when these values do.
  const basePlots = useMemo(
    () => buildMetricsPlots(metrics, range, present),
    [metrics, fromUs, toUs, nowUs, eventCount],
  );
  const { overlay: seeds } = useSeedRuns();
  const plots = useMemo(
    () => (seeds ? overlaySeedBands(basePlots, seeds) : basePlots),
    [basePlots, seeds],
  );
  const isEmpty = metrics.commits.length === 0 && present.pendingCommits.length === 0;
  return { plots, range, nowUs, isEmpty, retainedFromUs: metrics.fromUs };
}

const STEP_BY_KEY: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowDown: -1,
  ArrowUp: 1,
  PageUp: -10,
  PageDown: 10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
  Enter: 0,
};

/** Tracks the cursor in the expanded chart, and seeks the run to the point under it on request. */
function useChartCursor(plot: Plot | undefined, nowUs: number) {
  const { player, store } = usePage();
  const [reading, setReading] = useState<ChartReadout | null>(null);
  const seekTo = ({ point: { at, txn, timeUs: pointUs }, timeUs }: ChartReadout): void => {
    player.pause();
    player.seek(timeUs > pointUs ? endOfInstant(timeUs) : at);
    if (txn !== null) store.getState().select({ kind: 'transaction', id: String(txn) });
  };
  const onKey = ({ key, shiftKey }: KeyboardEvent): boolean => {
    if (key === 'Escape') setReading(null);
    const step = shiftKey ? undefined : STEP_BY_KEY[key];
    const next = plot && step !== undefined ? moveChartCursor(plot, reading, step, nowUs) : null;
    if (!next) return false;
    setReading(next);
    if (key === 'Enter') seekTo(next);
    return true;
  };
  return { reading, setReading, onKey, seekTo };
}

/**
 * Moves the cursor by `step` points; an infinite step moves it to the first or last point. If there
 * is no cursor yet, any finite step places the cursor on the point at the current time.
 */
function moveChartCursor(
  plot: Plot,
  from: ChartReadout | null,
  step: number,
  nowUs: number,
): ChartReadout | null {
  const { id, points } = plot;
  const currentPoint = from?.plotId === id ? from.point : null;
  // Plots are rebuilt as time advances, so match the point by position and transaction instead of
  // by identity.
  const index = points.findIndex(
    ({ at, txn }) =>
      currentPoint && comparePositions(at, currentPoint.at) === 0 && txn === currentPoint.txn,
  );
  const isFirst = index < 0 && Number.isFinite(step);
  const point =
    points[isFirst ? pointIndexAtTime(plot, nowUs) : clamp(index + step, 0, points.length - 1)];
  return point ? { plotId: id, point, timeUs: point.timeUs } : null;
}
