import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { createMysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { createTimeline } from '../../scenario/open.ts';
import { findPreset } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { SystemTypes } from '../../sim/engine/model.ts';
import type { SimEvent } from '../../sim/engine/sim-event.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import { AuroraCommitHistory } from './aurora-commits.ts';
import { MysqlCommitHistory } from './mysql-commits.ts';

vi.setConfig({ testTimeout: 60_000 });

const runOf = (
  preset: string,
  acts: readonly (readonly [ms: number, act: Act])[] = [],
  seed = 41,
): Run => ({
  scenario: findPreset(preset)!,
  seed,
  interventions: acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act })),
});

function* eventsUntil<S extends SystemTypes>(
  timeline: Timeline<S>,
  untilUs: number,
): Generator<SimEvent<S>> {
  for (let at = timeline.nextUs(); at !== null && at <= untilUs; at = timeline.nextUs()) {
    const event = timeline.stepForward();
    if (event === null) return;
    yield event;
  }
}

function readBothHistories(run: Run, untilUs: number) {
  const aurora = new AuroraCommitHistory();
  const mysql = new MysqlCommitHistory();
  for (const event of eventsUntil(createTimeline(run), untilUs)) aurora.read(event);
  for (const event of eventsUntil(createMysqlTimeline(run), untilUs)) mysql.read(event);
  return { aurora, mysql };
}

/**
 * Returns one line for each submission to a client, with its time and statements. Aurora's retry of
 * a failed read is no new work.
 */
const submissionsIn = (events: Iterable<AuroraEvent | BaselineEvent>): readonly string[] =>
  [...events]
    .filter(({ envelope }) => envelope.type !== 'RETRY_READ')
    .flatMap(({ sent }): readonly (AuroraEvent | BaselineEvent)['envelope'][] => sent)
    .flatMap(({ message, to, atUs }) =>
      message.type === 'SUBMIT' ? [`${atUs} ${to} ${JSON.stringify(message.statements)}`] : [],
    );

describe('the same workload on Aurora and mirrored MySQL', () => {
  const acts = fc.constantFrom<Act>(
    { op: 'write', count: 3 },
    { op: 'read', target: 'R1' },
    { op: 'read', target: 'W' },
    { op: 'slow', target: 'B1', on: true },
    { op: 'crash-zone', az: 'B' },
    { op: 'crash', target: 'W' },
    { op: 'restore', target: 'W' },
    { op: 'isolate', target: 'B2', on: true },
  );
  const scripts = fc.uniqueArray(fc.tuple(fc.integer({ min: 1, max: 60 }), acts), {
    maxLength: 5,
    selector: ([ms]) => ms,
  });

  it('submits the same statements at the same times, for any faults and on every replay', async () => {
    await fc.assert(
      fc.property(scripts, fc.integer({ min: 0, max: 1_000 }), (script, seed) => {
        const run = runOf(
          'first-write',
          script.toSorted(([a], [b]) => a - b),
          seed,
        );
        const submissions = submissionsIn(eventsUntil(createMysqlTimeline(run), millis(70)));
        expect(submissions.length).toBeGreaterThan(10);
        expect(submissionsIn(eventsUntil(createTimeline(run), millis(70)))).toEqual(submissions);
        expect(submissionsIn(eventsUntil(createMysqlTimeline(run), millis(70)))).toEqual(
          submissions,
        );
      }),
      { numRuns: 12 },
    );
  });

  it('matches each MySQL commit with exactly one Aurora commit', () => {
    const { aurora, mysql } = readBothHistories(runOf('first-write'), millis(600));
    const keys = new Map(aurora.all.map(({ txn }) => [aurora.keyOf(txn), txn]));
    expect(mysql.all.length).toBeGreaterThan(100);
    expect(new Set(mysql.all.map(({ key }) => key)).size).toBe(mysql.all.length);
    for (const commit of mysql.all) {
      expect(keys.has(commit.key)).toBe(true);
      expect(mysql.findByKey(commit.key!)).toBe(commit);
      expect(commit.text).toMatch(/^(UPDATE|INSERT|DELETE)/);
    }
    // MySQL falls behind and numbers transactions as it starts them, so its transaction IDs differ
    // from Aurora's.
    expect(mysql.all.length).toBeLessThan(aurora.all.length);
    expect(mysql.all.some(({ key, txn }) => keys.get(key) !== txn)).toBe(true);
  });

  it('keys a multi-statement transaction by its last statement', () => {
    const begin = { kind: 'begin' } as const;
    const commit = { kind: 'commit' } as const;
    const update = (id: number): Statement => ({
      kind: 'update',
      table: { database: 'shop', table: 'orders' },
      set: [{ column: 'item', value: 'pen' }],
      where: [{ column: 'id', is: '=', value: id }],
    });
    const sql: Act = {
      op: 'sql',
      session: 101,
      endpoint: 'cluster',
      text: '',
      statements: [begin, update(1_010), update(1_020), commit, update(1_030)],
    };
    const { aurora, mysql } = readBothHistories(runOf('quiet', [[5, sql]]), millis(300));
    const keys = aurora.all.map(({ txn }) => aurora.keyOf(txn));
    expect(keys).toEqual(mysql.all.map(({ key }) => key));
    expect(keys.map((key) => key?.split(' ').at(-1))).toEqual(['3', '4']);
    expect(mysql.all.map(({ text }) => text)[0]).toBe('COMMIT');
  });

  it('keeps commit keys distinct after a crash and restart', () => {
    const acts: readonly (readonly [number, Act])[] = [
      [200, { op: 'crash', target: 'W' }],
      [260, { op: 'restore', target: 'W' }],
    ];
    const { aurora, mysql } = readBothHistories(runOf('no-replicas', acts), seconds(3));
    expect(aurora.all.at(-1)?.queuedUs).toBeGreaterThan(millis(400));
    expect(mysql.recoveries).toHaveLength(1);
    const late = mysql.all.filter(({ queuedUs }) => queuedUs > millis(400));
    expect(late.length).toBeGreaterThan(20);
    expect(new Set(late.map(({ key }) => key)).size).toBe(late.length);
  });
});

