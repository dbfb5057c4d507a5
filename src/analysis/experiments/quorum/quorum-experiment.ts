import type { Experiment } from '../experiment.ts';
import { COMPARED_RULES, type RuleId } from '../rules/rule.ts';
import { SAMPLES } from '../samples.ts';
import { type Failures, ratesOf } from './failures.ts';
import { nothingSeen, type SimulatedYears, simulate, sumOfYears } from './simulation.ts';

/** What was seen of one group under each rule. */
type Sample = Readonly<Record<RuleId, SimulatedYears>>;

/** Each is a small experiment of its own, so that it can be said how sure figures are. */
export type Samples = readonly Sample[];

const PARTS = 200;
/** From all being well until all is well again, in each part and under each rule. */
const CYCLES = 500;

const sampleOf = (seen: (rule: RuleId) => SimulatedYears): Sample =>
  Object.fromEntries(COMPARED_RULES.map(({ id }) => [id, seen(id)])) as Record<
    RuleId,
    SimulatedYears
  >;

/** Groups whose nodes and zones fail, to see how often a quorum is lost. */
export const QUORUM_EXPERIMENT: Experiment<
  Failures,
  readonly (readonly [part: number, Sample])[],
  Samples
> = {
  id: 'quorum',
  size: () => PARTS,
  carryOut: (failures, from, to) => {
    const rates = ratesOf(failures);
    return Array.from({ length: to - from + 1 }, (_, i) => [
      from + i,
      sampleOf((rule) => simulate(rule, rates, from + i, CYCLES)),
    ]);
  },
  begin: () => Array.from({ length: SAMPLES }, () => sampleOf(nothingSeen)),
  // One part after the other: sums of fractions depend on their order.
  add: (samples, batch) =>
    batch.reduce(
      (merged, [part, seen]) =>
        merged.with(
          part % SAMPLES,
          sampleOf((rule) =>
            sumOfYears(merged[part % SAMPLES]?.[rule] ?? nothingSeen(rule), seen[rule]),
          ),
        ),
      samples,
    ),
};
