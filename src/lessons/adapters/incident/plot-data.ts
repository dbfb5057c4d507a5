import { CLOUDWATCH_METRICS } from '../../../analysis/incidents/cloudwatch-metrics.ts';
import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { requestsPerSecond } from '../../../analysis/incidents/requests.ts';
import type { PlotData } from '../../../graphics/scene/incidents/plots.ts';
import type { Incident } from '../../incidents/incident.ts';

const UNIT_NAMES: Readonly<Record<string, string>> = { '': 'count', '/s': 'per second' };

/** Returns the unit of a CloudWatch metric, as it follows the metric's name. */
export function metricUnit(name: string): string {
  const unit = Object.entries(CLOUDWATCH_METRICS).find(([each]) => each === name)?.[1].unit ?? '';
  return UNIT_NAMES[unit] ?? unit;
}

/** Extracts what a strip or a CloudWatch plot shows from a record. */
export function plotData(plot: Incident['plot'], record: OperationsRecord | null): PlotData {
  if (plot.kind === 'requests')
    return { kind: 'requests', seconds: record ? requestsPerSecond(record) : [] };
  return { kind: 'metric', lines: record?.metrics.filter(({ name }) => name === plot.name) ?? [] };
}
