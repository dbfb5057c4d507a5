/**
 * Times every write and every replica's lag from the engine's events, in runs with up to 15 replicas,
 * some of which fail, an application that retries, and typed SQL with locks. At random moments and at each change of a
 * machine, they are compared with the readouts, the lanes and Inspect, both soon after and at the
 * run's end. The sweep also checks the whole run's figures, the marks, the entries' spans, Log's
 * marks, the widened requests, and that no labels overlap.
 *
 * At the end of a run, Space-time's picture of each entry is compared with the engine's messages.
 */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { MAX_BUCKETS } from '../../../analysis/account/clients/thinned-series.ts';
import { LOG_CHECKS } from '../log/judge-log.testkit.ts';
import { judgeEntries } from '../spacetime/judge-entries.testkit.ts';
import { extraSeeds, FAMILIES, withWord } from './runs.testkit.ts';
import { sweep } from './sweep.testkit.ts';
import type { Verdict } from './verdict.testkit.ts';

type Family = keyof typeof FAMILIES;

/**
 * Most of these once exposed a false figure, or reach a rare kind of check. The `drawn` runs get the
 * reader's word, and only they are judged in Space-time, which replays a part of the run for each
 * entry. A seed is in both lists only if the word hides a check: it shifts the faults of 5028, and
 * makes a crowd's SELECT a read-back, which the account omits.
 */
const SEEDS: Record<Family, { drawn: readonly number[]; plain?: readonly number[] }> = {
  sandbox: { drawn: [3, 29] },
  scattered: { drawn: [1] },
  terabyte: { drawn: [1], plain: [2, 3] },
  unequal: { drawn: [1] },
  loss: { drawn: [1, 3] },
  ruin: { drawn: [1] },
  fuzzer: {
    drawn: [101, ...range(5_005, 5_009), 5_028],
    plain: [...range(5_009, 5_014), 5_028, 5_097],
  },
  replicas: { drawn: [2, 3, 12], plain: [4, 5, 6, 30] },
  application: { drawn: [1, 2], plain: [17, 35] },
  locks: { drawn: [1, 2], plain: [3, 4] },
  busy: { drawn: [3], plain: [5, 100] },
  word: { drawn: [1, 2] },
  unanswered: { drawn: [], plain: [1] },
  annulled: { drawn: [], plain: [2] },
  crowd: { drawn: [1, 2, 3], plain: [1, 2, 3] },
};

const METRICS_CHECKS = [
  ...LOG_CHECKS,
  ...[
    'wait so far',
    'waiting count',
    'outage',
    'longest wait',
    'writes waiting',
    'count',
    'median',
  ],
  ...['committed', 'failed', 'unknown', 'none'].map((outcome) => `last write ${outcome}`),
  ...['committed', 'failed', 'unknown', 'answered', 'open'].map((each) => `long wait ${each}`),
  ...['measured', 'thinned', 'behind', 'caught up', 'dead', 'promoted', 'cut off', 'idle'].map(
    (kind) => `lag ${kind}`,
  ),
  ...[
    'worst lag',
    'max lag',
    'max lag of the rest',
    'lag of the rest',
    'named replica',
    'highest lag',
    'lag climb',
    'lag gap',
  ],
  ...['write', 'lag'].flatMap((series) =>
    ['are real', 'are counted', 'hide nothing'].map((rule) => `${series} marks ${rule}`),
  ),
  ...['copies', 'copies quorum', 'fewest copies', 'zone lane', 'added lane', 'no lane'],
  ...[
    'up',
    'down',
    'destroyed',
    'restarting',
    'empty',
    'copying',
    'partitioned',
    'writer',
    'replica',
    'slow replica',
    'recovering',
    'partitioned from writer',
  ].map((label) => `lane ${label}`),
  ...['wait', 'max lag', 'lag', 'segments'].map((fact) => `inspect ${fact}`),
  ...['order', 'outage', 'answer', 'restart'].map((rule) => `span ${rule}`),
  ...['numbers', 'ids', 'labels'].map((rule) => `picture ${rule}`),
  ...['write', 'read', 'wait', 'rows', 'dots'].map((rule) => `widened ${rule}`),
];
const MIN_PER_METRICS_CHECK = 3;

