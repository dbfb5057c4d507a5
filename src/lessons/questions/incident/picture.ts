import type { OperationsRecord } from '../../../analysis/operations/record.ts';
import {
  applicationInputs,
  drawApplicationNote,
} from '../../../graphics/scene/deployment/application.ts';
import type { DeploymentOptions } from '../../../graphics/scene/deployment/deployment-layout.ts';
import {
  describeDeployment,
  drawDeployment,
} from '../../../graphics/scene/deployment/deployment-picture.ts';
import { layoutIncident } from '../../../graphics/scene/deployment/incident-layout.ts';
import { maxPlotValue, type PlotData } from '../../../graphics/scene/deployment/plots.ts';
import {
  describeStrips,
  drawCurrentStrip,
  drawCurrentStripBackground,
  drawEarlierStrips,
  earlierStripsInputs,
  type StripChart,
} from '../../../graphics/scene/deployment/strips.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { rect } from '../../../graphics/scene/drawing/geometry.ts';
import type { Run } from '../../../scenario/run.ts';
import { capacityOfSize } from '../../../sim/aurora/settings/instance-size.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import { formatNumber } from '../../../text/format.ts';
import type { Incident } from '../../incidents/incident.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { clusterStatusInputs } from '../status-inputs.ts';
import type { Attempt } from './attempts.ts';
import { findMilestones } from './milestones.ts';
import { metricUnit, plotData } from './plot-data.ts';

/** Returns the number of instances that each zone will have once the run's acts have been applied. */
function plannedCounts({ scenario, interventions }: Run): Readonly<Record<Az, number>> {
  const counts = { A: 0, B: 0, C: 0 };
  for (const { az } of scenario.config.deployment?.instances ?? []) counts[az]++;
  for (const { act } of interventions) if (act.op === 'add-instance') counts[act.az]++;
  return counts;
}

/** Returns the caveats that must stand beside the simulated numbers. */
function honestyNotes(attempts: readonly Attempt[], { recording }: Attempt): readonly string[] {
  const { deployment } = recording.run.scenario.config;
  const failovers = attempts.flatMap((each) => each.recording.record()?.failovers ?? []);
  const factor = deployment?.statementCostFactor ?? 1;
  // Without a replica, AWS recreates the writer, for which it publishes a different range.
  const range = deployment?.instances.length === 1 ? '10 min' : '60 s';
  return [
    ...(failovers.length > 0 ? [`AWS failover: typically <${range}`] : []),
    ...(factor > 1 ? [`statement cost scaled ×${formatNumber(factor)}`] : []),
  ];
}

/** A complete recording keeps its record, so its plot is computed once instead of on every frame. */
const plotCache = new WeakMap<OperationsRecord, PlotData>();

function cachedPlotData(plot: Incident['plot'], record: OperationsRecord | null): PlotData {
  const data = (record && plotCache.get(record)) ?? plotData(plot, record);
  if (record) plotCache.set(record, data);
  return data;
}

const metricTitle = (name: string): string =>
  `${name} (${metricUnit(name)})`.replace(' (count)', '');

function buildChart(plot: Incident['plot'], attempts: readonly Attempt[]): StripChart {
  const strips = attempts.map(({ fix, recording, isPlayed }) => ({
    name: fix?.shortLabel ?? 'No fix',
    outcome: isPlayed ? recording.outcome : null,
    data: cachedPlotData(plot, recording.record()),
    markers: findMilestones(recording.run, recording.record()).map(({ atUs, label }) => ({
      seconds: atUs / 1e6,
      label,
    })),
  }));
  const current = attempts.at(-1);
  return {
    strips,
    scale: {
      lengthSeconds: Math.round((current?.recording.run.scenario.lengthUs ?? 0) / 1e6) || 1,
      maxValue: Math.max(...strips.map(({ data }) => maxPlotValue(data))),
    },
    title: `Simulated ${plot.kind === 'requests' ? 'requests/s' : metricTitle(plot.name)}`,
    notes: current ? honestyNotes(attempts, current) : [],
  };
}

/**
 * Creates the renderer for an incident. The viewport is the whole window, and the picture takes as
 * much of its height as it needs. Its `boxes` tell the page where to put its own elements.
 */
export function createIncidentRenderer(
  measure: MeasureText,
  plot: Incident['plot'],
  attemptsAt: (moment: QuestionMoment) => readonly Attempt[],
): QuestionRenderer {
  const render = createLayeredRenderer(measure, {
    layout: (moment, viewport) => {
      const chart = buildChart(plot, attemptsAt(moment));
      const options: DeploymentOptions = {
        memoryOf: (size) => capacityOfSize(size).memoryGiB,
        plannedCounts: plannedCounts(moment.run),
        isBrief: chart.strips.length > 1,
      };
      return {
        chart,
        options,
        statusInputs: clusterStatusInputs(moment.view),
        ...layoutIncident(moment.view, viewport, chart.strips.length, options),
      };
    },
    drawGround: (pen, layout) => drawEarlierStrips(pen, layout.chart, layout),
    groundInputs: (layout) => earlierStripsInputs(layout.chart, layout),
    layoutInputs: (moment) => [
      moment.run,
      ...attemptsAt(moment).flatMap(({ recording, isPlayed }) => [
        recording.record(),
        recording.outcome,
        isPlayed,
      ]),
      ...clusterStatusInputs(moment.view),
    ],
    describesOnlyActors: true,
    actorInputs: ({ chart, statusInputs }, { run, view }) => [
      run,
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
      if (application) drawApplicationNote(pen, application, deployment, options.isBrief ?? false);
      drawCurrentStrip(pen, chart, layout, shownUs / 1e6);
    },
    // One button always exists, so that the keyboard can reach the others.
    hitTargets: ({ deployment }, { view }) =>
      powerHitTargets(view, { ...deployment.nodes, ...deployment.instances }).map((target, i) => ({
        ...target,
        isDeferred: i > 0,
      })),
    boxes: ({ strips, playButton, panel, heightPx }) => ({
      picture: rect(0, 0, 0, heightPx),
      timeline: strips.at(-1)?.plot ?? playButton,
      playButton,
      ...(panel ? { panel } : {}),
    }),
    describe: ({ view }, { deployment, options, chart }) =>
      `${describeDeployment(view, deployment, options)} ${describeStrips(chart)}`,
  });
  return (moment, viewport, display) => {
    const picture = render(moment, viewport, display);
    const height = picture.boxes['picture']?.h ?? viewport.heightPx;
    return { ...picture, scene: { ...picture.scene, height } };
  };
}
