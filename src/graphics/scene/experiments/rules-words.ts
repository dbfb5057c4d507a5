import type { PercentileDot } from '../../../analysis/experiments/rules/dots.ts';
import type {
  IntervalEstimate,
  RuleStatistics,
} from '../../../analysis/experiments/rules/figures.ts';
import type { WriteOutage } from '../../../analysis/experiments/rules/rules-experiment.ts';
import { formatCount, formatList, formatNumber } from '../../../text/format.ts';
import { lengthText } from '../metrics/axis-words.ts';

/** A rule by name, and what clients had under it. */
export interface Judged {
  readonly name: string;
  readonly figures: RuleStatistics;
}

/** A part of all as a percentage, with more digits the nearer it is to all of it. */
function percentText(part: number): string {
  const missing = (1 - part) * 100;
  if (missing === 0) return '100%';
  const digits = Math.min(4, Math.max(0, 1 - Math.floor(Math.log10(missing))));
  return `${(100 - missing).toFixed(digits)}%`;
}

/** A part that is not known exactly, to the digit that means something, and how far off it may be: `99.4 ± 0.3%`. */
export function shareShort({ value, low, high }: IntervalEstimate, withRange = true): string {
  const off = Math.max((value ?? 0) - (low ?? 0), (high ?? 1) - (value ?? 0)) * 100;
  if (value === null || off === 0) return percentText(value ?? 0);
  // Nothing has gone wrong so far.
  if (value === 1) return withRange && off >= 0.5 ? `over ${Math.floor(100 - off)}%` : '100%';
  const digits = Math.min(4, Math.max(0, -Math.floor(Math.log10(off))));
  const range = withRange ? ` ± ${off.toFixed(digits)}` : '';
  return `${(value * 100).toFixed(digits)}${range}%`;
}

/** A length of waiting; where nobody waited to its end, what it is longer than. */
export const waitShort = ({ value, low }: IntervalEstimate): string =>
  value === null ? (low === null ? 'never' : `over ${lengthText(low)}`) : lengthText(value);

const waitText = (us: number | null): string => (us === null ? 'never completed' : lengthText(us));

/** `1.02 ms (1.01 ms to 1.03 ms)`. */
export function waitEstimate({ value, low, high }: IntervalEstimate): string {
  if (value === null) return low === null ? 'never completed' : `over ${lengthText(low)}`;
  return `${lengthText(value)} (${lengthText(low ?? value)} to ${high === null ? 'unbounded' : lengthText(high)})`;
}

export const shareEstimate = ({ value, low, high }: IntervalEstimate): string =>
  `${percentText(value ?? 0)} (${percentText(low ?? 0)} to ${percentText(high ?? 1)})`;

const lossText = ({ lossyRuns, runs }: RuleStatistics): string =>
  `in ${formatNumber(lossyRuns)} of ${formatCount(runs, 'run')}`;

const withoutWrites = ({ figures }: Judged): number => 1 - (figures.writable.value ?? 0);

/** Two counts that so many runs would hardly give if the rules were alike. */
const losesMore = (a: RuleStatistics, b: RuleStatistics): boolean =>
  a.lossyRuns - b.lossyRuns > 2 * Math.sqrt(a.lossyRuns + b.lossyRuns);

const NOISE_CAVEAT = 'This could be noise.';

/**
 * What sets the rules apart: answered writes that were lost, else time without writes, else waiting. `isApart` tells
 * whether the time without writes differs by more than chance.
 */
export function verdictOf(
  judged: readonly Judged[],
  isApart: (a: RuleStatistics, b: RuleStatistics) => boolean,
): string {
  const [first] = judged;
  if (!first) return '';
  const byLoss = judged.toSorted((a, b) => a.figures.lossyRuns - b.figures.lossyRuns);
  const [safe = first, unsafe = first] = [byLoss[0], byLoss.at(-1)];
  if (losesMore(unsafe.figures, safe.figures))
    return `With ${unsafe.name}, acknowledged commits were lost ${lossText(unsafe.figures)}; with ${safe.name}, ${
      safe.figures.lossyRuns === 0 ? 'none were lost' : lossText(safe.figures)
    }.`;
  const byWrites = judged.toSorted((a, b) => withoutWrites(a) - withoutWrites(b));
  const [best = first, worst = first] = [byWrites[0], byWrites.at(-1)];
  if (withoutWrites(worst) === 0) return waiting(judged);
  const isSure = best === worst || isApart(best.figures, worst.figures);
  return stopping(best, worst) + (isSure ? losing(unsafe) : ` ${NOISE_CAVEAT}`);
}

const losing = ({ name, figures }: Judged): string =>
  figures.lossyRuns === 0
    ? ''
    : ` With ${name}, ${formatCount(figures.lossyRuns, 'run')} lost acknowledged commits.`;

function waiting(judged: readonly Judged[]): string {
  if (judged.every(({ figures }) => figures.commits === 0))
    return 'Writes were always available, but no client wrote.';
  const waits = judged.map(({ name, figures }) => `${waitText(figures.p50Us.value)} with ${name}`);
  return `Writes were always available. Median latency: ${formatList(waits)}.`;
}

function stopping(best: Judged, worst: Judged): string {
  const { writable } = best.figures;
  const possible = `With ${best.name}, writes were available ${shareShort(writable, false)} of the time`;
  if (best === worst) return `${possible}.`;
  return `${possible}; with ${worst.name}, ${shareShort(worst.figures.writable, false)}.`;
}

export const standstillText = (name: string, { seed, lengthUs, lost }: WriteOutage): string =>
  `${name}, seed ${formatNumber(seed)}: writes were unavailable for ${lengthText(lengthUs)}${lost > 0 ? `, ${formatCount(lost, 'acknowledged commit')} lost` : ''} (simulated).`;

/** One commit of a hundred, for whoever points at it. */
export const dotText = (name: string, { percentile, waitedUs, seed }: PercentileDot): string =>
  `${name}, seed ${formatNumber(seed)}: ${waitText(waitedUs)}, ${percentile === 100 ? 'the slowest commit' : `slower than ${percentile}% of commits`} (simulated).`;
