import { expect, it } from 'vitest';
import { ordersTableStatements } from '../../database/statements/statements.testkit.ts';
import { endOfInstant, millis, seconds } from '../../engine/time.ts';
import {
  BASELINE_TEST_CONFIG,
  type BaselineTimeline,
  notesOfType,
  notesUntil,
} from '../baseline.testkit.ts';
import { buildReplicaView } from '../replica-view.ts';
import { copyDurationUs } from './copy.ts';
import { ADD_SMALL_REPLICA, ask, createReplicaTimeline } from './replica.testkit.ts';

const table = { database: 'shop', table: 'orders' };
const ALL = { kind: 'select', table, columns: 'all', where: [], limit: null } as const;
const { update } = ordersTableStatements('shop');
const workload = (perSecond: number) => ({
  ...BASELINE_TEST_CONFIG.workload,
  on: perSecond > 0,
  perSecond: perSecond || 1,
});
const STOP = { op: 'workload', workload: workload(0) } as const;
const crash = (target: string) => ({ op: 'crash', target }) as const;
const restore = (target: string) => ({ op: 'restore', target }) as const;
const SHORT_TIMEOUTS = { failoverTimeoutUs: 400_000, standbyTimeoutUs: 150_000 };

function expectSameRows(timeline: BaselineTimeline) {
  const rows = ask(timeline.kernel, ALL, 'primary');
  expect(rows).toMatchObject({ kind: 'rows' });
  expect(ask(timeline.kernel, ALL, 'replica')).toEqual(rows);
  expect(buildReplicaView(timeline.kernel)).toMatchObject({ problem: null, behindSinceUs: null });
}

it('starts, copies 10 GB in 20 s, and catches up', () => {
  const add = { op: 'add-replica', launchUs: seconds(3), bytes: 10e9 } as const;
  const timeline = createReplicaTimeline(
    [
      [0, add],
      [seconds(25), STOP],
    ],
    { workload: workload(20) },
  );
  expect(buildReplicaView(timeline.kernel)).toBeNull();
  timeline.seek(endOfInstant(seconds(11)));
  expect(buildReplicaView(timeline.kernel)).toMatchObject({
    state: 'copying',
    copiedBytes: 4e9,
    copySource: 'ebsA',
  });
  expect(ask(timeline.kernel, ALL, 'replica')).toMatch(/not ready/);
  const [recovering, open] = notesOfType(timeline, seconds(24), 'replica-state');
  expect(copyDurationUs(10e9)).toBe(seconds(20));
  expect(recovering!.atUs / seconds(1)).toBeCloseTo(23, 1);
  timeline.seek(endOfInstant(open!.atUs + millis(20)));
  expect(buildReplicaView(timeline.kernel)).toMatchObject({ state: 'open', isCatchingUp: true });
  timeline.seek(endOfInstant(seconds(26)));
  expectSameRows(timeline);
  expect(ask(timeline.kernel, update(1000, 'x'), 'replica')).toMatch(/read-only/);
});

it.each(['ebsA', 'mysqlA', 'ebsC', 'mirrorC', 'mysqlC'])(
  'pauses the copy while %s is down',
  (target) => {
    const add = { op: 'add-replica', launchUs: 0, bytes: 1e9 } as const;
    const acts = [
      [0, add],
      [millis(500), crash(target)],
      [seconds(3), restore(target)],
      [seconds(5), STOP],
    ] as const;
    const timeline = createReplicaTimeline(acts, { workload: workload(20) });
    timeline.seek(endOfInstant(millis(2_900)));
    const { copiedBytes, copySource } = buildReplicaView(timeline.kernel)!;
    expect([copiedBytes <= 0.3e9, copySource]).toEqual([true, null]);
    timeline.seek(endOfInstant(seconds(7)));
    expectSameRows(timeline);
  },
);

it('changes neither the primary’s commit times nor any of its other notes', () => {
  const notesOf = (acts: Parameters<typeof createReplicaTimeline>[0]) =>
    [...notesUntil(createReplicaTimeline(acts), seconds(1))].filter(
      ([{ type }]) => !type.startsWith('replica-'),
    );
  const alone = notesOf([]);
  expect(alone.length).toBeGreaterThan(1_000);
  expect(notesOf([[0, ADD_SMALL_REPLICA]])).toEqual(alone);
});

