import { describe, expect, it } from 'vitest';
import type {
  IntervalEstimate,
  RuleStatistics,
} from '../../../analysis/lab/rules/rule-statistics.ts';
import { findIllegibleTexts, sceneTexts, testViewport, VIEWPORT_SIZES } from '../texts.testkit.ts';
import {
  buildDurationBars,
  chooseDurationMetric,
  type QuorumRuleOutcomeRow,
} from './duration-bars.ts';
import { buildRuleComparisonPicture } from './rules-picture.ts';
import { summarizeRuleComparison } from './rules-text.ts';

const estimate = (value: number, margin: number): IntervalEstimate => ({
  value,
  low: value - margin,
  high: value + margin,
});

const createStats = (changes: Partial<RuleStatistics> = {}): RuleStatistics => ({
  runs: 300,
  commits: 20_000,
  p50Us: estimate(1_020, 10),
  p99Us: estimate(1_580, 40),
  p999Us: { value: null, low: 2_400, high: null },
  writable: estimate(0.994, 0.003),
  writableIn: [],
  readable: { value: 1, low: 0.99, high: 1 },
  lost: 0,
  lossyRuns: 0,
  ...changes,
});

const NAMES = ['4 of 6', '2 of 3', 'Full and tail', 'Mirrored MySQL'];

const rows = (changes: Partial<QuorumRuleOutcomeRow> = {}): readonly QuorumRuleOutcomeRow[] =>
  NAMES.map((name, i) => ({
    id: String(i),
    name,
    slots: i === 3 ? [] : ['a', 'c', 'e'],
    stats: createStats({ lossyRuns: i }),
    dots: Array.from({ length: 100 }, (_, percentile) => ({
      percentile,
      seed: percentile,
      queuedUs: 0,
      waitedUs: percentile > 97 ? null : 900 + percentile * percentile,
    })),
    worst: { seed: 1, queuedUs: 0, waitedUs: null },
    outages: [7, 8, 150].map((seed) => ({
      seed,
      fromUs: 5,
      lengthUs: seed * 1_000 * (i + 1),
      lost: seed === 7 ? i : 0,
    })),
    ...changes,
  }));

describe.each(VIEWPORT_SIZES)('the comparison of four rules at $widthPx × $heightPx', (size) => {
  it.each(['standstills', 'waits'] as const)(
    'is legible, and each of its %s bars can be clicked',
    (metric) => {
      const { scene, hitTargets, hitTest } = buildRuleComparisonPicture(
        rows(),
        { metric, cursor: null },
        testViewport(size),
      );
      expect(findIllegibleTexts(scene)).toEqual([]);
      for (const { x, y, w, h, rule } of hitTargets)
        expect(hitTest!(x + w / 2, y + h / 2)).toMatchObject({ rule });
      expect(hitTest!(size.widthPx / 2, -100)).toBeNull();
    },
  );
});

describe('duration bars', () => {
  it('have titled axes before the first result, and appear before the statistics', () => {
    const draw = (outages: QuorumRuleOutcomeRow['outages']) =>
      buildRuleComparisonPicture(
        rows({ outages }).map((row) => ({ ...row, stats: null, minRuns: 20 })),
        { metric: 'standstills', cursor: null },
        testViewport(),
      );
    const texts = sceneTexts(draw([]).scene);
    expect(texts).toEqual(
      expect.arrayContaining([
        ...NAMES,
        'Time without writes',
        expect.stringMatching(/^Simulated runs/),
      ]),
    );
    expect(texts).not.toContain('Writes never stopped');
    expect(draw([{ seed: 2, fromUs: 5, lengthUs: 900, lost: 0 }]).hitTargets).toHaveLength(4);
  });

  it('share one scale, and are labeled with the availability from the summary', () => {
    const { hitTargets, scene } = buildRuleComparisonPicture(
      rows(),
      { metric: 'standstills', cursor: null },
      testViewport(),
    );
    const lengths = hitTargets.filter(({ example }) => example.seed === 150).map(({ h }) => h);
    expect(lengths.map((h) => Math.round((h / lengths[0]!) * 100))).toEqual([100, 200, 300, 400]);
    expect(summarizeRuleComparison(rows(), () => true)).toContain('99.4%');
    expect(sceneTexts(scene).filter((text) => text.includes('99.4%'))).toHaveLength(4);
  });

  it('show the worst run at each position: one that lost a write, or else the longest outage', () => {
    const seeds = (row: QuorumRuleOutcomeRow, maxPositions: number) =>
      buildDurationBars(row, 'standstills', maxPositions).bars.map(({ example }) => example.seed);
    const [safe, lossy] = rows();
    expect([seeds(safe!, 300), seeds(safe!, 10), seeds(lossy!, 10)]).toEqual([
      [7, 8, 150],
      [8, 150],
      [7, 150],
    ]);
  });

  it('show latency if writes never stopped', () => {
    expect([rows(), rows({ outages: [] })].map(chooseDurationMetric)).toEqual([
      'standstills',
      'waits',
    ]);
  });
});

describe('the rule comparison summary', () => {
  const resultsOf = (...all: readonly Partial<RuleStatistics>[]) =>
    all.map((changes, i) => ({ name: NAMES[i]!, stats: createStats(changes) }));
  const alwaysWritable = { writable: { value: 1, low: 0.99, high: 1 } };

  it.each([
    [
      resultsOf({ lossyRuns: 0 }, { lossyRuns: 12 }),
      true,
      'With 2 of 3, acknowledged commits were lost in 12 of 300 runs; with 4 of 6, none were lost.',
    ],
    [
      resultsOf({ lossyRuns: 0 }, { lossyRuns: 1, writable: estimate(0.98, 0.01) }),
      true,
      'With 4 of 6, writes were available 99.4% of the time; with 2 of 3, 98%. With 2 of 3, 1 run lost acknowledged commits.',
    ],
    [
      resultsOf({}, { writable: estimate(0.98, 0.03) }),
      false,
      'With 4 of 6, writes were available 99.4% of the time; with 2 of 3, 98%. This could be noise.',
    ],
    [
      resultsOf(alwaysWritable, { ...alwaysWritable, p50Us: estimate(950, 1) }),
      false,
      'Writes were always available. Median latency: 1.02 ms with 4 of 6 and 0.95 ms with 2 of 3.',
    ],
    [
      resultsOf({ ...alwaysWritable, commits: 0 }),
      false,
      'Writes were always available, but no client wrote.',
    ],
    [resultsOf({}), false, 'With 4 of 6, writes were available 99.4% of the time.'],
  ] as const)('%#: reports the most important difference', (rules, isSignificant, expected) => {
    expect(summarizeRuleComparison(rules, () => isSignificant)).toBe(expected);
  });
});
