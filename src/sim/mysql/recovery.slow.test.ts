import { describe, expect, it } from 'vitest';
import type { Statement } from '../database/statements/statement.ts';
import type { BaselineAct } from './act.ts';
import {
  BASELINE_TEST_CONFIG,
  type BaselineTimeline,
  createBaselineTimeline,
  notesOfType,
  seconds,
} from './baseline.testkit.ts';
import type { BaselineConfig } from './config.ts';
import type { QueryReply } from './messages.ts';

const TABLE = { database: 'shop', table: 'orders' } as const;
const insert = (id: number): Statement => ({
  kind: 'insert',
  table: TABLE,
  columns: null,
  rows: [[id, 'x']],
  onDuplicate: [],
});
const selectAll: Statement = {
  kind: 'select',
  table: TABLE,
  columns: ['id'],
  where: [{ column: 'id', is: '<', value: 1_000 }],
  limit: null,
};
const NO_WORKLOAD = { ...BASELINE_TEST_CONFIG.workload, on: false };
const sql = (session: number, statements: readonly Statement[]): BaselineAct => ({
  op: 'sql',
  session,
  statements,
  text: '',
});

/**
 * Runs the timeline up to `untilUs` and returns every query reply, paired with the receiving
 * client's ID.
 */
function repliesUntil(
  timeline: BaselineTimeline,
  untilUs: number,
): readonly (readonly [string, QueryReply])[] {
  const out: (readonly [string, QueryReply])[] = [];
  for (let at = timeline.nextUs(); at !== null && at <= untilUs; at = timeline.nextUs()) {
    const event = timeline.stepForward();
    if (event === null) break;
    const { envelope } = event;
    if (envelope.type === 'REPLY') out.push([envelope.to, envelope.message]);
  }
  return out;
}

/**
 * Inserts a row every 5 ms over four connections while the faults occur, then reads the table on a
 * fifth connection. Returns the IDs that were acknowledged and the IDs that are visible.
 */
function runInsertsWithFaults(
  faults: readonly (readonly [number, BaselineAct])[],
  overrides: Partial<BaselineConfig>,
  readAtUs: number,
): { readonly acknowledged: readonly number[]; readonly visible: readonly number[] } {
  const count = 150;
  const inserts = Array.from(
    { length: count },
    (_, i) => [i * 5_000, sql(101 + (i % 4), [insert(i)])] as const,
  );
  const read = [readAtUs, sql(110, [selectAll])] as const;
  const acts = [...inserts, ...faults, read].toSorted(([a], [b]) => a - b);
  const timeline = createBaselineTimeline({ workload: NO_WORKLOAD, ...overrides }, acts);
  const insertsByClient = new Map<string, number[]>();
  for (let i = 0; i < count; i++) {
    const client = `you${(i % 4) + 1}`;
    insertsByClient.set(client, [...(insertsByClient.get(client) ?? []), i]);
  }
  const acknowledged: number[] = [];
  let visible: readonly number[] = [];
  for (const [client, { result, refused }] of repliesUntil(timeline, readAtUs + seconds(60))) {
    // The client sends a refused statement again.
    if (refused) continue;
    const id = insertsByClient.get(client)?.shift();
    if (client === 'you10' && result?.kind === 'rows')
      visible = result.rows.map(([n]) => Number(n));
    else if (id !== undefined && result?.kind === 'done') acknowledged.push(id);
  }
  return { acknowledged, visible };
}

