import { describe, expect, it } from 'vitest';
import { seconds } from '../../../sim/engine/time.ts';
import { QUORUM_RULES, type QuorumRuleId } from '../rules/quorum-rule.ts';
import { solveByEnumeration } from './brute-force.testkit.ts';
import { lossRateConfidenceIntervals } from './confidence-interval.ts';
import { calculateLossRisks } from './exact.ts';
import { type MeanFailureTimes, toAnnualRates, YEAR_US } from './failure-rates.ts';
import { simulateFleetYears } from './fleet-simulation.testkit.ts';
import { LOSS_KINDS, minNodeFailuresForLoss } from './group-model.ts';
import { QUORUM_EXPERIMENT } from './quorum-experiment.ts';

const HOUR_US = seconds(3_600);
const DAY_US = 24 * HOUR_US;

const failures = (
  node: number,
  zone: number,
  downUs: number,
  repairUs: number,
): MeanFailureTimes => ({
  nodeEveryUs: node * YEAR_US,
  zoneEveryUs: zone * YEAR_US,
  zoneDownUs: downUs,
  repairUs,
});

/** The Lab's default settings. */
const DEFAULT_FAILURES = failures(1, 10, HOUR_US, seconds(10));

describe('a quorum', () => {
  it.each([
    ['4/6', 1, 2, 4],
    ['3/4', 0, 1, 3],
    ['2/3', 1, 1, 2],
    ['6/6', 0, 4, 6],
    ['full-tail', 1, 2, 3],
    ['mysql', 0, 2, 4],
  ] as const)(
    'of %s loses writes after a zone plus %i nodes, reads after a zone plus %i nodes, and data after %i nodes',
    (rule, writes, reads, data) => {
      expect(minNodeFailuresForLoss(rule, 'writes', 1)).toBe(writes);
      expect(minNodeFailuresForLoss(rule, 'reads', 1)).toBe(reads);
      expect(minNodeFailuresForLoss(rule, 'data', 0)).toBe(data);
    },
  );

  it('of 2 of 3 is lost when a zone and one more node fail, whereas 4 of 6 keeps its read quorum (SIGMOD’17 §2.1)', () => {
    const reads = (rule: QuorumRuleId) =>
      calculateLossRisks(rule, DEFAULT_FAILURES, 6_400).reads.perYear;
    // One-hour zone outages occur three times in ten years. During an outage, a failure of any of
    // the 12,800 nodes in the other zones breaks a 2 of 3 quorum.
    const nodes = (12_800 * HOUR_US) / YEAR_US;
    expect(reads('2/3')).toBeCloseTo((0.3 * nodes) / (1 + nodes), 1);
    expect(reads('4/6')).toBeLessThan(reads('2/3') / 10_000);
  });
});

it('never reports a probability above 1', () => {
  const worst = failures(30 / 365.25, 30 / 365.25, DAY_US, HOUR_US);
  for (const { id } of QUORUM_RULES)
    for (const { chance } of Object.values(calculateLossRisks(id, worst, 6_400)))
      expect(chance).toBeLessThanOrEqual(1);
});

const SMALL_FLEETS = [
  ['2/3', [0, 1, 2], 2, 1],
  ['2/3', [0, 1, 2], 2, 2],
  ['3/4', [0, 0, 1, 1], 3, 1],
  ['mysql', [0, 0, 1, 1], 4, 1],
  ['4/6', [0, 0, 1, 1, 2, 2], 4, 1],
] as const;

