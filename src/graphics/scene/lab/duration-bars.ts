import { greatest, groups } from 'd3-array';
import type { PercentileDot } from '../../../analysis/lab/rules/percentile-dots.ts';
import type { SampledCommit, WriteOutage } from '../../../analysis/lab/rules/rules-experiment.ts';
import type { Micros } from '../drawing/view-types.ts';
import {
  describePercentileDot,
  describeWriteOutage,
  type QuorumRuleOutcome,
} from './rules-text.ts';

export interface QuorumRuleOutcomeRow extends QuorumRuleOutcome {
  readonly id: string;
  /** The letters of the slots that hold a segment under this rule. Empty for mirrored MySQL. */
  readonly slots: readonly string[];
  readonly outages: readonly WriteOutage[];
  /** True if the outage outlasts most runs. */
  readonly isStillStopped?: boolean;
  readonly dots: readonly PercentileDot[];
  readonly worst: SampledCommit | null;
}

/** A rule has no statistics until its first `minRuns` runs have finished. */
interface PendingRule extends Omit<QuorumRuleOutcomeRow, 'stats'> {
  readonly stats: null;
  readonly minRuns: number;
}

export type RuleColumn = QuorumRuleOutcomeRow | PendingRule;

/**
 * The quantity that the bars show: the write outage of each run (`standstills`), or the commit
 * latency at each percentile (`waits`).
 */
export type DurationMetric = 'standstills' | 'waits';

/** Chooses outages if any rule had one, and latency otherwise, to match the text summary. */
export const chooseDurationMetric = (rows: readonly RuleColumn[]): DurationMetric =>
  rows.some(({ outages }) => outages.length > 0) ? 'standstills' : 'waits';

export interface DurationBar {
  /** The horizontal position, from 0 to 1. A run has the same position under every rule. */
  readonly position: number;
  /** Null for a commit that never completed. */
  readonly lengthUs: Micros | null;
  /**
   * True if an acknowledged write was lost or the commit never completed. The bar then ends in a
   * cross.
   */
  readonly isFailure: boolean;
  /** True if the outage outlasted its run. The bar then ends in an arrow. */
  readonly isOpenEnded?: boolean;
  readonly description: string;
  /** The seed and time at which a click opens the run. */
  readonly example: Pick<SampledCommit, 'seed' | 'queuedUs'>;
}

/**
 * Builds the bars for one quorum rule. Outage bars use at most `maxPositions` horizontal positions.
 * If several runs share a position, the bar shows the worst run.
 */
export function buildDurationBars(row: RuleColumn, metric: DurationMetric, maxPositions: number) {
  const { name, outages, dots, worst } = row;
  if (metric === 'waits') {
    const all = worst ? [...dots, { ...worst, percentile: 100 }] : dots;
    const bars = all.map(
      (dot): DurationBar => ({
        position: (dot.percentile + 0.5) / 101,
        lengthUs: dot.waitedUs,
        isFailure: dot.waitedUs === null,
        description: describePercentileDot(name, dot),
        example: dot,
      }),
    );
    return { positionCount: 101, bars };
  }
  const runs = row.stats === null ? row.minRuns : row.stats.runs;
  const positionCount = Math.min(runs, Math.max(1, Math.floor(maxPositions)));
  const byPosition = groups(outages, ({ seed }) =>
    Math.min(positionCount - 1, Math.floor(((seed - 1) / runs) * positionCount)),
  );
  const outageBars = byPosition.flatMap(([at, all]): DurationBar | [] => {
    const run = greatest(
      all,
      (a: WriteOutage, b: WriteOutage) =>
        Math.sign(a.lost) - Math.sign(b.lost) || a.lengthUs - b.lengthUs,
    );
    if (!run) return [];
    return {
      position: (at + 0.5) / positionCount,
      lengthUs: run.lengthUs,
      isFailure: run.lost > 0,
      isOpenEnded: run.endsInOutage ?? false,
      description: describeWriteOutage(name, run),
      example: { seed: run.seed, queuedUs: run.fromUs },
    };
  });
  return { positionCount, bars: outageBars.sort((a, b) => a.position - b.position) };
}