describe('acknowledged commits', () => {
  it.each([
    [
      'a crash and a restart',
      [
        [400_000, { op: 'crash', target: 'mysqlA' }],
        [600_000, { op: 'restore', target: 'mysqlA' }],
      ],
      {},
    ],
    [
      'the loss of zone A and a failover',
      [[400_000, { op: 'crash-zone', az: 'A' }]],
      { failoverTimeoutUs: 300_000 },
    ],
    [
      'the loss of zone B and a standby timeout',
      [[400_000, { op: 'crash-zone', az: 'B' }]],
      { standbyTimeoutUs: 100_000 },
    ],
    [
      'an outage of zone B followed by the loss of zone A',
      [
        [200_000, { op: 'crash-zone', az: 'B' }],
        [350_000, { op: 'restore-zone', az: 'B' }],
        [600_000, { op: 'crash-zone', az: 'A' }],
      ],
      { standbyTimeoutUs: 50_000, failoverTimeoutUs: 300_000 },
    ],
    [
      'a failover, a restart of the old instance, and a failback',
      [
        [200_000, { op: 'crash-zone', az: 'A' }],
        [2_500_000, { op: 'restore-zone', az: 'A' }],
        [3_500_000, { op: 'crash-zone', az: 'B' }],
      ],
      { failoverTimeoutUs: 1_500_000 },
    ],
    [
      'the loss of a disk in zone A, and later of one in zone B',
      [
        [200_000, { op: 'crash', target: 'mirrorA' }],
        [700_000, { op: 'restore', target: 'mirrorA' }],
        [2_000_000, { op: 'crash', target: 'ebsB' }],
      ],
      { failoverTimeoutUs: 300_000 },
    ],
    [
      'a crash in the middle of recovery',
      [
        [400_000, { op: 'crash', target: 'mysqlA' }],
        [500_000, { op: 'restore', target: 'mysqlA' }],
        [503_000, { op: 'crash', target: 'mysqlA' }],
        [600_000, { op: 'restore', target: 'mysqlA' }],
      ],
      {},
    ],
  ] as const)(
    'survive %s',
    (_, faults, overrides) => {
      const { acknowledged, visible } = runInsertsWithFaults(
        faults as readonly (readonly [number, BaselineAct])[],
        overrides,
        seconds(8),
      );
      expect(acknowledged.length).toBeGreaterThan(20);
      for (const id of acknowledged) expect(visible).toContain(id);
    },
    60_000,
  );
});

it('rolls back a transaction that a crash interrupted', () => {
  const timeline = createBaselineTimeline({ workload: NO_WORKLOAD }, [
    [0, sql(101, [{ kind: 'begin' }, insert(1), insert(2)])],
    [100_000, sql(102, [insert(3)])],
    [300_000, { op: 'crash', target: 'mysqlA' }],
    [400_000, { op: 'restore', target: 'mysqlA' }],
    [seconds(3), sql(103, [selectAll])],
  ]);
  const replies = repliesUntil(timeline, seconds(5));
  const rows = replies.map(([, { result }]) => result).find((result) => result?.kind === 'rows');
  expect(rows).toMatchObject({ rows: [[3]] });
});

/**
 * Commits for `activeUs` without a checkpoint, then crashes and restarts the instance. Returns the
 * note that describes the recovery.
 */
function recoveryAfter(activeUs: number) {
  const timeline = createBaselineTimeline({ flushEveryUs: seconds(60), logCapacity: 1_000_000 }, [
    [activeUs, { op: 'crash', target: 'mysqlA' }],
    [activeUs + 500_000, { op: 'restore', target: 'mysqlA' }],
  ]);
  const [recovered] = notesOfType(timeline, activeUs + seconds(20), 'recovered');
  return recovered!;
}

it('recovery time grows with the amount of redo since the last checkpoint', () => {
  const short = recoveryAfter(seconds(2));
  const long = recoveryAfter(seconds(12));
  expect(long.records).toBeGreaterThan(5 * short.records);
  // Both runs read and write back the same few pages, so the extra time comes from replaying the
  // longer log.
  const extraUs = long.tookUs - short.tookUs;
  expect(extraUs).toBeGreaterThan((long.records - short.records) * 4);
  expect(long.tookUs).toBeGreaterThan(1.8 * short.tookUs);
}, 60_000);

it('failover waits for the heartbeat timeout, then the promoted instance serves the existing clients', () => {
  const timeline = createBaselineTimeline({ failoverTimeoutUs: seconds(2) }, [
    [seconds(1), { op: 'crash-zone', az: 'A' }],
  ]);
  const commits = notesOfType(timeline, seconds(6), 'commit-returned').map(({ atUs }) => atUs);
  expect(commits.some((atUs) => atUs > seconds(1) + 50_000 && atUs < seconds(3))).toBe(false);
  expect(commits.filter((atUs) => atUs > seconds(4)).length).toBeGreaterThan(100);
});

