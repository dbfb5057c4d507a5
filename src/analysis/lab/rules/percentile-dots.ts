import { bucketIndex, histogramEntries } from './histogram.ts';
import {
  mergeSamples,
  type QuorumRuleResult,
  type SampledCommit,
  UNACKED_COMMIT_BUCKET,
} from './rules-experiment.ts';

export interface PercentileDot extends SampledCommit {
  /** The percentage of commits that had a lower latency. */
  readonly percentile: number;
}

const DOT_COUNT = 100;

/**
 * Returns an example commit for each of the 100 latency percentiles, in ascending order.
 * Unacknowledged commits come last.
 */
export function latencyPercentileDots({
  samples,
  examples,
}: QuorumRuleResult): readonly PercentileDot[] {
  const { waits, unanswered } = samples.reduce(mergeSamples);
  const values = histogramEntries(waits);
  const total = values.reduce((sum, [, count]) => sum + count, unanswered);
  const dots: PercentileDot[] = [];
  let index = -1;
  let below = 0;
  for (let percentile = 0; percentile < DOT_COUNT && total > 0; percentile++) {
    const rank = ((percentile + 0.5) * total) / DOT_COUNT;
    while (below < rank && index < values.length) below += values[++index]?.[1] ?? unanswered;
    const value = values[index]?.[0];
    const example = examples.get(
      value === undefined ? UNACKED_COMMIT_BUCKET : bucketIndex(Math.round(value)),
    );
    if (example) dots.push({ ...example, percentile });
  }
  return dots;
}
