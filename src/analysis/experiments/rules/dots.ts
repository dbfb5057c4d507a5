import { bucketOf, countedValues } from '../../history/metrics/histogram.ts';
import { type Example, type RuleResult, sumOfSamples, UNANSWERED } from './rules-experiment.ts';

/** One commit that stands for as many as each of the others. */
export interface Dot extends Example {
  /** So many of a hundred commits waited less. */
  readonly part: number;
}

const DOTS = 100;

/** A hundred commits that wait as long as the parts of all do, the shortest first. */
export function dotsOf({ samples, examples }: RuleResult): readonly Dot[] {
  const { waits, unanswered } = samples.reduce(sumOfSamples);
  const values = countedValues(waits);
  const total = values.reduce((sum, [, times]) => sum + times, unanswered);
  const dots: Dot[] = [];
  let index = -1;
  let below = 0;
  for (let part = 0; part < DOTS && total > 0; part++) {
    const rank = ((part + 0.5) * total) / DOTS;
    while (below < rank && index < values.length) below += values[++index]?.[1] ?? unanswered;
    const value = values[index]?.[0];
    const example = examples.get(value === undefined ? UNANSWERED : bucketOf(Math.round(value)));
    if (example) dots.push({ ...example, part });
  }
  return dots;
}
