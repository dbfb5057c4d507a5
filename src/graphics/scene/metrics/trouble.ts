/** The words for an outage or for waiting commits. They take the place of a figure that would deny them. */
import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import { formatCount, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { formatLatency } from './number-format.ts';
import type { Plot } from './plot.ts';

/** Returns the sentence that opens every summary, or null if writes have gone on throughout the period. */
function describeTrouble({ period, latency }: ChartSeries): string | null {
  const { isKnown, stoppage, blockage, waitsUs, oldestWaitUs } = period;
  if (latency.isWaiting)
    return `${formatCount(waitsUs.length, 'commit is', 'commits are')} waiting at the writer, the oldest for ${formatLatency(oldestWaitUs)}`;
  if (!isKnown) return 'This period has not been checked for outages yet';
  if (blockage?.kind === 'blocked') return `No commits: ${blockage.cause}`;
  if (!stoppage) return null;
  const { count, lengthUs, last } = stoppage;
  const length = formatSpan(lengthUs) + (last.caveat ? ` (${last.caveat})` : '');
  if (count > 1) return `Writes stopped ${spellCount(count, 'time')}, for a total of ${length}`;
  return `Writes ${blockage ? 'have been ' : ''}stopped for ${length}: ${last.cause}`;
}

/** Returns what a figure about commits shows while it has no current value, and otherwise null. */
export function stoppedValue({ period, latency }: ChartSeries): string | null {
  if (period.blockage) return period.blockage.kind === 'outage' ? 'stopped' : 'no commits';
  if (latency.isWaiting) return 'waiting';
  return period.isKnown ? null : '–';
}

/** True if a commit waited at the writer for most of the outage, which the writer's figures then count. */
const isOutageMeasured = ({ period: { stoppage }, latency: { stats } }: ChartSeries): boolean =>
  !!stoppage && !!stats && stats.maxUs > stoppage.lengthUs / stoppage.count / 2;

/** Puts the period's trouble before a chart's own result, which is left out while commits cannot go on. */
export function summaryWithTrouble(
  series: ChartSeries,
  result: string | null,
  namesOutage = false,
): Pick<Plot, 'summary' | 'caption'> {
  const own = stoppedValue(series) === null && result;
  const summary = [describeTrouble(series), own].filter(Boolean).join('. ');
  const caption = `${own}${namesOutage || isOutageMeasured(series) ? '' : ', not counting the outage'}`;
  return {
    summary: summary || 'No commits in this time range',
    ...(own && series.period.stoppage && { caption }),
  };
}

/** Returns a figure about the commits that succeeded, which says nothing about an outage. */
export function commitFigure(
  series: ChartSeries,
  { label, shortLabel, value }: Required<Plot['keyMetric']>,
): Plot['keyMetric'] {
  const stopped = stoppedValue(series);
  if (stopped !== null || !series.period.stoppage)
    return { label, shortLabel, value: stopped ?? value };
  return {
    label: `${label}, not counting the outage`,
    shortLabel,
    value,
  };
}
