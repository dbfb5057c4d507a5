import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutations.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { describePhases } from '../../failover/phases.ts';
import { presetWith, type TimedActs } from '../clients/record-clients.testkit.ts';
import { computeAccount } from '../compute-account.ts';

const each = (ms: number, op: 'crash' | 'restore', targets: string): TimedActs => [
  ms,
  ...targets.split(' ').map((target) => ({ op, target })),
];
const WRITE: TimedActs = [300, { op: 'write', count: 1 }];
const THREE_KILLS = [each(250, 'crash', 'A1 B1 C1'), WRITE];
const REPLACE: TimedActs = [300, { op: 'replace', target: 'A1', reason: 'suspected' }];

function accountOf(script: readonly TimedActs[], endS: number, ...mutations: MutationName[]) {
  const { config } = createHomeRun().scenario;
  const workload = { ...config.workload, on: false };
  const run = presetWith('quiet', script, { ...config, workload, mutations });
  return computeAccount(run, endOfInstant(seconds(endS)));
}

function repairsOf(...run: Parameters<typeof accountOf>) {
  const { entries, isHealing } = accountOf(...run);
  const lines = entries.flatMap(({ action, consequence }) => (action ? [] : consequence));
  return { text: lines.join('\n'), isHealing };
}

it('says why a copy cannot join under 3 of 6, until a node returns', () => {
  const script = [...THREE_KILLS, each(80_000, 'restore', 'B1')];
  expect(repairsOf(script, 79, 'three-writes')).toEqual({
    text: expect.stringMatching(/cannot join.*are a write quorum/),
    isHealing: false,
  });
  expect(repairsOf(script, 90, 'three-writes').text).not.toMatch(/cannot|not complete/);
});

it('lets a repair finish under 3 of 6 if it began before the other nodes failed', () => {
  const script = [each(250, 'crash', 'A1'), REPLACE, each(2_000, 'crash', 'B1 C1')];
  expect(repairsOf(script, 5, 'three-writes').isHealing).toBe(true);
  expect(repairsOf(script, 10, 'three-writes').text).toMatch(/copying 8\.\d\ss\./);
});

it.each<[string, TimedActs[]]>([
  ['read quorum', [each(250, 'crash', 'A1 B1 C1 C2'), REPLACE]],
  ['control plane', [REPLACE, [2_000, { op: 'control', on: false }]]],
])('does not wait for a repair that lacks its %s', (reason, script) => {
  expect(repairsOf(script, 20)).toEqual({
    text: expect.stringContaining(reason),
    isHealing: false,
  });
});

// Only two replacements join at once, so one of the three has to wait with its copy under way.
it.each([
  ['A1 B1', /copying 8\.\d\ss/],
  ['A1 C1', /copying 8\.\d\ss/],
  // Here the control plane drops the waiting copy, and makes another.
  ['B1 C1', /copying 15\ss/],
])('times a repair from its first copy after %s restart', (nodes, span) => {
  expect(repairsOf([...THREE_KILLS, each(67_000, 'restore', nodes)], 76).text).toMatch(span);
});

it('attributes the delay to our setting, unless the user asked for the repair', () => {
  expect(repairsOf(THREE_KILLS, 70).text).toContain('our setting');
  expect(repairsOf([each(250, 'crash', 'A1'), REPLACE], 10).text).toMatch(
    /^Waiting 5\d\sms, copying 8\.\d\ss\.$/,
  );
});

it.each<[string, TimedActs[], readonly string[]]>([
  ['is down', [each(250, 'crash', 'A1'), REPLACE], ['suspecting', 'copying']],
  [
    'is cut off',
    [[250, { op: 'isolate', target: 'A1', on: true }], REPLACE],
    ['suspecting', 'copying'],
  ],
  ['runs', [[300, { op: 'replace', target: 'A1', reason: 'hot' }]], ['copying']],
])(
  'divides the repair of a node that %s, and sums it up with the same figures',
  (_, script, kinds) => {
    const { repairPhases = [], entries, summary } = accountOf(script, 10);
    expect(repairPhases.map(({ kind }) => kind)).toEqual(kinds);
    const figures = describePhases(repairPhases);
    expect(entries.at(-1)?.consequence.toLowerCase()).toBe(`${figures}.`);
    expect(summary?.headline).toMatch(/^Aurora rebuilt A1’s copy\. /);
    expect(summary?.detail).toContain(figures);
  },
);

it('says in the headline whether a repair is under way, stuck, or has ended an outage', () => {
  const headlineAt = (endS: number, ...script: TimedActs[]) =>
    accountOf(script, endS).summary?.headline;
  expect(headlineAt(4, each(250, 'crash', 'A1'), REPLACE)).toMatch(
    /^Aurora is rebuilding A1’s copy\. /,
  );
  expect(headlineAt(20, REPLACE, [2_000, { op: 'control', on: false }])).toContain('began to');
  expect(headlineAt(90, ...THREE_KILLS)).toMatch(/^Writes stopped.* Aurora rebuilt the copies of/);
});

it('does not count as copying the time in which a repair cannot finish', () => {
  const { repairPhases = [] } = accountOf([REPLACE, [2_000, { op: 'control', on: false }]], 20);
  expect(describePhases(repairPhases)).toMatch(/^copying 1\.7\ss, blocked 18\ss so far$/);
});