describe('the Markov chain', () => {
  it.each(SMALL_FLEETS)(
    'of %s agrees with a brute-force enumeration of a small fleet',
    (rule, zoneOf, write, groups) => {
      const slow = failures(0.5, 0.5, 5 * DAY_US, 3 * DAY_US);
      const risks = calculateLossRisks(rule, slow, groups);
      for (const loss of LOSS_KINDS) {
        const exact = solveByEnumeration({ zoneOf, write, groups }, loss, toAnnualRates(slow));
        const frequencyError = risks[loss].timesPerYear / exact.timesPerYear - 1;
        expect(Math.abs(frequencyError)).toBeLessThan(groups === 1 ? 1e-9 : 0.001);
        // The Markov chain computes `perYear` and `chance` without regard to how long a zone has
        // been down. The error is noticeable only for outages that last days, as they do in this
        // test.
        for (const metric of ['perYear', 'chance'] as const) {
          const relativeError = risks[loss][metric] / exact[metric] - 1;
          expect(relativeError).toBeGreaterThan(-1e-9);
          expect(relativeError).toBeLessThan(0.08);
        }
      }
    },
  );

  it.each([
    ['4/6', 'writes', failures(0.5, 1, DAY_US, HOUR_US), 20, 1_000],
    ['2/3', 'reads', failures(1, 1, HOUR_US, seconds(600)), 500, 200],
    ['2/3', 'data', failures(1 / 12, 1 / 12, DAY_US, HOUR_US), 3, 1_000],
  ] as const)(
    'of %s agrees on lost %s with a simulation of the whole fleet',
    (rule, loss, failureTimes, groups, years) => {
      const { timesPerYear, chance } = calculateLossRisks(rule, failureTimes, groups)[loss];
      const times = simulateFleetYears(rule, loss, toAnnualRates(failureTimes), { groups, years });
      const mean = times.reduce((a, b) => a + b, 0) / years;
      const variance = times.reduce((a, b) => a + (b - mean) ** 2, 0) / (years - 1);
      expect(Math.abs(mean - timesPerYear)).toBeLessThan(3 * Math.sqrt(variance / years));
      const lossYearFraction = times.filter((count) => count > 0).length / years;
      expect(Math.abs(lossYearFraction - chance)).toBeLessThan(
        3 * Math.sqrt((chance * (1 - chance)) / years),
      );
    },
  );
});

const simulateBatches = (
  failureTimes: MeanFailureTimes,
  batches: readonly (readonly [number, number])[],
) => {
  const { initialResult, merge, runBatch } = QUORUM_EXPERIMENT;
  return batches.reduce(
    (merged, [from, to]) => merge(merged, runBatch(failureTimes, from, to)),
    initialResult(failureTimes),
  );
};

describe('the simulation', () => {
  it.each([
    ['with the default settings', DEFAULT_FAILURES],
    ['when nodes and zones fail often', failures(1 / 12, 1 / 12, DAY_US, HOUR_US)],
    ['when only nodes fail often', failures(1 / 12, 1_000, HOUR_US, seconds(10))],
    ['when failures are rare', failures(30, 1_000, seconds(60), seconds(1))],
  ])('agrees with the Markov chain %s', (_, failureTimes) => {
    const samples = simulateBatches(failureTimes, [[1, 60]]);
    const estimates = QUORUM_RULES.flatMap(({ id }) => {
      const exact = calculateLossRisks(id, failureTimes, 6_400);
      const intervals = lossRateConfidenceIntervals(id, samples, failureTimes, 6_400);
      return LOSS_KINDS.flatMap((loss) => {
        const interval = intervals[loss];
        return interval ? [{ ...interval, truth: exact[loss].perYear }] : [];
      });
    });
    expect(estimates.length).toBeGreaterThan(12);
    // About one exact value in twenty may fall outside its 95% interval, but none by much.
    const outside = estimates.filter(({ low, high, truth: exact }) => exact < low || exact > high);
    expect(outside.length).toBeLessThan(4);
    for (const { value, high, truth: exact } of estimates)
      expect(Math.abs(exact - value)).toBeLessThan(2 * (high - value));
  });

  it('gives bit-identical results however the jobs are batched', () => {
    const atOnce = simulateBatches(DEFAULT_FAILURES, [[1, 30]]);
    expect(
      simulateBatches(DEFAULT_FAILURES, [
        [1, 1],
        [2, 17],
        [18, 30],
      ]),
    ).toEqual(atOnce);
  });
});
