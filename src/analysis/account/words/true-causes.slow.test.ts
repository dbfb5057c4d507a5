import { describe, expect, it } from 'vitest';
import { BEGIN, updateOrderStatement } from '../../../scenario/demonstrations/demonstration.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import {
  DNS_DELAY_TEXT,
  FAILOVER_TIME_CAVEAT,
  OMITTED_FAILOVER_TEXT,
  PUBLISHED_FAILOVER,
} from '../../../text/failover-time.ts';
import { presetWith, type TimedActs } from '../clients/record-clients.testkit.ts';
import { computeAccount } from '../compute-account.ts';
import { findUnstated } from '../stated-caveats.ts';
import { kill, restart } from '../without/without.testkit.ts';
import { caveatsOfEntries, listLines } from './list-lines.ts';

const THREE = ['A1', 'B1', 'C1'].map(kill);
const PROMOTE: Act = { op: 'promote', target: 'R1' };
const sql = (...statements: Statement[]): Act => ({
  op: 'sql',
  session: 101,
  endpoint: 'W',
  statements,
  text: 'typed',
});
const home = (...script: TimedActs[]): Run => ({
  ...presetWith('one-row', script),
  seed: createHomeRun().seed,
});

function read(run: Run, endMs: number) {
  const { summary, entries, writes, reads } = computeAccount(run, endOfInstant(millis(endMs)));
  const plain = (text: string) => text.replace(/\s/g, ' ');
  const { id, headline, detail, claim, caveat = '' } = summary!;
  const note = findUnstated(detail, caveatsOfEntries(entries));
  const column = plain([headline, detail, ...listLines(entries), ...note].join(' '));
  const lines = entries.map(({ consequence }) => plain(consequence));
  const caveats = [...writes, ...reads].flatMap(({ caveat }) => (caveat ? plain(caveat) : []));
  return {
    id,
    claim,
    column,
    caveat: plain(caveat),
    headline: plain(headline),
    detail: plain(detail),
    lines,
    caveats,
  };
}

describe('where no write was tried', () => {
  it.each([250.1, 900])('says that writes can commit after a second kill at %f ms', (ms) => {
    const { id, claim, headline, lines } = read(home([250, kill('A1')], [ms, kill('B1')]), ms);
    expect([id, claim.canWrite]).toEqual(['summary.can-commit', true]);
    for (const text of [headline, lines[1]]) expect(text).toContain('Writes can still commit.');
  });

  it('says that only one group lacks its quorum', () => {
    const { id, lines } = read(presetWith('quiet', [[10, ...THREE]]), 20);
    expect(id).toBe('summary.would-block');
    expect(lines[2]).toMatch(/in groups 0 and 2.*some pages would wait/);
  });
});

it('says since when it counts a few writes', () => {
  expect(read(home([250, kill('A1')]), 310).headline).toContain(
    'One write committed after the first action',
  );
});

it('does not lead with other commits while the last SQL has no answer', () => {
  const run = home([250, kill('A1')], [320, sql(updateOrderStatement(2000, 'zebra'))]);
  const { id, lines } = read(run, 320.3);
  expect([id, lines.at(-1)]).toEqual(['summary.unanswered', 'No answer yet.']);
  expect(read(run, 330).id).toBe('summary.continued');
});

