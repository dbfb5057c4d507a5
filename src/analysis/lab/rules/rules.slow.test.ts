import { describe, expect, it } from 'vitest';
import { homeRunWith } from '../../../scenario/compare/burst.testkit.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { measureAuroraOutcome } from './aurora-outcome.ts';
import { addToHistogram } from './histogram.ts';
import { measureMysqlOutcome } from './mysql-outcome.ts';
import { latencyPercentileDots } from './percentile-dots.ts';
import type { QuorumRuleId } from './quorum-rule.ts';
import { generateRandomFailures } from './random-failures.ts';
import { computeRuleStatistics } from './rule-statistics.ts';
import {
  createRunForRule,
  QUORUM_RULES_EXPERIMENT,
  type QuorumRuleResult,
} from './rules-experiment.ts';
import { buildRulesReport } from './rules-report.ts';
import { parseRulesParams, runConditionsFor } from './rules-settings.ts';

const settings = (text: string) =>
  parseRulesParams(new Map(text.split('&').map((pair) => pair.split('=') as [string, string])));

const runWithActs = (...acts: readonly (readonly [ms: number, act: Act])[]): Run => ({
  ...DEFAULT_RUN,
  interventions: acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act })),
});

const crashes = (...hosts: readonly string[]) =>
  hosts.map((target) => [20, { op: 'crash', target }] as const);

/** Returns the fractions of the first 100 ms in which writes and reads were possible. */
function availability(run: Run, rule: QuorumRuleId) {
  const setup = { run, asked: settings('fails=by-hand') };
  const outcome = rule === 'mysql' ? measureMysqlOutcome : measureAuroraOutcome;
  const { writableUs, readableUs } = outcome(
    createRunForRule(runConditionsFor(setup), rule, 1),
    millis(100),
  );
  return [writableUs / millis(100), readableUs / millis(100)].map((fraction) =>
    Number(fraction.toFixed(1)),
  );
}

describe('a quorum rule', () => {
  // Group 0 is on A1, A2, B1, B2, C1 and C2; groups 1 and 3 are on the other nodes.
  it.each([
    ['4/6', ['A1', 'A2', 'B1'], [0.2, 1]],
    ['4/6', ['A1', 'A2'], [1, 1]],
    ['4/6', ['A1', 'A2', 'B1', 'B2'], [0.2, 0.2]],
    ['3/4', ['A1'], [1, 1]],
    ['3/4', ['A1', 'B1'], [0.2, 1]],
    ['2/3', ['A1'], [1, 1]],
    ['2/3', ['A1', 'B1'], [0.2, 0.2]],
    ['6/6', ['C1'], [0.2, 1]],
    ['full-tail', ['A1', 'A2', 'B1'], [0.2, 1]],
    ['mysql', ['C1'], [1, 1]],
    ['mysql', ['A2'], [0.2, 1]],
    ['mysql', ['A1'], [0.2, 0.2]],
  ] as const)(
    '%s has the expected write and read availability with %j down',
    (rule, hosts, parts) => {
      expect(availability(runWithActs(...crashes(...hosts)), rule)).toEqual(parts);
    },
  );

  it('loses an acknowledged write only when every segment that holds it is destroyed', () => {
    const lose = (...hosts: string[]) =>
      runWithActs(...hosts.map((target) => [50, { op: 'lose', target }] as const));
    const lost = (run: Run, rule: QuorumRuleId): number => {
      const conditions = runConditionsFor({ run, asked: settings('fails=by-hand') });
      return measureAuroraOutcome(createRunForRule(conditions, rule, 1), millis(60)).lost;
    };
    const all = ['A1', 'B1', 'C1', 'A3', 'B3', 'C3'];
    expect(lost(lose(...all), '2/3')).toBeGreaterThan(10);
    expect(lost(lose(...all), '4/6')).toBe(0);
    expect(lost(lose('A1', 'A3'), '2/3')).toBe(0);
  });

  // In seeds 5 and 24, a later record lies above a lost one. In seeds 2 and 11, five of the commits
  // remain only on a replacement that never became a member, where no recovery looks.
  it('loses 14 commits in the eight lossy runs of 30 under 2 of 3', () => {
    const decoded = decodeLink('#v1.j.eyJzYyI6ImZpcnN0LXdyaXRlIiwic2VlZCI6MywiZXYiOjl9');
    if (!decoded.ok) throw new Error(decoded.problem);
    const asked = settings('node=1500&zone=1500&ms=1500&load=20');
    const conditions = runConditionsFor({ run: decoded.value.link.run, asked });
    const lost = [2, 5, 10, 11, 18, 24, 26, 30].map(
      (seed) => measureAuroraOutcome(createRunForRule(conditions, '2/3', seed), millis(1_500)).lost,
    );
    expect(lost).toEqual([1, 1, 1, 5, 2, 2, 1, 1]);
  });
});

describe('random failures', () => {
  const rates = {
    nodeMtbfUs: millis(500),
    zoneMtbfUs: null,
    downtimeUs: millis(50),
    losesDisk: false,
  };
  const countCrashes = (each: typeof rates) =>
    Array.from({ length: 200 }, (_, seed) =>
      generateRandomFailures(each, 4, seed, millis(1_000)).filter(({ act }) => act.op === 'crash'),
    ).flat().length;

  it('occur at the configured rate, and every crash is followed by a restore', () => {
    // Twelve nodes, each up for 500 ms on average and then down for 50 ms, over 200 one-second
    // runs.
    expect(countCrashes(rates) / (12 * 200 * (1_000 / 550))).toBeCloseTo(1, 1);
    const acts = generateRandomFailures(rates, 4, 7, millis(1_000)).map(({ act }) => act.op);
    expect(acts.filter((op) => op === 'restore')).toHaveLength(
      acts.filter((op) => op === 'crash').length,
    );
  });
});

