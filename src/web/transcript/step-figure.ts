import { deriveClusterModel } from '../../analysis/cluster-model/cluster-model.ts';
import { computeChartSeries } from '../../analysis/metrics/charts/chart-series.ts';
import { computeTimeRange } from '../../analysis/metrics/charts/time-range.ts';
import { plotContextOf } from '../../app/selectors/plot-context.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { Viewport } from '../../graphics/scene/drawing/picture.ts';
import { commitLatencyPlot } from '../../graphics/scene/metrics/latency.ts';
import { renderChartGrid } from '../../graphics/scene/metrics/metrics-picture.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import { playedStepPicture, stepPicture } from '../../lessons/adapters/chapter/step-picture.ts';
import { FIGURE_WIDTH_PX, type FigurePicture } from './figure.ts';
import { estimateTextWidth } from './font-metrics.ts';
import type { RecordedStep } from './recorder.ts';

const HEIGHT_PX = { cluster: 400, opened: 600, metrics: 230 };

/** Draws the end of a chapter's step. A comparison with MySQL shows Aurora's cluster. */
export function drawStep(recorded: RecordedStep, theme: ColorScheme): FigurePicture {
  const { step, view } = recorded;
  const viewport = (kind: keyof typeof HEIGHT_PX): Viewport => ({
    widthPx: FIGURE_WIDTH_PX,
    heightPx: HEIGHT_PX[kind],
    theme,
    measure: estimateTextWidth,
  });
  if (step.view === 'metrics') return buildMetricsFigure(recorded, viewport('metrics'));
  return buildClusterFigure(
    recorded,
    viewport(stepPicture(step, view).opened ? 'opened' : 'cluster'),
  );
}

function buildClusterFigure(
  { step, start, view, recorder }: RecordedStep,
  { theme, measure, ...size }: Viewport,
): FigurePicture {
  const source = recorder.clusterSource(view, 0);
  const choice = playedStepPicture(step, source, start.at.timeUs);
  const model = deriveClusterModel(
    { ...source, ...choice },
    { showsSpares: true, ...choice, subject: step.outcome.subject },
  );
  const viewport = clusterViewportIn({ ...size, isReadOnly: true });
  // The rate matters only while a picture plays.
  const display = { theme, shownUs: view.timeUs, rateUs: 1, reducedMotion: false };
  return createClusterRenderer(measure)(model, viewport, display);
}

function buildMetricsFigure({ view, recorder }: RecordedStep, viewport: Viewport): FigurePicture {
  const { metrics } = recorder;
  const nowUs = view.timeUs;
  const range = computeTimeRange(metrics, { nowUs, edgeUs: nowUs }, 'auto');
  // The steps that show charts have no outage, so they need no account.
  const context = {
    ...plotContextOf(view, nowUs, { account: null, isBehind: false }),
    knownUntilUs: nowUs,
  };
  const series = computeChartSeries(metrics, range, context);
  const chartData = { plots: [commitLatencyPlot(series)], series };
  const description = chartData.plots.map(({ summary }) => `${summary}.`).join(' ');
  return { ...renderChartGrid(chartData, viewport), description };
}