describe('a figure keeps its caveat', () => {
  it.each<[string, Run, number, string]>([
    [
      'a planned failover that a client meets later',
      presetWith('one-row', [[200, PROMOTE]]),
      600,
      'resumed',
    ],
    [
      'a planned failover that no write meets',
      presetWith('quiet', [[10, PROMOTE]]),
      100,
      'failover',
    ],
    ['a killed writer', home([250, kill('W')]), 7_500, 'resumed'],
    ['a killed writer without clients', presetWith('quiet', [[10, kill('W')]]), 7_500, 'failover'],
  ])('in %s, on engine 12', (_, run, endMs, gist) => {
    const scenario = { ...run.scenario, config: { ...run.scenario.config, engine: 12 as const } };
    const { id, caveat, column, detail, lines, caveats } = read({ ...run, scenario }, endMs);
    expect(id).toBe(`summary.${gist}`);
    expect(caveat).toBe(FAILOVER_TIME_CAVEAT);
    // Only the action and the cause precede it, so that a phone shows it without scrolling.
    expect(detail.split(caveat, 1)[0]).toMatch(/^Action: [^.]+\. ([^.]+\. )?$/);
    expect(lines[0]).toContain(OMITTED_FAILOVER_TEXT);
    expect(column.match(/DNS|under 60/g)).toEqual(['DNS', 'under 60']);
    for (const text of [detail, lines[1]]) expect(text).toContain(PUBLISHED_FAILOVER.range);
    expect(caveats).toEqual(gist === 'resumed' ? ['not counting restart and DNS delays'] : []);
  });

  it.each<[string, Run, string]>([
    ['a planned failover', home([250, PROMOTE]), 'resumed'],
    ['a killed writer', home([250, kill('W')]), 'resumed'],
    ['a killed writer without clients', presetWith('quiet', [[10, kill('W')]]), 'failover'],
  ])('which is only DNS in %s, whose successor restarts', (_, run, gist) => {
    const { id, caveat, column, detail, caveats } = read(run, 18_500);
    expect([id, caveat]).toEqual([`summary.${gist}`, DNS_DELAY_TEXT]);
    expect(detail).toMatch(/estarting 11 s, nothing to replay\./);
    expect(column.match(/DNS|under 60/g)).toEqual(['DNS']);
    expect(caveats).toEqual(gist === 'resumed' ? ['not counting DNS (about 10 s)'] : []);
  });

  it('in a repair that waited for failure detection', () => {
    const detection = { ...createHomeRun().scenario.config.detection, segmentUs: seconds(2) };
    const { headline, caveat, column, lines, caveats } = read(
      presetWith('one-row', [[250, ...THREE]], { detection }),
      13_000,
    );
    expect(headline).toMatch(/^Writes stopped twice, for \d+ s in all\./);
    for (const text of [caveat, lines[2]])
      expect(text).toContain('2.0 s or more, which is our setting');
    expect(column.match(/our setting/g)).toHaveLength(1);
    expect(caveats[0]).toBe('including our wait before a repair');
  });

  it.each<[string, Act]>([
    ['a restart', restart('A1')],
    ['a requested repair', { op: 'replace', target: 'A1', reason: 'suspected' }],
  ])('but has none after %s', (_, act) => {
    expect(read(home([250, ...THREE], [600, act]), 1_000).caveats).toEqual([]);
  });
});

it('gives each cause its own part of an outage', () => {
  const { detail, lines } = read(
    home([250, ...THREE], [400, kill('W')], [600, restart('C1')]),
    18_500,
  );
  expect(detail).toMatch(/writer was down for 18 s.*For 348 ms, storage had no write quorum/);
  expect(lines[2]).toMatch(/writes stopped\. They waited 348 ms on this cause\./);
  expect(lines[3]).toContain('18 s of the outage');
});

it('names both causes of a zone that takes the writer and the quorum', () => {
  const { lines } = read(home([250, kill('B1'), { op: 'crash-zone', az: 'A' }]), 600);
  expect(lines[1]).toMatch(/^Three nodes left, four needed; the writer was down/);
});

it('blames a replacement that the quorum needs before it is complete', () => {
  const replace: Act = { op: 'replace', target: 'B1', reason: 'hot' };
  const { detail, lines } = read(home([250, replace], [400, { op: 'crash-zone', az: 'C' }]), 700);
  for (const text of [detail, lines.at(-1)]) expect(text).toContain('B3 was catching up');
});

it('gives two outages their two causes', () => {
  const { detail, lines } = read(home([250, kill('W')], [18_500, kill('R1')]), 19_000);
  expect(detail).toMatch(/no replica was up.*Earlier, .*failed over to R1/);
  expect(lines.map((line) => line.includes('No replica'))).toEqual([false, false, true]);
});