const crashAt = (s: number, target: string) => [seconds(s), { op: 'crash', target }] as const;
const restoreAt = (s: number, target: string) => [seconds(s), { op: 'restore', target }] as const;

describe('a dead disk', () => {
  it.each([
    ['the volume', [crashAt(1, 'ebsA')], 31],
    ['the mirror', [crashAt(1, 'mirrorA')], 31],
    [
      'the volume of a restarted primary',
      [crashAt(1, 'ebsA'), crashAt(2, 'mysqlA'), restoreAt(3, 'mysqlA')],
      31,
    ],
    [
      'a disk in each zone, until the standby’s returns',
      [crashAt(1, 'ebsA'), crashAt(2, 'ebsB'), restoreAt(34.5, 'ebsB')],
      35,
    ],
  ] as const)('causes a failover: %s', (_, acts, second) => {
    const workload = { ...BASELINE_TEST_CONFIG.workload, perSecond: 20 };
    for (const source of ['sql', 'records'] as const) {
      const timeline = createBaselineTimeline({ workload, source }, acts);
      expect(notesOfType(timeline, seconds(second), 'recovered')).toEqual([]);
      expect(notesOfType(timeline, seconds(second + 0.1), 'recovered')).toMatchObject([
        { instance: 'mysqlB' },
      ]);
      expect(notesOfType(timeline, seconds(second + 2), 'commit-returned').length).toBeGreaterThan(
        10,
      );
    }
  });

  it.each([
    ['it returns in time', [crashAt(1, 'ebsA'), restoreAt(30, 'ebsA')]],
    ['it is the standby’s', [crashAt(1, 'ebsB')]],
    ['the standby is down', [crashAt(1, 'mysqlB'), crashAt(2, 'ebsA'), restoreAt(40, 'ebsA')]],
    [
      'the standby lacks a disk too',
      [crashAt(1, 'ebsA'), crashAt(2, 'mirrorB'), restoreAt(40, 'ebsA')],
    ],
  ] as const)('causes no failover if %s', (_, acts) => {
    const timeline = createBaselineTimeline({ workload: NO_WORKLOAD }, [
      ...acts,
      [seconds(50), sql(101, [insert(1)])],
    ]);
    expect(repliesUntil(timeline, seconds(60))).toMatchObject([['you1', { problem: null }]]);
  });
});

describe('a console session', () => {
  const commitSeconds = (acts: Parameters<typeof createBaselineTimeline>[1]) =>
    notesOfType(
      createBaselineTimeline({ workload: NO_WORKLOAD }, acts),
      seconds(100),
      'commit-returned',
    ).map(({ atUs }) => Math.floor(atUs / seconds(1)));

  it.each([
    [5, 30],
    [40, 40],
  ])('commits a statement once if it is sent at %i s, during or after a failover', (sent, done) => {
    expect(commitSeconds([crashAt(1, 'mysqlA'), [seconds(sent), sql(101, [insert(1)])]])).toEqual([
      done,
    ]);
  });

  it('does not retry the rest of a transaction', () => {
    expect(
      commitSeconds([
        [0, sql(101, [{ kind: 'begin' }, insert(1)])],
        crashAt(1, 'mysqlA'),
        [seconds(5), sql(101, [insert(2), { kind: 'commit' }])],
      ]),
    ).toEqual([]);
  });

  it('gives up after a minute', () => {
    expect(
      commitSeconds([
        crashAt(1, 'mysqlA'),
        crashAt(1, 'mysqlB'),
        [seconds(2), sql(101, [insert(1)])],
        [seconds(20), sql(102, [insert(2)])],
        restoreAt(70, 'mysqlB'),
        restoreAt(70, 'mysqlA'),
      ]),
    ).toHaveLength(1);
  });
});