function appliedAfterBurst(perSecond: number, appliers: number) {
  const burst = { op: 'write', count: perSecond / 2, perSecond, appliers } as const;
  const acts = [
    [0, ADD_SMALL_REPLICA],
    [seconds(1), burst],
  ] as const;
  const timeline = createReplicaTimeline(acts, { workload: workload(0) });
  const applied = notesOfType(timeline, seconds(3), 'replica-applied');
  expectSameRows(timeline);
  expect(applied).toHaveLength(perSecond / 2);
  expect(applied.map(({ lsn }) => lsn)).toEqual(
    applied.map(({ lsn }) => lsn).sort((a, b) => a - b),
  );
  return applied;
}

it('falls behind by what one applier’s time per commit predicts, and less with four', () => {
  const worstLagUs = (applied: typeof one) => Math.max(...applied.map(({ lagUs }) => lagUs));
  const one = appliedAfterBurst(1_500, 1);
  const busyUs = one.reduce((sum, { tookUs }) => sum + tookUs, 0);
  expect(worstLagUs(one) / (busyUs - millis(500))).toBeCloseTo(1, 1);
  expect(worstLagUs(appliedAfterBurst(1_500, 4))).toBeLessThan(worstLagUs(one) / 4);
  expect(Math.max(...appliedAfterBurst(30, 1).map(({ waiting }) => waiting))).toBe(0);
});

it('gets no commit before the primary has answered its client', () => {
  const burst = { op: 'write', count: 750, perSecond: 1_500 } as const;
  const acts = [
    [0, ADD_SMALL_REPLICA],
    [seconds(1), burst],
  ] as const;
  const timeline = createReplicaTimeline(acts, { workload: workload(0), logCapacity: 78 });
  const [returned, committed] = [new Map(), new Map()];
  for (const [note, atUs] of notesUntil(timeline, seconds(3))) {
    if (note.type === 'commit-returned') returned.set(note.lsn, atUs);
    if (note.type === 'replica-applied') committed.set(note.lsn, atUs - note.lagUs);
  }
  expect(returned.size).toBe(750);
  expect(committed).toEqual(returned);
});

it('gets the commits that a crashed primary never sent, and applies each once', () => {
  let unsent = 0;
  for (let seed = 1; seed <= 6; seed++) {
    const acts = [
      [0, ADD_SMALL_REPLICA],
      [millis(600), crash('mysqlA')],
      [millis(600), STOP],
    ] as const;
    const timeline = createReplicaTimeline(acts, SHORT_TIMEOUTS, seed);
    const applied = notesOfType(timeline, seconds(3), 'replica-applied');
    expect(new Set(applied.map(({ lsn }) => lsn)).size).toBe(applied.length);
    unsent += applied.filter(({ atUs, lagUs }) => atUs - lagUs < millis(600) && atUs > 1e6).length;
    expectSameRows(timeline);
  }
  expect(unsent).toBeGreaterThan(0);
});

it('resumes at its own position after a crash, and answers without zones A and B', () => {
  const timeline = createReplicaTimeline([
    [0, ADD_SMALL_REPLICA],
    [millis(600), { op: 'crash-zone', az: 'C' }],
    [millis(700), { op: 'restore-zone', az: 'C' }],
    [millis(900), STOP],
    [seconds(2), { op: 'crash-zone', az: 'A' }],
    [seconds(2), { op: 'crash-zone', az: 'B' }],
  ]);
  timeline.seek(endOfInstant(millis(1_400)));
  expectSameRows(timeline);
  const rows = ask(timeline.kernel, ALL, 'primary');
  timeline.seek(endOfInstant(seconds(10)));
  expect(ask(timeline.kernel, ALL, 'replica')).toEqual(rows);
});

it('returns a commit whose record a flush has written first', () => {
  // The flush comes 10 µs after the row changes, between the commit record and the commit's turn.
  const sql = { op: 'sql', session: 101, statements: [update(1000, 'x')], text: '' } as const;
  for (const flushEveryUs of [5, 10, 15, 20]) {
    const timeline = createReplicaTimeline([[0, sql]], { workload: workload(0), flushEveryUs });
    expect(notesOfType(timeline, seconds(1), 'commit-returned')).toHaveLength(1);
  }
});
