import type { PercentileDot } from '../../../analysis/lab/rules/percentile-dots.ts';
import type {
  IntervalEstimate,
  RuleStatistics,
} from '../../../analysis/lab/rules/rule-statistics.ts';
import type { WriteOutage } from '../../../analysis/lab/rules/rules-experiment.ts';
import { formatCount, formatList, formatNumber } from '../../../text/format.ts';
import { formatLatency } from '../../../text/time.ts';

export interface QuorumRuleOutcome {
  readonly name: string;
  readonly stats: RuleStatistics;
}

/** Formats a fraction as a percentage, with more decimals the closer it is to 100%. */
function formatPercent(fraction: number): string {
  const missing = (1 - fraction) * 100;
  if (missing === 0) return '100%';
  const digits = Math.min(4, Math.max(0, 1 - Math.floor(Math.log10(missing))));
  return `${(100 - missing).toFixed(digits)}%`;
}

/** Formats an estimated fraction, rounded to the first significant digit of its margin of error. */
export function formatPercentEstimate({ value, low, high }: IntervalEstimate): string {
  const margin = Math.max((value ?? 0) - (low ?? 0), (high ?? 1) - (value ?? 0)) * 100;
  if (value === null || value === 1 || margin === 0) return formatPercent(value ?? 0);
  const digits = Math.min(4, Math.max(0, -Math.floor(Math.log10(margin))));
  return `${(value * 100).toFixed(digits)}%`;
}

/**
 * Formats a latency estimate. If the commits at that percentile never completed, returns a lower
 * bound or "never".
 */
export const formatLatencyEstimate = ({ value, low }: IntervalEstimate): string =>
  value === null ? (low === null ? 'never' : `over ${formatLatency(low)}`) : formatLatency(value);

const formatCommitWait = (us: number | null): string =>
  us === null ? 'never completed' : formatLatency(us);

/** Formats a latency with its confidence interval: `1.02 ms (1.01 ms to 1.03 ms)`. */
export function formatLatencyWithInterval({ value, low, high }: IntervalEstimate): string {
  if (value === null) return low === null ? 'never completed' : `over ${formatLatency(low)}`;
  return `${formatLatency(value)} (${formatLatency(low ?? value)} to ${high === null ? 'unbounded' : formatLatency(high)})`;
}

export const formatPercentWithInterval = ({ value, low, high }: IntervalEstimate): string =>
  `${formatPercent(value ?? 0)} (${formatPercent(low ?? 0)} to ${formatPercent(high ?? 1)})`;

const formatLossyRuns = ({ lossyRuns, runs }: RuleStatistics): string =>
  `in ${formatNumber(lossyRuns)} of ${formatCount(runs, 'run')}`;

const writeUnavailability = ({ stats }: QuorumRuleOutcome): number =>
  1 - (stats.writable.value ?? 0);

/**
 * True if the number of runs that lost commits is higher for `a` than for `b` by more than two
 * standard deviations. That is unlikely if the two rules are equally safe.
 */
const losesSignificantlyMore = (a: RuleStatistics, b: RuleStatistics): boolean =>
  a.lossyRuns - b.lossyRuns > 2 * Math.sqrt(a.lossyRuns + b.lossyRuns);

const NOISE_CAVEAT = 'This could be noise.';

/**
 * Summarizes the most important difference between the rules: lost commits, or else write
 * availability, or else latency. `differsSignificantly` returns whether two rules differ in write
 * availability by more than chance. A `replayVerdict` takes the place of the availabilities.
 */
export function summarizeRuleComparison(
  results: readonly QuorumRuleOutcome[],
  differsSignificantly: (a: RuleStatistics, b: RuleStatistics) => boolean,
  replayVerdict?: string,
): string {
  const [first] = results;
  if (!first) return '';
  const byLoss = results.toSorted((a, b) => a.stats.lossyRuns - b.stats.lossyRuns);
  const [safe = first, unsafe = first] = [byLoss[0], byLoss.at(-1)];
  if (losesSignificantlyMore(unsafe.stats, safe.stats))
    return `With ${unsafe.name}, acknowledged commits were lost ${formatLossyRuns(unsafe.stats)}; with ${safe.name}, ${
      safe.stats.lossyRuns === 0 ? 'none were lost' : formatLossyRuns(safe.stats)
    }.`;
  if (replayVerdict) return replayVerdict + describeLostCommits(unsafe);
  const byWrites = results.toSorted((a, b) => writeUnavailability(a) - writeUnavailability(b));
  const [best = first, worst = first] = [byWrites[0], byWrites.at(-1)];
  if (writeUnavailability(worst) === 0) return describeLatencies(results);
  const isSignificant = best === worst || differsSignificantly(best.stats, worst.stats);
  return (
    describeAvailability(best, worst) +
    (isSignificant ? describeLostCommits(unsafe) : ` ${NOISE_CAVEAT}`)
  );
}

const describeLostCommits = ({ name, stats }: QuorumRuleOutcome): string =>
  stats.lossyRuns === 0
    ? ''
    : ` With ${name}, ${formatCount(stats.lossyRuns, 'run')} lost acknowledged commits.`;

function describeLatencies(results: readonly QuorumRuleOutcome[]): string {
  if (results.every(({ stats }) => stats.commits === 0))
    return 'Writes were always available, but no client wrote.';
  const waits = results.map(
    ({ name, stats }) => `${formatCommitWait(stats.p50Us.value)} with ${name}`,
  );
  return `Writes were always available. Median latency: ${formatList(waits)}.`;
}

function describeAvailability(best: QuorumRuleOutcome, worst: QuorumRuleOutcome): string {
  const { writable } = best.stats;
  const availability = `With ${best.name}, writes were available ${formatPercentEstimate(writable)} of the time`;
  if (best === worst) return `${availability}.`;
  return `${availability}; with ${worst.name}, ${formatPercentEstimate(worst.stats.writable)}.`;
}

export const describeWriteOutage = (
  name: string,
  { seed, lengthUs, lost, endsInOutage }: WriteOutage,
): string =>
  `${name}, seed ${formatNumber(seed)}: writes were unavailable for ${formatLatency(lengthUs)}${endsInOutage ? ' and had not resumed' : ''}${lost > 0 ? `, ${formatCount(lost, 'acknowledged commit')} lost` : ''} (simulated).`;

/** Describes the commit at one latency percentile, for display on hover. */
export const describePercentileDot = (
  name: string,
  { percentile, waitedUs, seed }: PercentileDot,
): string =>
  `${name}, seed ${formatNumber(seed)}: ${formatCommitWait(waitedUs)}, ${percentile === 100 ? 'the slowest commit' : `slower than ${percentile}% of commits`} (simulated).`;