it.each([
  [1_000, 'Writes have waited 698 ms for a row lock'],
  [1_800, 'Writes waited 1.2 s for a row lock'],
])('reports a row lock at %i ms', (endMs, words) => {
  const run = home(
    [250, sql(BEGIN, updateOrderStatement(1900, 'fig'))],
    [600, kill('A1')],
    [1_500, sql({ kind: 'commit' })],
  );
  const { id, headline, lines } = read(run, endMs);
  expect(id).toBe('summary.locked');
  for (const text of [headline, lines[0]]) expect(text).toContain(words);
  expect(lines[1]).toContain('waited for a row lock');
});

it.each([300, 1_500])('does not let writes just continue under message loss at %i ms', (endMs) => {
  const { headline, detail, lines } = read(
    home([250, { op: 'loss', ppm: 300_000 }], [300, kill('C1')]),
    endMs,
  );
  for (const text of [headline, lines[1]]) expect(text).toMatch(/stopped|with delays/);
  expect(detail).toContain('30% of messages');
});

it('counts the copies in a node’s own groups', () => {
  const { detail, lines } = read(
    presetWith('first-write', [
      [20, kill('C1')],
      [40, kill('B4')],
      [60, restart('B4')],
    ]),
    200,
  );
  expect(lines[0]).toContain('Five nodes left in groups 0 and 2.');
  expect(lines[1]).toContain('Five nodes left in groups 1 and 3.');
  expect(lines[2]).toContain('All six nodes up in groups 1 and 3.');
  expect(detail).toContain('5 of 6 storage nodes in every group');
});

describe('reads', () => {
  it.each<Act>([kill('R1'), { op: 'crash-zone', az: 'B' }])(
    'stop only at R1 after $op in engine 11',
    (act) => {
      const run = { ...presetWith('one-row', [[250, act]], { engine: 11 }), seed: home().seed };
      const { headline, detail, lines, caveats } = read(run, 1_200);
      for (const text of [headline, lines[0]]) expect(text).toMatch(/reads sent to R1 stopped/i);
      expect(detail).toContain('Replica R1 was unavailable.');
      expect(caveats).toEqual(['for those sent to R1']);
    },
  );

  it('have no other instance if the writer is down too', () => {
    const { detail, lines } = read(home([250, kill('R1'), kill('W')]), 1_200);
    expect(detail).toContain('Reads stopped');
    expect(lines[1]).toContain('Reads stopped');
  });

  it.each([
    [11, 'Three copies can still be read'],
    [12, 'Reads continued'],
  ] as const)('still work without a zone and one more node in engine %i', (engine, words) => {
    const { detail, lines } = read(
      presetWith(
        'one-row',
        [
          [200, { op: 'crash-zone', az: 'C' }],
          [400, kill('A1')],
        ],
        { engine },
      ),
      1_000,
    );
    for (const text of [detail, lines[1]]) expect(text).toContain(words);
  });
});

it('leads with the gravest fact, whatever was killed last', () => {
  const kills = [...THREE, ...['A2', 'B2', 'C2', 'W', 'R1'].map(kill)];
  for (const acts of [kills, kills.toReversed()]) {
    const { id, lines } = read(home([250, ...acts]), 600);
    expect(id).toBe('summary.all-down');
    expect(lines.at(-1)).toMatch(/^All instances and all copies/);
  }
});

it('credits a restart, and not the repair that it overtook', () => {
  const { lines } = read(home([250, ...THREE], [67_000, restart('A1'), restart('B1')]), 69_000);
  expect(lines.slice(-3)).toEqual([
    expect.stringMatching(/Writes resumed \d+ ms later/),
    expect.stringContaining('members were changing'),
    expect.stringMatching(/copying 8\.0 s(?!.*resumed)/),
  ]);
});
