import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import type { TrafficPerCommit, TrafficSeries } from '../../../analysis/metrics/charts/traffic.ts';
import { axisFromZero } from '../chart-kit/ticks.ts';
import { formatByteSize, formatThreeDigits } from './number-format.ts';
import { labelLastPart, type Plot, type PlotMark } from './plot.ts';
import { commitFigure, summaryWithTrouble } from './trouble.ts';

/**
 * Plots the messages sent per commit (writes, acks and the replicas' redo stream) and the bytes of
 * redo per commit.
 */
export function trafficPlot(series: ChartSeries): Plot {
  const { byMessages, byBytes, latest, windowCommits } = series.traffic;
  const kilobytes = ({ bytes }: TrafficPerCommit) => bytes / 1_024;
  return {
    id: 'traffic',
    name: 'Traffic per commit',
    ...summaryWithTrouble(series, latest && summarize(latest)),
    keyMetric: commitFigure(series, {
      label: 'Messages per commit',
      shortLabel: 'Messages',
      value: latest ? formatThreeDigits(latest.messages) : '–',
    }),
    legend: `Averaged over ${windowCommits} commits. A redo record counts once for each node that it is sent to.`,
    isStepwise: false,
    panels: [
      {
        unit: 'messages',
        ...axisFromZero(
          byMessages.flat().map(({ messages }) => messages),
          4,
          3,
        ),
        marks: [
          ...areaMarks('redo', 'writes', byMessages, ({ writes }) => [0, writes]),
          ...areaMarks('ack', 'acks', byMessages, ({ writes, acks }) => [writes, writes + acks]),
          ...areaMarks('stream', 'replicas', byMessages, ({ writes, acks, messages }) => [
            writes + acks,
            messages,
          ]),
        ],
      },
      {
        unit: 'KB',
        ...axisFromZero(byBytes.flat().map(kilobytes), 0.2, 2),
        marks: areaMarks('redo', 'redo', byBytes, (cost) => [0, kilobytes(cost)]),
      },
    ],
    points: byMessages.flat().map((cost) => {
      const { returned, txn } = cost.commit;
      const describe = () => describeTraffic(cost);
      return { timeUs: returned.timeUs, value: cost.messages, at: returned, txn, describe };
    }),
  };
}

const areaMarks = (
  series: 'redo' | 'ack' | 'stream',
  label: string,
  parts: TrafficSeries['byMessages'],
  extentOf: (cost: TrafficPerCommit) => readonly [from: number, to: number],
) =>
  labelLastPart(
    label,
    parts.map(
      (part): PlotMark => ({
        kind: 'area',
        series,
        points: part.map((cost) => [cost.commit.returned.timeUs, ...extentOf(cost)]),
      }),
    ),
  );

const summarize = ({ messages, bytes }: TrafficPerCommit): string =>
  `Each commit takes ${formatThreeDigits(messages)} messages and ${formatByteSize(bytes)} of redo records`;

function describeTraffic(cost: TrafficPerCommit): string {
  const { writes, acks, streams, bytes, other } = cost;
  return [
    `Per commit: ${formatThreeDigits(writes)} writes, ${formatThreeDigits(acks)} acks`,
    `${formatThreeDigits(streams)} messages to replicas, ${formatByteSize(bytes)} of redo`,
    `${formatThreeDigits(other)} other messages`,
  ].join(', ');
}
