import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import {
  createIncidentPictureRenderer,
  type IncidentData,
} from '../../../graphics/scene/incidents/incident-picture.ts';
import { maxPlotValue, type PlotData } from '../../../graphics/scene/incidents/plots.ts';
import type { StripChart } from '../../../graphics/scene/incidents/strips.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import type { Run } from '../../../scenario/run.ts';
import { capacityOfSize } from '../../../sim/aurora/settings/instance-size.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import { nodeStatus } from '../../../status/components/nodes.ts';
import { formatNumber } from '../../../text/format.ts';
import type { Incident } from '../../incidents/incident.ts';
import { rendererFor } from '../../kit/diagram-renderer.ts';
import type { QuestionMoment, QuestionRenderer } from '../../kit/question.ts';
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
  metricUnit(name) === 'count' ? name : `${name} (${metricUnit(name)})`;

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
 * Lists the values that change when a zone, storage node or instance changes its status or role, or
 * a segment is replaced. Ordinary reads and writes leave them unchanged.
 */
function clusterStatusInputs(view: ClusterView): readonly unknown[] {
  const inputs: unknown[] = [view.endpoint.writer];
  for (const { state, unavailable } of view.zones) inputs.push(state, unavailable);
  for (const node of [...view.hosts, ...view.instances])
    inputs.push(node.id, node.state, node.isolated, nodeStatus(node));
  for (const { role, az, tier, size } of view.instances) inputs.push(role, az, tier, size);
  for (const { writesOk, segments } of view.groups) {
    inputs.push(writesOk);
    for (const { id, host, state } of segments) inputs.push(id, host, state);
  }
  return inputs;
}

/** Creates the renderer for an incident's attempts. It rebuilds the chart only if one has changed. */
export function createIncidentRenderer(
  measure: MeasureText,
  plot: Incident['plot'],
  attemptsAt: (moment: QuestionMoment) => readonly Attempt[],
): QuestionRenderer {
  const memo = createMemo<Pick<IncidentData, 'chart' | 'options'>>();
  return rendererFor(createIncidentPictureRenderer(measure), (moment) => {
    const { run, view } = moment;
    const attempts = attemptsAt(moment);
    const inputs = [
      run,
      ...attempts.flatMap(({ recording, isPlayed }) => [
        recording.record(),
        recording.outcome,
        isPlayed,
      ]),
    ];
    const built = memo(inputs, () => ({
      chart: buildChart(plot, attempts),
      options: {
        memoryOf: (size) => capacityOfSize(size).memoryGiB,
        plannedCounts: plannedCounts(run),
        isBrief: attempts.length > 1,
      },
    }));
    return {
      view,
      actionFor: (id) => clickActionFor(view, id),
      ...built,
      statusInputs: [run, ...clusterStatusInputs(view)],
    };
  });
}
