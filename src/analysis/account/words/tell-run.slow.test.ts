import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { withMarkedActs } from '../../../scenario/acts/left-out.ts';
import {
  BEGIN,
  insertOrderStatement,
  updateOrderStatement,
} from '../../../scenario/demonstrations/demonstration.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { endOfInstant, millis, type Position } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import type { AccountEntry } from '../account.ts';
import { presetWith, type TimedActs } from '../clients/record-clients.testkit.ts';
import { computeAccount } from '../compute-account.ts';
import { RunRecording } from '../run-recording.ts';
import { listLines } from './list-lines.ts';
import { withRandomActions } from './random-run.testkit.ts';

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const sql = (...statements: Statement[]): Act => ({
  op: 'sql',
  session: 101,
  endpoint: 'W',
  statements,
  text: 'typed',
});
const home = (...script: TimedActs[]): Run => ({
  ...createHomeRun(),
  interventions: presetWith('quiet', script).interventions,
});

function print(run: Run, endMs: number): string {
  const { summary, entries } = computeAccount(run, endOfInstant(millis(endMs)));
  const lines = entries.map(
    ({ title, label, consequence }) => `${title} [${label}] ${consequence}`,
  );
  return [summary?.headline, summary?.detail, ...lines].join('\n');
}

const threeKills = home(
  [250, kill('A1')],
  [280, kill('B1')],
  [310, kill('C1')],
  [340, kill('C2')],
  [600, restart('A1')],
  [630, restart('B1')],
);
const failover = home([250, kill('W')], [19_000, restart('W')], [20_000, kill('R1')]);
const [FIRSTS, SECONDS] = [
  ['A1', 'B1', 'C1'],
  ['A2', 'B2', 'C2'],
];
const destroy = (target: string): Act => ({ op: 'lose', target });
const threeOfSix = (...script: TimedActs[]) =>
  presetWith('one-row', script, { mutations: ['three-writes'] });
const reasons = [{ reason: 'chosen' }, { reason: 'opposite' }] as const;

function expectTrueLines(
  actions: readonly AccountEntry[],
  commitTimes: readonly number[],
  end: Position,
): void {
  for (const [k, { at, consequence }] of actions.entries()) {
    const to = actions[k + 1]?.at ?? end;
    const commits = commitTimes.filter((timeUs) => timeUs >= at.timeUs && timeUs < to.timeUs);
    if (/No write (was )?sent/.test(consequence)) expect(commits).toEqual([]);
    if (/Writes continued|writes? committed/.test(consequence)) expect(commits).not.toEqual([]);
    const resumed = /resumed (.+) later/.exec(consequence)?.[1];
    if (resumed)
      expect(commitTimes.map((timeUs) => formatSpan(timeUs - at.timeUs))).toContain(resumed);
    expect(listLines(actions.slice(k, k + 1)).join().length, consequence).toBeLessThan(100);
  }
}