describe('a history that starts mid-run', () => {
  /**
   * Reads the first 300 ms into two histories: one from the start, and one that skips the first 100
   * events.
   */
  function readFullAndPartial<S extends SystemTypes, R extends { read(event: SimEvent<S>): void }>(
    timeline: Timeline<S>,
    createHistory: () => R,
  ): readonly [full: R, partial: R] {
    const [full, partial] = [createHistory(), createHistory()];
    for (const event of eventsUntil(timeline, millis(300))) {
      full.read(event);
      if (event.count > 100) partial.read(event);
    }
    return [full, partial];
  }

  it.each([
    [
      'Aurora',
      () =>
        readFullAndPartial(createTimeline(runOf('first-write')), () => new AuroraCommitHistory()),
    ],
    [
      'mirrored MySQL',
      () =>
        readFullAndPartial(
          createMysqlTimeline(runOf('first-write')),
          () => new MysqlCommitHistory(),
        ),
    ],
  ] as const)('is marked as incomplete for %s', (_, read) => {
    const [full, partial] = read();
    expect(partial.all.length).toBeGreaterThan(0);
    expect([full.isComplete, partial.isComplete]).toEqual([true, false]);
  });
});

describe('the commit path of mirrored MySQL', () => {
  it('consists of consecutive hops from the start of the group commit to the acknowledgment', () => {
    const { mysql } = readBothHistories(runOf('first-write'), millis(400));
    for (const { groupStartUs, queuedUs, returnedUs, waitedUs, path } of mysql.all) {
      expect(path.map(({ block }) => block)).toEqual(['redo', 'binlog']);
      const hops = path.flatMap((write) => write.hops);
      expect(hops).toHaveLength(12);
      expect(hops[0]!.fromUs).toBe(groupStartUs);
      expect(groupStartUs).toBeGreaterThanOrEqual(queuedUs);
      for (const [i, { toUs }] of hops.slice(0, -1).entries())
        expect(hops[i + 1]!.fromUs).toBe(toUs);
      expect(hops.at(-1)!.toUs).toBe(returnedUs);
      expect(returnedUs - queuedUs).toBe(waitedUs);
    }
  });
});
