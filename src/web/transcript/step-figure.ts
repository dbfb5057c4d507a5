import { deriveClusterModel } from '../../analysis/cluster-model/cluster-model.ts';
import { fleetFromView } from '../../analysis/history/fleet/fleet.ts';
import { plotContextOf } from '../../app/selectors/plot-context.ts';
import type { ViewTab } from '../../app/store/views.ts';
import { renderSceneSvg, type SharedSvgContent } from '../../graphics/render/svg-painter.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Viewport } from '../../graphics/scene/drawing/picture.ts';
import { buildFleetPicture } from '../../graphics/scene/fleet/fleet-picture.ts';
import { renderLogPicture } from '../../graphics/scene/log/log-picture.ts';
import { renderChartGrid } from '../../graphics/scene/metrics/metrics-picture.ts';
import { buildMetricsPlots } from '../../graphics/scene/metrics/plots.ts';
import { computeTimeRange } from '../../graphics/scene/metrics/time-range.ts';
import { renderSpacetimeDiagram } from '../../graphics/scene/spacetime/diagram.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import { stepPicture } from '../../lessons/questions/chapter/step-picture.ts';
import type { ChapterStep } from '../../lessons/steps/step.ts';
import { troubledGroupId } from '../../status/cluster/status-group.ts';
import { estimateTextWidth } from './font-metrics.ts';
import type { RecordedStep } from './recorder.ts';
import type { ThemeVariables } from './theme-variables.ts';

/**
 * The figure width: narrow enough to be legible on a phone, and wide enough to fill a printed page.
 */
const WIDTH_PX = 520;
const HEIGHT_PX: Readonly<Record<FigureViewTab, number>> = {
  cluster: 400,
  log: 400,
  spacetime: 460,
  fleet: 300,
  metrics: 230,
};
const OPENED_HEIGHT_PX = 600;

/** A view that a transcript figure can show. Only views of a single system are supported. */
export type FigureViewTab = Exclude<ViewTab, 'compare' | 'lab'>;

/**
 * Returns the view to use for a step's figure: the step's own view, except that the comparison view
 * falls back to the cluster view.
 */
export const figureViewTabOf = ({ step: { view } }: RecordedStep): FigureViewTab =>
  view === 'compare' ? 'cluster' : view;

/** Renders the final state of a step as one SVG that works in both the light and dark themes. */
export function renderStepSvg(
  recorded: RecordedStep,
  variables: ThemeVariables,
  shared: SharedSvgContent,
): string {
  const scene = variables.mergeThemes(
    buildStepScene(recorded, 'light'),
    buildStepScene(recorded, 'dark'),
  );
  return renderSceneSvg(scene, { shared });
}

function buildStepScene(recorded: RecordedStep, theme: ColorScheme): Scene {
  const { view, recorder } = recorded;
  const tab = figureViewTabOf(recorded);
  const viewport = {
    widthPx: WIDTH_PX,
    heightPx:
      tab === 'cluster' && stepPicture(recorded.step, view).opened
        ? OPENED_HEIGHT_PX
        : HEIGHT_PX[tab],
    theme,
    measure: estimateTextWidth,
  };
  const group = focusGroupOf(recorded);
  const baseOptions = { group, selected: null, cursor: null };
  switch (tab) {
    case 'log': {
      const options = {
        ...baseOptions,
        hovered: null,
        columnPx: null,
        scrollColumns: 0,
        numbersRecords: true,
      };
      return renderLogPicture(view, recorder.log.entries, options, viewport).scene;
    }
    case 'spacetime': {
      const options = {
        ...baseOptions,
        pxPerMs: null,
        collapseIdle: true,
        endUs: null,
        hoveredMarkId: null,
      };
      const now = { labels: 'usual', nowUs: view.timeUs, expandedStreak: null } as const;
      return renderSpacetimeDiagram(view, recorder.messages, { ...options, ...now }, viewport)
        .scene;
    }
    case 'fleet': {
      const camera = { k: 1, x: 0, y: 0 };
      const options = { ...baseOptions, form: 'comb', camera, hosts: new Set<string>() } as const;
      return buildFleetPicture(
        fleetFromView(view),
        { ...options, theme },
        viewport,
        estimateTextWidth,
      ).scene;
    }
    case 'metrics':
      return buildMetricsFigure(recorded, viewport);
    case 'cluster':
      return buildClusterFigure(recorded, viewport);
  }
}

function buildClusterFigure(
  { step, view, recorder }: RecordedStep,
  { theme, measure, ...size }: Viewport,
): Scene {
  const { group, ...options } = stepPicture(step, view);
  const model = deriveClusterModel(recorder.clusterSource(view, group?.id ?? 0), options);
  const viewport = clusterViewportIn({ ...size, isReadOnly: true });
  // The rate matters only while a picture plays.
  const display = { theme, shownUs: view.timeUs, rateUs: 1, reducedMotion: false };
  return createClusterRenderer(measure)(model, viewport, display).scene;
}

function buildMetricsFigure(
  { step, view, end, recorder }: RecordedStep,
  viewport: Viewport,
): Scene {
  const { metrics } = recorder;
  const nowUs = view.timeUs;
  metrics.syncWithView(view, end.at);
  const range = computeTimeRange(metrics, { nowUs, edgeUs: nowUs }, 'auto');
  const plots = buildMetricsPlots(metrics, range, plotContextOf(view, nowUs));
  const charts = chartIdsFor(step);
  const chartData = { plots: plots.filter(({ id }) => charts.includes(id)), range, nowUs };
  return renderChartGrid(chartData, viewport).scene;
}

/**
 * Returns the charts to include in a step's figure: latency, plus replica lag if the step focuses
 * on a replica. There is no room for all charts.
 */
const chartIdsFor = ({ focus }: ChapterStep): readonly string[] =>
  focus.some((target) => target.startsWith('instance:R')) ? ['latency', 'lag'] : ['latency'];

/** Returns the protection group that the step highlights, the one in trouble, or the last written. */
function focusGroupOf({ step, view }: RecordedStep): number {
  const groupTarget = step.focus.find((target) => target.startsWith('group:'));
  if (groupTarget) return Number(groupTarget.slice('group:'.length));
  const newest = Math.max(...view.groups.map(({ tail }) => tail));
  return troubledGroupId(view) ?? view.groups.find(({ tail }) => tail === newest)?.id ?? 0;
}
