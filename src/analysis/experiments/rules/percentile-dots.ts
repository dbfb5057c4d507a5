import { bucketIndex, histogramEntries } from '../../history/metrics/histogram.ts';
import {
  mergeSamples,
  type QuorumRuleResult,
  type SampledCommit,
  UNACKED_COMMIT_BUCKET,
} from './rules-experiment.ts';

/** One commit that stands for as many as each of the others. */
export interface PercentileDot extends SampledCommit {
  /** So many of a hundred commits waited less. */
  readonly percentile: number;
}

const DOT_COUNT = 100;

/** A hundred commits that wait as long as the parts of all do, the shortest first. */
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
