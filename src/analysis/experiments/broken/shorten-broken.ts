import { runSchedule } from '../../../verify/fuzz/carry-out.ts';
import { shrinkFailure } from '../../../verify/fuzz/shrink.ts';
import type { Experiment } from '../experiment.ts';
import { type BrokenStory, storyOf } from './broken-story.ts';
import { type BrokenSetup, brokenSchedule } from './find-broken.ts';

export interface ShortenSetup extends BrokenSetup {
  /** Seeds that failed. */
  readonly seeds: readonly number[];
}

/** Makes failures smaller, each by itself, and tells the shortest. Each part is a seed that failed. */
export const SHORTEN_BROKEN: Experiment<ShortenSetup, readonly BrokenStory[], BrokenStory | null> =
  {
    id: 'shorten-broken',
    size: ({ seeds }) => seeds.length,
    carryOut: ({ rule, seeds, engine }, from, to) =>
      seeds.slice(from - 1, to).flatMap((seed) => {
        const schedule = brokenSchedule(rule, seed, engine);
        const [violation] = runSchedule(schedule).violations;
        return violation ? [storyOf(shrinkFailure({ schedule, violation }))] : [];
      }),
    begin: () => null,
    add: (best, batch) =>
      batch.reduce(
        (shortest, next) => (shortest === null || isShorter(next, shortest) ? next : shortest),
        best,
      ),
  };

/** Fewest acts, then fewest events. */
function isShorter(a: BrokenStory, b: BrokenStory): boolean {
  const more = a.broken.interventions.length - b.broken.interventions.length;
  return more < 0 || (more === 0 && a.violation.count < b.violation.count);
}
