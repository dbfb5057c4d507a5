import { greatest, groups } from 'd3-array';
import type { PercentileDot } from '../../../analysis/experiments/rules/percentile-dots.ts';
import type {
  SampledCommit,
  WriteOutage,
} from '../../../analysis/experiments/rules/rules-experiment.ts';
import type { Micros } from '../drawing/view-types.ts';
import { describePercentileDot, describeWriteOutage, type RuleResult } from './rules-text.ts';

/** A rule with the runs in which it stood still, and the commits that stand for all of its own. */
export interface RuleResultRow extends RuleResult {
  readonly id: string;
  /** Places of a group that have a copy, by their letters; none for another system. */
  readonly slots: readonly string[];
  readonly outages: readonly WriteOutage[];
  readonly dots: readonly PercentileDot[];
  readonly worst: SampledCommit | null;
}

/** What hangs from the top: the time without writes in each run, or how long each of a hundred commits waited. */
export type DurationMetric = 'standstills' | 'waits';

/** What the verdict speaks of. */
export const chooseDurationMetric = (rows: readonly RuleResultRow[]): DurationMetric =>
  rows.some(({ outages }) => outages.length > 0) ? 'standstills' : 'waits';

export interface DurationBar {
  /** From 0 to 1: a run has the same place under every rule. */
  readonly position: number;
  /** Null for a wait without an end. */
  readonly lengthUs: Micros | null;
  /** It ends in a cross: an answered write was lost, or no answer came. */
  readonly isFailure: boolean;
  readonly description: string;
  /** Where its run is opened. */
  readonly example: Pick<SampledCommit, 'seed' | 'queuedUs'>;
}

/** The icicles of a rule in so many places at most: of runs that share one, the worst. */
export function buildDurationBars(
  row: RuleResultRow,
  metric: DurationMetric,
  maxPositions: number,
) {
  const { name, stats, outages, dots, worst } = row;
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
  const positionCount = Math.min(stats.runs, Math.max(1, Math.floor(maxPositions)));
  const byPosition = groups(outages, ({ seed }) =>
    Math.min(positionCount - 1, Math.floor(((seed - 1) / stats.runs) * positionCount)),
  );
  const outageBars = byPosition.flatMap(([at, all]): readonly DurationBar[] => {
    const run = greatest(
      all,
      (a: WriteOutage, b: WriteOutage) =>
        Math.sign(a.lost) - Math.sign(b.lost) || a.lengthUs - b.lengthUs,
    );
    if (!run) return [];
    const { seed, fromUs: queuedUs, lengthUs, lost } = run;
    const description = describeWriteOutage(name, run);
    return [
      {
        position: (at + 0.5) / positionCount,
        lengthUs,
        isFailure: lost > 0,
        description,
        example: { seed, queuedUs },
      },
    ];
  });
  return { positionCount, bars: outageBars.sort((a, b) => a.position - b.position) };
}
