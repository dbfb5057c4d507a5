import type { MeasureText } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import { type KillableCluster, powerHitTargets } from '../lesson-diagrams/power-hit-targets.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { applicationInputs, drawApplicationNote } from './application.ts';
import type { DeploymentOptions } from './deployment-layout.ts';
import { describeDeployment, drawDeployment } from './deployment-picture.ts';
import { layoutIncident } from './incident-layout.ts';
import {
  describeStrips,
  drawCurrentStrip,
  drawCurrentStripBackground,
  drawEarlierStrips,
  earlierStripsInputs,
  type StripChart,
} from './strips.ts';

export interface IncidentData extends KillableCluster {
  /** The layout is kept for as long as `chart` and the `statusInputs` stay identical. */
  readonly chart: StripChart;
  readonly options: DeploymentOptions;
  /** Values that change whenever the deployment or a machine's status does. */
  readonly statusInputs: readonly unknown[];
}

const layoutOf = ({ view, chart, options }: IncidentData, viewport: QuestionViewport) => ({
  chart,
  options,
  ...layoutIncident(
    view,
    viewport,
    { stripCount: chart.strips.length, noteCount: chart.notes.length },
    options,
  ),
});

/**
 * Creates the renderer for an incident. The viewport has the window's height, and the picture takes as
 * much of its height as it needs. Its `boxes` tell the page where to put its own elements.
 */
export function createIncidentPictureRenderer(measure: MeasureText): DiagramRenderer<IncidentData> {
  const render = createLayeredRenderer(measure, {
    layout: layoutOf,
    drawGround: (pen, layout) => drawEarlierStrips(pen, layout.chart, layout),
    groundInputs: (layout) => earlierStripsInputs(layout.chart, layout),
    layoutInputs: ({ chart, statusInputs }) => [chart, ...statusInputs],
    actorInputs: ({ chart }, { statusInputs, view }) => [
      ...chart.notes,
      ...chart.strips.map(({ outcome }) => outcome),
      ...statusInputs,
      ...(view.application ? applicationInputs(view.application) : []),
    ],
    drawActors: (pen, { deployment, options }, { view }) =>
      drawDeployment(pen, view, deployment, options),
    drawSettled: (pen, layout, { shownUs }) =>
      drawCurrentStripBackground(pen, layout.chart, layout, shownUs / 1e6),
    drawFront: (pen, layout, { view: { application } }, { shownUs }) => {
      const { chart, deployment, options } = layout;
      const { outcome } = chart.strips.at(-1) ?? {};
      const damage =
        outcome?.finding && shownUs >= chart.scale.lengthSeconds * 1e6 ? outcome.label : '';
      if (application)
        drawApplicationNote(pen, application, deployment, options.isBrief ?? false, damage);
      drawCurrentStrip(pen, chart, layout, shownUs / 1e6);
    },
    // One button always exists, so that the keyboard can reach the others.
    hitTargets: ({ deployment }, data) =>
      powerHitTargets(data, { ...deployment.nodes, ...deployment.instances }).map((target, i) => ({
        ...target,
        isDeferred: i > 0,
      })),
    boxes: ({ strips, panel, heightPx }) => ({
      picture: rect(0, 0, 0, heightPx),
      timeline: strips.at(-1)?.plot ?? rect(0, 0, 0, 0),
      ...(panel ? { panel } : {}),
    }),
    describe: ({ view }, { deployment, options, chart }) =>
      `${describeDeployment(view, deployment, options)} ${describeStrips(chart)}`,
  });
  return (data, viewport, display) => {
    const picture = render(data, viewport, display);
    const height = picture.boxes['picture']?.h ?? viewport.heightPx;
    return { ...picture, scene: { ...picture.scene, height } };
  };
}
