/**
 * Times every write and every replica's lag from the engine's events, in runs with up to 15 replicas,
 * some of which fail, an application that retries, and typed SQL with locks. At random moments and at each change of a
 * machine, they are compared with the readouts, the lanes and Inspect, both soon after and at the
 * run's end. The sweep also checks the whole run's figures, the marks, the entries' spans, Log's
 * marks, the widened requests, and that no labels overlap.
 */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { MAX_BUCKETS } from '../../../analysis/account/clients/thinned-series.ts';
import { LOG_CHECKS } from '../log/judge-log.testkit.ts';
import { extraSeeds, FAMILIES } from './runs.testkit.ts';
import { sweep } from './sweep.testkit.ts';

type Family = keyof typeof FAMILIES;

/** Most of these once exposed a false figure, or reach a rare kind of check. */
const SEEDS: Record<Family, readonly number[]> = {
  sandbox: [3, 29],
  scattered: [1],
  terabyte: [1, 2, 3],
  unequal: [1],
  loss: [1],
  ruin: [1],
  fuzzer: [...range(5_005, 5_014), 5_028],
  replicas: [...range(2, 7), 12, 30],
  application: [1, 2, 17, 35],
  locks: range(1, 5),
  busy: [3, 5, 100],
  word: [1, 2],
  crowd: [1, 2, 3],
};

const EXPECTED = [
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
const MIN_PER_KIND = 3;
/** Many times the events that the player caches. */
const LONG_RUN_EVENTS = 100_000;

const runs = (Object.keys(SEEDS) as Family[]).flatMap((family) =>
  [...SEEDS[family], ...extraSeeds()].map((seed) => [family, seed] as const),
);
const counts: Record<string, number> = {};
const totals = { runs: runs.length, moments: 0, checks: 0, maxEvents: 0, maxCommits: 0 };

it.each(runs)('shows only what the engine bears out in %s run %i', (family, seed) => {
  const { verdicts, momentCount, eventCount, commitCount } = sweep(FAMILIES[family](seed));
  for (const { kind } of verdicts) counts[kind] = (counts[kind] ?? 0) + 1;
  totals.moments += momentCount;
  totals.checks += verdicts.length;
  totals.maxEvents = Math.max(totals.maxEvents, eventCount);
  totals.maxCommits = Math.max(totals.maxCommits, commitCount);
  expect(verdicts.flatMap(({ falsehood }) => falsehood ?? [])).toEqual([]);
});

it('has made every kind of check, also beyond the event cache and after thinning', async ({
  annotate,
}) => {
  await annotate(JSON.stringify({ ...totals, ...counts }));
  expect(EXPECTED.filter((kind) => (counts[kind] ?? 0) < MIN_PER_KIND)).toEqual([]);
  expect(totals.maxEvents).toBeGreaterThan(LONG_RUN_EVENTS);
  expect(totals.maxCommits).toBeGreaterThan(MAX_BUCKETS);
});
