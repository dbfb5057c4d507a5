import { greatest, groups } from 'd3-array';
import type { PercentileDot } from '../../../analysis/experiments/rules/dots.ts';
import type {
  SampledCommit,
  WriteOutage,
} from '../../../analysis/experiments/rules/rules-experiment.ts';
import type { Micros } from '../drawing/view-types.ts';
import { dotText, type Judged, standstillText } from './rules-words.ts';

/** A rule with the runs in which it stood still, and the commits that stand for all of its own. */
export interface RuleRow extends Judged {
  readonly id: string;
  /** Places of a group that have a copy, by their letters; none for another system. */
  readonly slots: readonly string[];
  readonly standstills: readonly WriteOutage[];
  readonly dots: readonly PercentileDot[];
  readonly worst: SampledCommit | null;
}

/** What hangs from the top: the time without writes in each run, or how long each of a hundred commits waited. */
export type Hanging = 'standstills' | 'waits';

/** What the verdict speaks of. */
export const hangingIn = (rows: readonly RuleRow[]): Hanging =>
  rows.some(({ standstills }) => standstills.length > 0) ? 'standstills' : 'waits';

export interface Icicle {
  /** From 0 to 1: a run has the same place under every rule. */
  readonly place: number;
  /** Null for a wait without an end. */
  readonly lengthUs: Micros | null;
  /** It ends in a cross: an answered write was lost, or no answer came. */
  readonly isCrossed: boolean;
  readonly description: string;
  /** Where its run is opened. */
  readonly example: Pick<SampledCommit, 'seed' | 'queuedUs'>;
}

/** The icicles of a rule in so many places at most: of runs that share one, the worst. */
export function iciclesOf(row: RuleRow, hanging: Hanging, maxPositions: number) {
  const { name, figures, standstills, dots, worst } = row;
  if (hanging === 'waits') {
    const all = worst ? [...dots, { ...worst, percentile: 100 }] : dots;
    const icicles = all.map(
      (dot): Icicle => ({
        place: (dot.percentile + 0.5) / 101,
        lengthUs: dot.waitedUs,
        isCrossed: dot.waitedUs === null,
        description: dotText(name, dot),
        example: dot,
      }),
    );
    return { places: 101, icicles };
  }
  const places = Math.min(figures.runs, Math.max(1, Math.floor(maxPositions)));
  const shared = groups(standstills, ({ seed }) =>
    Math.min(places - 1, Math.floor(((seed - 1) / figures.runs) * places)),
  );
  const icicles = shared.flatMap(([at, all]): readonly Icicle[] => {
    const run = greatest(
      all,
      (a: WriteOutage, b: WriteOutage) =>
        Math.sign(a.lost) - Math.sign(b.lost) || a.lengthUs - b.lengthUs,
    );
    if (!run) return [];
    const { seed, fromUs: queuedUs, lengthUs, lost } = run;
    const description = standstillText(name, run);
    return [
      {
        place: (at + 0.5) / places,
        lengthUs,
        isCrossed: lost > 0,
        description,
        example: { seed, queuedUs },
      },
    ];
  });
  return { places, icicles: icicles.sort((a, b) => a.place - b.place) };
}