describe('a confidence interval', () => {
  /**
   * Returns synthetic results whose commit latencies are correlated within each run, with a true
   * median of 1,000.
   */
  function syntheticResult(seed: number): QuorumRuleResult {
    const rng = new SeededRng(seed);
    const samples = Array.from({ length: 20 }, () => {
      const waits = new Map<number, number>();
      let writableUs = 0;
      for (let run = 0; run < 10; run++) {
        const shift = rng.below(1_001) - 500;
        for (let i = 0; i < 10; i++) addToHistogram(waits, 1_000 + shift + rng.below(101) - 50);
        writableUs += rng.below(1_001);
      }
      return { runs: 10, waits, unanswered: 0, writableUs, readableUs: 10_000, lost: 0, lossy: 0 };
    });
    return { samples, examples: new Map(), worst: null, standstills: [] };
  }

  it('contains the true value 95% of the time', () => {
    const statistics = Array.from(
      { length: 400 },
      (_, seed) => computeRuleStatistics(syntheticResult(seed), 1_000)!,
    );
    const coveragePercent = (name: 'p50Us' | 'writable', truth: number): number =>
      statistics.filter(({ [name]: { low, high } }) => low! <= truth && truth <= high!).length / 4;
    expect(coveragePercent('writable', 0.5)).toBeGreaterThan(92);
    expect(coveragePercent('writable', 0.5)).toBeLessThan(98);
    // Histogram buckets have a resolution of about 1/60, which widens this interval slightly.
    expect(coveragePercent('p50Us', 1_000)).toBeGreaterThan(92);
  });

  it('allows for outages that have not been observed', () => {
    const { readable } = computeRuleStatistics(syntheticResult(1), 1_000)!;
    expect(readable).toEqual({ value: 1, low: 1 - 3 / 200, high: 1 });
  });
});

it('reports write availability even when there is no workload', () => {
  const { scenario } = runWithActs();
  const { config } = scenario;
  const workload = { ...config.workload, on: false };
  const run = {
    ...runWithActs(...crashes('A1', 'A2', 'B1')),
    scenario: { ...scenario, config: { ...config, workload } },
  };
  const setup = { run, asked: settings('fails=by-hand&of=4/6') };
  const result = QUORUM_RULES_EXPERIMENT.runBatch(setup, 1, 20)['4/6']!;
  expect(computeRuleStatistics(result, runConditionsFor(setup).untilUs)).toMatchObject({
    commits: 0,
    p50Us: { value: null, low: null, high: null },
    writable: { value: expect.closeTo(20 / 220, 3) },
  });
});

describe('the rules experiment', () => {
  const setup = { run: DEFAULT_RUN, asked: settings('of=4/6,6/6&runs=24&ms=300&node=600') };
  const { initialResult, merge, runBatch } = QUORUM_RULES_EXPERIMENT;
  const fullResult = merge(initialResult(setup), runBatch(setup, 1, 24));

  it('gives the same result in one batch or in several', () => {
    const parts = [runBatch(setup, 1, 5), runBatch(setup, 6, 23), runBatch(setup, 24, 24)];
    expect(parts.reduce(merge, initialResult(setup))).toEqual(fullResult);
  });

  it('returns 100 example commits in ascending order of latency, each reproducible from its seed', () => {
    const dots = latencyPercentileDots(fullResult['6/6']!);
    expect(dots).toHaveLength(100);
    const waits = dots.map(({ waitedUs }) => waitedUs ?? Number.POSITIVE_INFINITY);
    expect(waits).toEqual(waits.toSorted((a, b) => a - b));
    const conditions = runConditionsFor(setup);
    for (const { seed, queuedUs, waitedUs } of [dots[0]!, dots[50]!, dots[99]!]) {
      const { commits } = measureAuroraOutcome(
        createRunForRule(conditions, '6/6', seed),
        conditions.untilUs,
      );
      expect(commits).toContainEqual({ queuedUs, waitedUs });
    }
  });

  it('reports the slowest commit with a link to the moment it was queued', () => {
    const [report] = buildRulesReport(setup, fullResult);
    const { seed, queuedUs, link } = report!.worst!;
    const opened = decodeLink(link!);
    expect(opened).toMatchObject({
      value: { link: { run: { seed }, at: { timeUs: queuedUs } }, adjusted: [] },
    });
  });
});

it('gives a killed writer the same outage on an idle MySQL as on Aurora', () => {
  const run = homeRunWith([{ at: { timeUs: 1_300_000, n: 0 }, act: { op: 'crash', target: 'W' } }]);
  const [aurora = 0, mysql = 0] = [measureAuroraOutcome, measureMysqlOutcome].map(
    (measure) => 20 - measure(run, 20_000_000).writableUs / 1_000_000,
  );
  expect(aurora).toBeCloseTo(17.7, 1);
  expect(mysql).toBeCloseTo(aurora, 0);
});
