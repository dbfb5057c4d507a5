/** What the account says around failovers, where one entry's words must agree with the others'. */

import { expect, it } from 'vitest';
import { addInstanceAct } from '../../scenario/acts/click-action.ts';
import { crashDuringBurst } from '../../scenario/compare/burst.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';
import { scheduleForSeed } from '../../verify/fuzz/batch.ts';
import { statusScheduleOf } from '../../verify/status-check/fuzz-status.ts';
import { presetWith, type TimedActs } from './clients/record-clients.testkit.ts';
import { computeAccount } from './compute-account.ts';
import { kill, restart } from './without/without.testkit.ts';
import { listLines } from './words/list-lines.ts';

const oneRow = (...script: TimedActs[]): Run => ({ ...presetWith('one-row', script), seed: 7 });
const promote = (target: string): Act => ({ op: 'promote', target });
const add = (az: 'A' | 'B' | 'C'): Act => ({ op: 'add-instance', az, launchUs: millis(300) });
const plain = (text: string) => text.replace(/\s/g, ' ');

function read(run: Run, ms: number) {
  const account = computeAccount(run, endOfInstant(millis(ms)));
  return {
    ...account,
    lines: listLines(account.entries).map(plain),
    summary: plain(`${account.summary?.headline} ${account.summary?.detail}`),
    stops: account.writes.filter(({ kind }) => kind === 'stopped'),
  };
}

it('gives one length for a stop that begins after a requested failover has ended', () => {
  // Before engine 13, the promoted replica opened within milliseconds.
  const run = { ...presetWith('one-row', [[1_000, promote('R1')]], { engine: 12 }), seed: 7 };
  const { lines, summary, stops } = read(run, 3_000);
  expect(stops.map(({ fromUs, toUs }) => plain(formatSpan(toUs - fromUs)))).toEqual(['103 ms']);
  expect(summary).toMatch(/^Writes stopped for 103 ms.*Reads now go to W\.$/);
  expect(lines[1]).toMatch(
    /^Nothing to replay\. Writes resumed after a stop of 103 ms\. Reads moved to W, once it had restarted as a replica\.$/,
  );
  expect(read(run, 2_000).lines[1]).toMatch(/Reads stayed at R1\.$/);
});

it.each([1, 2, 3, 4, 5, 6])('counts one stop while clients reconnect in turn (seed %i)', (seed) => {
  const interventions = crashDuringBurst(endOfInstant(millis(10)), 1_000, 'W', millis(496));
  const { stops, summary } = read({ ...presetWith('one-row', []), seed, interventions }, 21_000);
  expect(stops).toHaveLength(1);
  expect(summary).toMatch(/^Writes stopped for 1\d s, then resumed/);
});

it('does not say that reads continued once the only replica restarts, even before a read fails', () => {
  const run = oneRow([400, kill('W')]);
  expect(read(run, 6_900).lines[0]).toMatch(/Reads continued/);
  const { lines, summary } = read(run, 7_001);
  expect(summary).toContain('R1 is restarting');
  expect(`${lines[0]} ${summary}`).not.toMatch(/Reads continued/);
});

it('does not deny the writer that an added replica became', () => {
  const run = oneRow([100, kill('R1')], [200, kill('W')], [300, addInstanceAct('C')]);
  expect(read(run, 400).lines[2]).toBe('R2 is still starting. Still no writer.');
  expect(read(run, 19_000).lines[2]).toMatch(/^R2 opened as the writer after .* copied no data\.$/);
});

it.each<[string, TimedActs[], string]>([
  [
    'restarted',
    [
      [100, kill('R1')],
      [400, restart('R1')],
    ],
    'It',
  ],
  [
    'added',
    [
      [100, kill('R1')],
      [400, add('C')],
    ],
    'R2',
  ],
])('says that a replica that was %s cannot finish its recovery', (_, script, name) => {
  const outage: TimedActs = [200, ...['A1', 'A2', 'B1', 'B2', 'W'].map(kill)];
  const { lines, summary } = read(oneRow(...[...script, outage].sort(([a], [b]) => a - b)), 20_000);
  expect(lines.at(-1)).toMatch(`${name} was promoted, but cannot finish its recovery.`);
  expect(summary).toMatch(/R\d was promoted, but cannot finish its recovery\./);
});

it('names the starting replicas that took the reads from the writer', () => {
  const run = oneRow([800, add('C'), add('A'), add('B')], [900, kill('R1')]);
  expect(read(run, 1_090).lines[1]).toContain('The rest moved to the writer.');
  expect(read(run, 2_000).lines[1]).toContain('to the writer, and then to R2, R3, and R4.');
});

it('does not blame a stop on a kill while clients reconnect after a failover', () => {
  const { entries, stops } = read(oneRow([250, kill('W')]), 19_000);
  const killMs = entries[1]!.at.timeUs / 1_000 + 2;
  expect(stops[0]?.toUs).toBeGreaterThan(millis(killMs));
  const run = oneRow([250, kill('W')], [killMs, kill('B1')]);
  for (const ms of [killMs + 1, 19_000])
    expect(read(run, ms).lines[2]).toBe(
      'Five nodes left. Writes could commit as soon as clients reconnected.',
    );
});

