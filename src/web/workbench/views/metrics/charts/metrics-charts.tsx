/**
 * The charts of the metrics view, such as commit latency and LSN progress. `use-chart-data.ts`
 * accumulates their data from the run's events. `use-seed-runs.ts` repeats the run with other seeds
 * to overlay percentile bands. `charts-table.tsx` is the table version.
 */
import { type KeyboardEvent, useState } from 'react';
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
import { comparePositions, endOfInstant } from '../../../../../sim/engine/time.ts';
import { useAppState, usePage, useRunSummary } from '../../../../kit/hooks/page.ts';
import { useApplyAct } from '../../../hooks/use-run-action.ts';
import { ViewPanel } from '../../frame/panel.tsx';
import { PublishCaption } from '../../frame/publish-caption.ts';
import type { TimeReading } from '../../frame/use-picture-role.ts';
import { ViewCanvas } from '../../frame/view-canvas.tsx';
import { HistoryLoader } from '../../frame/view-history.tsx';
import { CostSummary } from '../cost-summary.tsx';
import { useCostEstimate } from '../use-cost-estimate.ts';
import { BackToTracks, ChartsPanel } from './charts-panel.tsx';
import { useChartChoice } from './use-chart-choice.ts';
import { METRICS_HISTORY, useChartData } from './use-chart-data.ts';

const KEYBOARD_HINT = 'Arrow keys move between points; Enter jumps to that time.';

export const MetricsCharts = () => (
  <HistoryLoader history={METRICS_HISTORY}>
    <LoadedCharts />
  </HistoryLoader>
);

/** Draws the charts on a shared time axis, with one chart expanded. */
function LoadedCharts() {
  const { chart, span, setChart: setOpen } = useChartChoice();
  const isBillOpen = useAppState((state) => state.billOpen);
  const selected = useAppState(({ hover, selection }) => {
    const transaction = [hover, selection].find((entity) => entity?.kind === 'transaction');
    return transaction ? Number(transaction.id) : null;
  });
  const { metrics, context, series, plots, isReady } = useChartData(span);
  const hasCommitted = useRunSummary(({ view }) => Boolean(view?.counters.commits));
  const estimate = useCostEstimate();
  const plot = plots.find(({ id }) => id === chart) ?? plots[0];
  // The lag chart exists only while seeds are overlaid.
  const expanded = chart === 'all' || !plot ? 'all' : plot.id;
  const { reading: readout, setReading, onKey, seekTo } = useChartCursor(plot, context.nowUs);
  const bill = {
    finding: describeCostComparison(estimate.bill.total),
    origin: `Prices: ${estimate.priceSource}`,
  };
  // The open bill says the same, and leaves a phone's charts little height.
  const shown = isBillOpen ? { plots, series } : { plots, series, bill };
  const hasWrites =
    metrics.commits.length + context.pendingCommits.length > 0 ||
    context.gaps.some(({ kind }) => kind === 'outage');
  if (!hasWrites && !hasCommitted)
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
        slider={timeReadingOf(plot, readout, context.nowUs)}
        isReady={() => isReady}
        onKey={onKey}
        onHover={(hitTarget) => setReading((hitTarget as ChartHitTarget | null)?.readout ?? null)}
        onClick={(hitTarget) => {
          const clicked = hitTarget as ChartHitTarget;
          if (clicked.readout) seekTo(clicked.readout);
          else setOpen(clicked.plotId);
          return true;
        }}
        draw={(viewport) => renderMetricsPicture(shown, { expanded, readout, selected }, viewport)}
        print={(viewport) => renderChartGrid({ plots, series, bill }, viewport)}
      >
        {({ description }) => <p className="visually-hidden">{description}</p>}
      </ViewCanvas>
      {isBillOpen ? <CostSummary estimate={estimate} /> : null}
      <ChartsPanel
        {...{ plots, series, estimate, open: expanded, setOpen }}
        caption={`${plot?.caption ?? plot?.summary}.`}
      />
    </>
  );
}

function timeReadingOf(
  plot: Plot | undefined,
  cursor: ChartReadout | null,
  nowUs: number,
): TimeReading {
  const readout = cursor ?? (plot && moveChartCursor(plot, null, 0, nowUs));
  return {
    timeUs: readout?.timeUs ?? nowUs,
    untilUs: nowUs,
    text: readout ? describeReadout(readout) : 'No points',
    hasCursor: cursor !== null,
  };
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
