import type { RuleId } from '../rules/rule.ts';
import { chainUnder, type FailureChain } from './chain.ts';
import { type Failures, type Rates, ratesOf } from './failures.ts';
import {
  courseOf,
  type Exposure,
  firstPerYear,
  lossProbabilityWithinYear,
  type Toll,
  tollOf,
} from './fleet.ts';
import { byLoss, type Loss } from './group.ts';
import { type Flows, sharesOf } from './stationary.ts';

/** What a fleet has to expect of one loss. */
export interface Outlook extends Toll {
  /** How often a year it comes to it. What follows before all is well again counts with it. */
  readonly perYear: number;
  /** That it happens within a year at all. */
  readonly chance: number;
}

/** What a fleet has to expect under a rule, from the Markov chain of its groups. */
export function outlookUnder(
  rule: RuleId,
  failures: Failures,
  groups: number,
): Readonly<Record<Loss, Outlook>> {
  const rates = ratesOf(failures);
  const chain = chainUnder(rule);
  const shares = sharesOf(flowsOf(chain, rates));
  return byLoss((loss) => {
    const exposures = exposuresOf(chain, shares, rates, loss);
    const course = courseOf(exposures, rates, groups);
    return {
      perYear: firstPerYear(course),
      chance: lossProbabilityWithinYear(course),
      ...tollOf(exposures, rates, groups),
    };
  });
}

function flowsOf({ states, steps }: FailureChain, rates: Rates): Flows {
  const flows = states.map(() => new Float64Array(states.length));
  for (const { from, to, rate, times } of steps) flows[from]?.set([times * rates[rate]], to);
  return flows;
}

function exposuresOf(
  { zones, states, steps }: FailureChain,
  shares: readonly number[],
  rates: Rates,
  loss: Loss,
): readonly Exposure[] {
  const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
  const losing = steps.filter(
    ({ from, to }) => !states[from]?.lost[loss] && states[to]?.lost[loss],
  );
  return Array.from({ length: zones + 1 }, (_, down) => {
    const time = (isLost: boolean): number =>
      sum(
        shares.filter(
          (_share, i) => states[i]?.zonesDown === down && states[i]?.lost[loss] === isLost,
        ),
      );
    const times = (by: keyof Rates): number =>
      sum(
        losing
          .filter(({ from, rate }) => rate === by && states[from]?.zonesDown === down)
          .map(({ from, times: count }) => (shares[from] ?? 0) * count * rates[by]),
      );
    return {
      well: time(false),
      lost: time(true),
      byNodePerYear: times('nodePerYear'),
      byZonePerYear: times('zonePerYear'),
    };
  });
}