it('follows the old writer while its successor cannot reach storage to fence it', () => {
  const to = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
  const script: TimedActs[] = [
    [100, { op: 'partition', from: ['R1'], to, on: true }],
    [200, promote('R1')],
  ];
  const { lines, summary, writes } = read(presetWith('one-row', script, { engine: 12 }), 900);
  expect(summary).toMatch(/^Writes continued.*R1 cannot take over, so W is still the writer\./);
  expect(lines[1]).toMatch(/^R1 could not take over, so W was still the writer\. Writes continued/);
  expect(writes.filter((each) => each.kind === 'stopped' || each.blockedFromUs)).toEqual([]);
});

it('does not deny commits while clients only have to reconnect', () => {
  const task = { faults: 'two-writers', mutations: [], engine: 12 } as const;
  const { config, seed } = statusScheduleOf(scheduleForSeed(task, 937_002));
  const script: TimedActs[] = [
    [8.804, { op: 'promote', target: null }],
    [14.442, { op: 'write', count: 4 }],
    [15.476, { op: 'partition', from: ['W'], to: ['R3'], on: true }],
    [17.473, kill('C1')],
  ];
  const { lines, stops } = read({ ...presetWith('first-write', script, config), seed }, 40);
  expect(stops).toEqual([]);
  expect(lines[3]).toBe('Writes could commit as soon as clients reconnected.');
});

it('calls a recovering replica the writer, and later reports what was lost', () => {
  const [first, second] = [
    ['B2', 'C1', 'C2'],
    ['A1', 'A2', 'B1'],
  ];
  const script: TimedActs[] = [
    [200, ...first.map(kill)],
    [600, ...['W', ...second].map(kill), ...first.map(restart)],
    [7_053, kill('R1')],
    [7_150, ...[...second, 'W'].map(restart)],
  ];
  const run = presetWith('one-row', script, { engine: 12, mutations: ['three-writes'] });
  const { entries, summary } = read(run, 14_000);
  expect(entries.find(({ at }) => at.timeUs === millis(7_053))).toMatchObject({
    title: 'Killed the writer (R1)',
    consequence: 'Still no writer.',
  });
  const [loss] = summary.match(/^\w+ commits? (was|were) lost\./) ?? [];
  expect(entries.at(-1)?.consequence.split(/(?<=\.) /)).toContain(loss);
});

it('misses a replica for its reads, and not for a failover, once another is being promoted', () => {
  const run = oneRow([500, add('C')], [5_000, kill('W')], [14_000, kill('R2')]);
  expect(read(run, 25_000).lines[2]).toMatch(/^No replica left to answer reads\./);
  for (const first of [kill('W'), { op: 'isolate', target: 'W', on: true } as const])
    expect(read(oneRow([100, first], [200, kill('R1')]), 300).lines[1]).toMatch(
      /^No replica left to promote\./,
    );
});

it.each<[Act, Act, string]>([
  [promote('R1'), promote('R2'), 'a failover to R1 was under way'],
  [promote('R1'), { op: 'promote', target: null }, 'a failover to R1 was under way'],
  [{ op: 'control', on: false }, promote('R2'), 'the control plane was down'],
  [kill('A1'), promote('W'), 'it already was the writer'],
])('says that a request for a failover was ignored after %o', (first, request, reason) => {
  const { lines } = read(oneRow([100, add('C')], [1_000, first], [2_000, request]), 2_500);
  expect(lines[1]).not.toContain('ignored');
  expect(lines[2]).toBe(`The request was ignored, because ${reason}.`);
});

it('gives one account of the reads that a cut-off writer answers from its cache', () => {
  const run = oneRow([400, { op: 'isolate-zone', az: 'A', on: true }]);
  for (const ms of [9_000, 22_000]) {
    const { lines, summary, reads, readRoutes } = read(run, ms);
    expect(reads.filter(({ kind }) => kind === 'stopped')).toEqual([]);
    expect(readRoutes?.answered.slice(0).map(({ instance }) => instance)).toContain('W');
    expect(lines[0]).toMatch(/Reads moved to the cut-off writer’s cache\.$/);
    expect(summary.match(/[^.]*(continued|read failed)[^.]*/g)).toEqual([
      ' Reads continued, except for one that failed',
    ]);
  }
});

it.each<[string[], string]>([
  [['W'], 'Action: killed the writer.'],
  [['A1', 'W'], 'Actions: killed A1 and killed the writer.'],
  [['A1', 'R1', 'W', 'B1'], 'One of four actions: killed the writer.'],
])('starts a summary with what was done: killing %s', (targets, start) => {
  const script = targets.map((target, k): TimedActs => [1_000 * (k + 1), kill(target)]);
  const { summary } = computeAccount(oneRow(...script), endOfInstant(millis(5_000)));
  expect(summary?.detail.slice(0, start.length)).toBe(start);
});