describe('the words of an account', () => {
  it.each<[string, Run, number]>([
    [
      'a slow node in the quorum',
      presetWith('writes-and-reads', [
        [30, { op: 'crash-zone', az: 'C' }],
        [60, { op: 'slow', target: 'A1', on: true }],
        [120, kill('B2')],
        [150, restart('B2')],
      ]),
      300,
    ],
    ['clicks that are closer than writes', threeKills, 1_000],
    ['a lost quorum before any write waits', threeKills, 310],
    ['roles after a failover', failover, 20_500],
    [
      'roles without that failover',
      withMarkedActs(
        failover,
        failover.interventions.map((each, k) => ({ ...each, ...reasons[k] })),
      ),
      20_500,
    ],
    [
      'two outages with different causes',
      home(
        [250, kill('W')],
        [500, restart('W')],
        [1_000, { op: 'loss', ppm: 1e6 }],
        [1_500, { op: 'loss', ppm: 0 }],
      ),
      2_500,
    ],
    [
      'actions between a fault and the first request that meets it',
      home(
        [450, kill('R1')],
        [600, { op: 'isolate', target: 'C1', on: true }],
        [900, kill('C2')],
        [901, { op: 'slow', target: 'A1', on: true }],
        [902, { op: 'control', on: false }],
      ),
      2_000,
    ],
    [
      'another quorum rule',
      presetWith(
        'one-row',
        [
          [250, kill('A1')],
          [600, kill('B1')],
        ],
        { quorumModel: '2/3' },
      ),
      1_000,
    ],
    [
      'a drop with no node to spare',
      home([250, kill('B1'), kill('B2')], [980, { op: 'drop-next', target: 'C2' }]),
      1_500,
    ],
    ['a slow writer', home([250, { op: 'slow', target: 'W', on: true }]), 1_500],
    ['destroyed disks', home([250, ...[...FIRSTS, ...SECONDS].sort().map(destroy)]), 500],
    [
      'a write without an answer',
      presetWith('quiet', [
        [10, sql(updateOrderStatement(1900, 'pear'))],
        [10.4, kill('W')],
      ]),
      19_000,
    ],
    ['a row lock', home([250, sql(BEGIN, updateOrderStatement(1900, 'fig'))]), 1_000],
    [
      'toggling',
      home(...range(1, 9).map((k): TimedActs => [k * 400, (k % 2 ? kill : restart)('W')])),
      4_000,
    ],
    [
      'a repair',
      home([250, kill('A1')], [300, { op: 'replace', target: 'A1', reason: 'suspected' }]),
      9_000,
    ],
  ])('tells %s', (_, run, endMs) => {
    expect(print(run, endMs)).toMatchSnapshot();
  });

  it.each<[string, Run, number, RegExp]>([
    [
      'that a zone held the writer',
      home([250, { op: 'crash-zone', az: 'A' }]),
      500,
      /The writer was in that zone: writes stopped/,
    ],
    [
      'why no failover ends an outage',
      home([250, kill('W'), kill('R1')]),
      20_000,
      /no replica was up.*No replica left to promote.*must start first/s,
    ],
    [
      'that a failover waits for a new replica',
      home([250, { op: 'add-instance', az: 'C' }], [300, { op: 'promote', target: 'R2' }]),
      500,
      /R2 is a new instance/,
    ],
    [
      'when the volume became unrecoverable',
      home([250, ...[...FIRSTS, 'C2'].map(destroy)]),
      500,
      /C2’s disk.*Too few copies/,
    ],
    [
      'which rule lost commits, and when',
      threeOfSix(
        [250, ...FIRSTS.map(kill)],
        [550, ...['W', ...SECONDS].map(kill), ...FIRSTS.map(restart)],
      ),
      18_500,
      /commits were lost.*quorum is 3 of 6.*failover to R1\].*commits were lost/s,
    ],
    [
      'that disks lost commits under any rule',
      threeOfSix([250, ...[...FIRSTS, ...SECONDS].map(destroy)]),
      300,
      /Too many disks/,
    ],
    [
      'that redo takes a detour',
      home([250, { op: 'partition', from: ['W'], to: FIRSTS, on: true }]),
      1_000,
      /quorum needed gossip/,
    ],
    [
      'that Aurora restarted an instance',
      home([250, sql({ kind: 'system', does: 'crash', what: 'instance' })]),
      1_500,
      /Aurora restarted the writer.*Up after/,
    ],
  ])('says %s', (_, run, endMs, expected) => {
    expect(print(run, endMs)).toMatch(expected);
  });

  it('has no summary before the first action', () => {
    expect(computeAccount(threeKills, endOfInstant(millis(200))).summary).toBeNull();
  });

  it.each(range(1, 21))('agrees with the events of random run %i', (seed) => {
    const run = withRandomActions(createHomeRun(), seed, 6, [30, 30, 200, 500].map(millis));
    const times = run.interventions.map(({ at }) => at.timeUs);
    const end = endOfInstant(Math.max(...times) + millis(500));
    const [world, recording] = [createWorld(run), RunRecording.start(run, createWorld(run))];
    recording.advanceTo(end, Number.POSITIVE_INFINITY);
    const { entries, summary, writes, outcomes } = recording.accountAt(end);
    const commitTimes: number[] = [];
    while (world.hasEventBy(end)) {
      const message = world.step()?.envelope.message;
      if (message?.type === 'REPLY' && message.commit) commitTimes.push(world.position.timeUs);
    }

    const actions = entries.filter(({ action }) => action);
    expectTrueLines(actions, commitTimes, end);
    const hasOutage = writes.some(({ kind }) => kind === 'stopped');
    expect(actions.some(({ consequence }) => /writes stopped/i.test(consequence))).toBe(hasOutage);
    expect(/stopped|resumed/.test(summary?.id ?? '')).toBe(hasOutage);
    expect(summary?.headline.includes('No commit was lost')).toBe(outcomes.keepsCommits);
    expect(new Set(entries.map(({ key }) => key)).size).toBe(entries.length);

    const earlier = endOfInstant(times[3] ?? 0);
    expect(recording.accountAt(earlier)).toEqual(computeAccount(run, earlier));
  });
});

it.each([0.01, 2, 20])('lists no sentence twice in a row for clicks %f ms apart', (gapMs) => {
  const nodes = ['A1', 'B1', 'C1', 'A2', 'B2'];
  const acts = [...nodes.map(kill), ...nodes.map(restart)];
  const run = home(...acts.map((act, k): TimedActs => [260 + k * gapMs, act]));
  const split = (line: string) => line.split(/(?<=\.) /).filter(Boolean);
  for (const endMs of [261 + acts.length * gapMs, 800]) {
    const { entries } = computeAccount(run, endOfInstant(millis(endMs)));
    const lines = listLines(entries).map(split);
    expect(lines.flatMap((line, k) => line.filter((each) => lines[k + 1]?.includes(each)))).toEqual(
      [],
    );
    expect(new Set(lines.flat())).toEqual(
      new Set(entries.flatMap(({ consequence }) => split(consequence))),
    );
  }
});

it('ends the line of an SQL error with one period', () => {
  const run = presetWith('quiet', [[1, sql(insertOrderStatement(7, 'a'.repeat(41)))]]);
  expect(print(run, 20)).toMatch(/Error: “.*[^.…]”\.$/);
});
