import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import { formatSpan } from '../../../text/span.ts';
import type { ValuePoint } from '../chart-kit/marks.ts';
import { axisFromZero } from '../chart-kit/ticks.ts';
import { formatLatency, formatThreeDigits, usToMs } from './number-format.ts';
import { labelLastPart, type Plot, type PlotMark } from './plot.ts';
import { stoppedValue, summaryWithTrouble } from './trouble.ts';

const PERCENTILE_LINES = [
  { key: 'medianUs', label: 'median', series: 'median' },
  { key: 'p95Us', label: 'p95', series: 'high' },
  { key: 'p99Us', label: 'p99', series: 'highest' },
] as const;

export const waitingPoints = ({ period }: ChartSeries): readonly ValuePoint[] =>
  period.waitsUs.map((us) => [period.toUs, usToMs(us)]);

/** Plots the latency of each commit, with rolling median, p95 and p99 lines. */
export function commitLatencyPlot(chartSeries: ChartSeries): Plot {
  const { commits, rolling, windowCommits } = chartSeries.latency;
  const dots = commits.map(
    ({ returned, waitedUs }): ValuePoint => [returned.timeUs, usToMs(waitedUs)],
  );
  const waiting = waitingPoints(chartSeries);
  const lines = PERCENTILE_LINES.flatMap(({ key, label, series }) =>
    labelLastPart(
      label,
      rolling.map(
        (part): PlotMark => ({
          kind: 'line',
          series,
          points: part.map((each) => [each.timeUs, usToMs(each[key])]),
        }),
      ),
    ),
  );
  return {
    id: 'latency',
    name: 'Commit latency at the writer',
    ...summaryWithTrouble(chartSeries, summarize(chartSeries)),
    keyMetric: {
      label: 'Max latency at the writer',
      shortLabel: 'Max',
      value: formatMax(chartSeries),
    },
    legend: `Each dot is a commit; rings are commits still waiting. Lines show percentiles over the last ${windowCommits} commits.`,
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axisFromZero(
          [...dots, ...waiting].map(([, ms]) => ms),
          0.5,
          4,
        ),
        marks: [
          { kind: 'dots', series: 'commit', points: dots },
          { kind: 'rings', series: 'waiting', points: waiting },
          ...lines,
        ],
      },
    ],
    points: commits.map(({ returned, txn, lsn, waitedUs }) => ({
      timeUs: returned.timeUs,
      at: returned,
      txn,
      value: usToMs(waitedUs),
      describe: () =>
        `Transaction ${txn} (commit LSN ${lsn}) committed in ${formatLatency(waitedUs)} at the writer`,
    })),
  };
}

/** A writer that fails never times the commits that its outage holds up. */
function formatMax(series: ChartSeries): string {
  const { stats, isWaiting } = series.latency;
  const { stoppage, oldestWaitUs, isKnown } = series.period;
  if (isWaiting) return `over ${formatLatency(Math.max(oldestWaitUs, stats?.maxUs ?? 0))}`;
  if (stoppage && isKnown) return `${formatSpan(stoppage.lengthUs)} outage`;
  return stoppedValue(series) ?? (stats ? formatLatency(stats.maxUs) : '–');
}

function summarize({ latency: { stats } }: ChartSeries): string | null {
  if (!stats) return null;
  const [median, p99] = [stats.medianUs, stats.p99Us].map((us) => formatThreeDigits(usToMs(us)));
  return stats.count === 1
    ? `The only commit took ${median} ms at the writer`
    : `Commit latency at the writer: median ${median} ms, p99 ${p99} ms`;
}