const SPACETIME_CHECKS = [
  ...['legible', 'lane order', 'message', 'cross', 'no cross', 'fits', 'caption', 'own write'],
  ...['acks', 'quorum', 'no quorum', 'durable', 'committed', 'not committed', 'stop'],
  ...['missed', 'missed nothing', 'missed word', 'fetched', 'word committed', 'word survived'],
  ...['word disks', 'headline', 'restart mark', 'quorum claim', 'missed copies', 'later acks'],
  ...['write durable', 'write discarded', 'write survived', 'own lane', 'shared lane'],
  ...['nothing unseen', 'failed read', 'retry', 'first read', 'first fetch', 'fetch drawn'],
];
/** Each run of these families must reach these checks of Space-time. */
const FAMILY_CHECKS: Partial<Record<Family, string[]>> = {
  word: ['word disks'],
  crowd: ['retry', 'fetch drawn'],
};
/** Many times the events that the player caches. */
const LONG_RUN_EVENTS = 100_000;

const runs = (Object.keys(SEEDS) as Family[]).flatMap((family) => {
  const { drawn, plain = [] } = SEEDS[family];
  return [
    ...[...drawn, ...extraSeeds()].map((seed) => [family, seed, true] as const),
    ...plain.map((seed) => [family, seed, false] as const),
  ];
});
const metricsCounts: Record<string, number> = {};
const spacetimeCounts: Record<string, number> = {};
const totals = { runs: runs.length, moments: 0, maxDrawnEvents: 0, maxCommits: 0 };

/** Counts the verdicts by kind. The assertion is soft, so that one view's failure hides no other's. */
function expectTrue(verdicts: readonly Verdict[], counts: Record<string, number>, view: string) {
  for (const { kind } of verdicts) counts[kind] = (counts[kind] ?? 0) + 1;
  const falsehoods = verdicts.flatMap(({ falsehood }) => falsehood ?? []);
  expect.soft(falsehoods, view).toEqual([]);
}

it.each(runs)('shows what the engine did in %s run %i (drawn: %s)', (family, seed, isDrawn) => {
  const script = FAMILIES[family](seed);
  const needsWord = isDrawn && family !== 'word';
  const { played, verdicts, momentCount, commitCount } = sweep(
    needsWord ? withWord(script) : script,
  );
  totals.moments += momentCount;
  totals.maxCommits = Math.max(totals.maxCommits, commitCount);
  expectTrue(verdicts, metricsCounts, 'Metrics, Inspect and Log');
  if (!isDrawn) return;
  const drawn = [...judgeEntries(played)];
  totals.maxDrawnEvents = Math.max(totals.maxDrawnEvents, played.events.length);
  expectTrue(drawn, spacetimeCounts, 'Space-time');
  expect(drawn.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(FAMILY_CHECKS[family] ?? []),
  );
});

it('has made every kind of check, also beyond the event cache and after thinning', async ({
  annotate,
}) => {
  await annotate(JSON.stringify({ ...totals, metricsCounts, spacetimeCounts }));
  const isRare = (kind: string) => (metricsCounts[kind] ?? 0) < MIN_PER_METRICS_CHECK;
  expect(METRICS_CHECKS.filter(isRare)).toEqual([]);
  expect(SPACETIME_CHECKS.filter((kind) => !spacetimeCounts[kind])).toEqual([]);
  expect(totals.maxDrawnEvents).toBeGreaterThan(LONG_RUN_EVENTS);
  expect(totals.maxCommits).toBeGreaterThan(MAX_BUCKETS);
});
