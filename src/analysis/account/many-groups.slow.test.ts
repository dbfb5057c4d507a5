import { describe, expect, it } from 'vitest';
import { createTerabyteRun, TERABYTE_PRESET } from '../../scenario/terabyte-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { sqlAct } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import type { TimedActs } from './clients/record-clients.testkit.ts';
import { computeAccount } from './compute-account.ts';
import { kill, restart, scriptedRun, without } from './without/without.testkit.ts';
import { caveatsOfEntries, listLines } from './words/list-lines.ts';

const GROUP_41 = ['A6', 'B8', 'C2'].map(kill);
const ZONE_C: Act = { op: 'crash-zone', az: 'C' };
const QUICK_REPAIR = { detection: { ...TERABYTE_PRESET.config.detection, segmentUs: seconds(2) } };

/** Acts with one time are applied together, as a file can ask. */
function read(script: readonly TimedActs[], endMs: number, changes: Partial<ClusterConfig> = {}) {
  const interventions = script.flatMap(([ms, ...acts]) =>
    acts.map((act) => ({ at: { timeUs: millis(ms), n: 0 }, act })),
  );
  const scenario = { ...TERABYTE_PRESET, config: { ...TERABYTE_PRESET.config, ...changes } };
  const run = { ...createTerabyteRun(), scenario, interventions };
  const { summary, entries, writes } = computeAccount(run, endOfInstant(millis(endMs)));
  const plain = (text: string) => text.replace(/\s/g, ' ');
  return {
    writes,
    stops: writes.filter(({ kind }) => kind === 'stopped').length,
    summary: plain(`${summary?.headline} ${summary?.detail}`),
    titles: entries.map(({ title }) => title),
    lines: listLines(entries).map(plain),
    caveats: plain(caveatsOfEntries(entries).join(' ')),
  };
}

it('says that every write failed if the workload names a missing table', () => {
  const tables = [{ database: 'shop', table: 'order', rows: 400 }];
  const workload = { ...TERABYTE_PRESET.config.workload, tables };
  const { stops, summary, writes } = read([[500, kill('B6')]], 2_000, { workload });
  expect(stops).toBe(0);
  expect(summary).toMatch(/\d+ writes failed/);
  expect(writes.map(({ onlyFails }) => onlyFails)).toEqual([true, true]);
});

describe('a growth', () => {
  const press = (count: number) =>
    Array.from({ length: count }, (_, k): TimedActs => [100 * (k + 1), { op: 'grow' }]);

  it('has no count while it lasts, since the map can be a group ahead or behind', () => {
    const { titles, lines } = read(press(3), 200);
    expect(titles).toEqual(['Grew the volume']);
    expect(lines[0]).toMatch(/^Still growing/);
  });

  it('is one entry that lasts until its queue is empty, whatever is killed', () => {
    const script: TimedActs[] = [
      [100, { op: 'grow', count: 3 }],
      [150, kill('B6')],
    ];
    const [during, after] = [read(script, 290), read(script, 500)];
    expect(during.titles[0]).toBe('Grew the volume');
    expect(during.lines[0]).toMatch(/^Still growing/);
    expect(after.lines[0]).toMatch(/^The last group was ready after 2\d\d ms/);
  });

  it('is left out whole, and stays whole if a kill within it is left out', () => {
    const run = scriptedRun(
      [
        [100, { op: 'grow', count: 3 }],
        [150, kill('B6')],
      ],
      TERABYTE_PRESET.id,
    );
    const headlineWithout = (index: number) =>
      computeAccount(without(run, index), endOfInstant(millis(500))).summary?.headline;
    expect(headlineWithout(0)).not.toContain('grew');
    expect(headlineWithout(1)).toMatch(/^The volume grew to 103 groups/);
  });

  it('leads the headline', () => {
    expect(read(press(3), 600).summary).toMatch(
      /^The volume grew to 103 groups\. Writes continued/,
    );
  });

  it('says that the next action stopped it, unless it was complete', () => {
    const lineOf = (count: number, killMs: number, changes = {}) =>
      read([...press(count), [killMs, kill('B6')]], killMs + 10, changes).lines[0];
    expect(lineOf(2, 250)).toContain('The next action stopped it after two groups.');
    for (const line of [lineOf(2, 350), lineOf(8, 850), lineOf(2, 250, { maxGroups: 102 })])
      expect(line).toContain('The last group was ready');
  });
});

it('does not count the copies of a repair that lasts, since the picture counts them', () => {
  const { lines } = read([[100, { op: 'lose', target: 'B5' }]], 4_000, QUICK_REPAIR);
  expect(lines.at(-1)).toMatch(/Not all new copies are complete yet/);
});

describe('a group without a quorum', () => {
  it('does not make an outage of a write that reads pages', () => {
    const { stops, summary } = read([[100, ...GROUP_41]], 2_000, { cachePages: 16 });
    expect(stops).toBe(0);
    expect(summary).toMatch(/^A write to group 41 would wait/);
  });

  it('adds no stop to that of a failover', () => {
    const { stops, summary } = read(
      [
        [100, { op: 'promote', target: 'R1' }],
        [500, ...GROUP_41],
      ],
      2_000,
    );
    expect(stops).toBe(1);
    expect(summary).not.toMatch(/no write quorum|waited for/);
  });

  it('stops writes once among a thousand groups', () => {
    const { stops, summary } = read([[100, ...['A1', 'B6', 'C3'].map(kill)]], 500, {
      groups: 1_000,
      maxGroups: 1_100,
    });
    expect(stops).toBe(1);
    expect(summary).toContain('Writes waited for group 73.');
  });

  it('is named if SQL has failed its disks', () => {
    const fault = { is: 'disk-failure', in: { of: 'disk', index: 41 } } as const;
    const act = sqlAct(101, 'cluster', {
      kind: 'system',
      does: 'simulate',
      fault,
      ppm: 1e6,
      seconds: 60,
    });
    expect(read([[100, act]], 300).summary).toContain('group 41');
  });

  it('stops writes only when one reaches it', () => {
    const { lines } = read(
      [
        [100, ...GROUP_41],
        [200, kill('B1')],
        [500, { op: 'records', groups: [41] }],
      ],
      800,
    );
    expect(lines[0]).toMatch(/After 400 ms, a write reached group 41: writes stopped/);
    expect(lines[1]).toContain('Writes continued');
    expect(lines[2]).toBe('Writes could commit until a write reached group 41.');
  });
});

it('blames one of two faults that are applied together', () => {
  const { lines } = read([[100, ZONE_C, kill('A7')]], 2_000);
  expect(lines.map((line) => line.includes('writes stopped'))).toEqual([false, true]);
});

it('tells the groups without a quorum from the one that a write waited for', () => {
  const script: TimedActs[] = [
    [50, ZONE_C],
    [51, kill('A7')],
    [52, kill('B6')],
  ];
  // Soon after this time, a write reaches one of the groups that cannot be repaired.
  const { summary, lines } = read(script, 10_700, QUICK_REPAIR);
  expect(summary).toMatch(/23 of 100 groups had too few copies.*Writes waited for group 73\./);
  expect(lines.join()).not.toMatch(/54|61|writes continued/i);
  expect(lines.at(-1)).toMatch(/In at least one group.*read quorum/);
});

it('says what a link would need if copies pile up on one node', () => {
  const { caveats } = read(
    [
      [100, ZONE_C],
      [200, restart('C5')],
    ],
    13_000,
    QUICK_REPAIR,
  );
  expect(caveats).toMatch(/link to C5 would need about 12 minutes/);
});
