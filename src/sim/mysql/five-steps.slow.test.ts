import { describe, expect, it } from 'vitest';
import type { BaselineAct } from './act.ts';
import {
  createBaselineTimeline,
  notesOfType,
  notesUntil,
  seconds,
  valueAtPermille,
} from './baseline.testkit.ts';

const ONE_AT_A_TIME = {
  on: true,
  perSecond: 20,
  readPermille: 0,
  skewPermille: 0,
  statementsPerTransaction: 1,
};

const redoWriteLatenciesUs = (
  overrides: Parameters<typeof createBaselineTimeline>[0],
  acts: readonly (readonly [number, BaselineAct])[] = [],
  untilUs = seconds(500),
): readonly number[] =>
  notesOfType(
    createBaselineTimeline({ source: 'records', workload: ONE_AT_A_TIME, ...overrides }, acts),
    untilUs,
    'write-done',
  )
    .filter(({ block }) => block === 'redo')
    .map(({ tookUs }) => tookUs)
    .toSorted((a, b) => a - b);

describe('a mirrored block write', () => {
  // The reference values are the p50, p90, p99 and p99.9, in microseconds, of 200,000 independent
  // samples of the same hops.
  it.each([
    ['healthy', {}, [3_790, 5_270, 7_080, 9_060]],
    ['1% of block I/Os delayed by 20 ms', { tailPpm: 10_000 }, [3_840, 5_650, 24_500, 27_100]],
    ['5% of block I/Os delayed by 20 ms', { tailPpm: 50_000 }, [4_080, 23_800, 43_400, 45_900]],
  ] as const)(
    'takes the sum of its hop latencies: %s',
    (_, overrides, reference) => {
      const latenciesUs = redoWriteLatenciesUs({ tailUs: 20_000, ...overrides });
      expect(latenciesUs.length).toBeGreaterThan(9_900);
      const quantilesUs = [500, 900, 990, 999].map((permille) =>
        valueAtPermille(latenciesUs, permille),
      );
      quantilesUs.forEach((us, i) => {
        // The p99.9 depends on only 10 of the 10,000 writes, so it gets a wider tolerance.
        expect(Math.abs(us / reference[i]! - 1)).toBeLessThan(i === 3 ? 0.1 : 0.035);
      });
    },
    60_000,
  );

  it('runs its steps in sequence, each starting when the previous one ends', () => {
    const writes = notesOfType(createBaselineTimeline({}), seconds(1), 'write-done');
    expect(writes.length).toBeGreaterThan(100);
    for (const { hops, tookUs, atUs } of writes) {
      expect(hops.map(({ step }) => step)).toEqual([
        'volume',
        'mirror',
        'to standby',
        'standby volume',
        'standby mirror',
        'ack',
      ]);
      hops.slice(1).forEach(({ fromUs }, i) => {
        expect(fromUs).toBe(hops[i]?.toUs);
      });
      expect(atUs - (hops[0]?.fromUs ?? 0)).toBe(tookUs);
    }
  });

  it.each(['ebsA', 'mirrorA', 'ebsB', 'mirrorB'] as const)(
    'waits for its slowest volume: a tenfold slowdown of %s more than doubles the median latency',
    (target) => {
      const slow = redoWriteLatenciesUs({}, [[0, { op: 'slow', target, on: true }]], seconds(30));
      expect(valueAtPermille(slow, 500)).toBeGreaterThan(2 * 3_790);
    },
    60_000,
  );

  it('stalls while any of the four volumes is down, and resumes when the volume restarts', () => {
    for (const target of ['ebsA', 'mirrorA', 'ebsB', 'mirrorB']) {
      const notes = notesOfType(
        createBaselineTimeline({}, [
          [seconds(1), { op: 'crash', target }],
          [seconds(2), { op: 'restore', target }],
        ]),
        seconds(3),
        'commit-returned',
      );
      const during = notes.filter(({ atUs }) => atUs > 1_020_000 && atUs < seconds(2));
      expect(during).toEqual([]);
      expect(notes.some(({ atUs }) => atUs > seconds(2))).toBe(true);
    }
  }, 60_000);
});

it('writes every kind of block and counts each byte once', () => {
  const timeline = createBaselineTimeline({}, [
    [
      0,
      {
        op: 'sql',
        session: 101,
        text: '',
        statements: [
          {
            kind: 'create-table',
            name: { database: 'shop', table: 'notes' },
            columns: [{ name: 'id', type: { kind: 'bigint' }, notNull: true }],
            primaryKey: 'id',
            ifMissing: false,
          },
        ],
      },
    ],
  ]);
  const sums = new Map<string, number>();
  for (const { block, bytes } of notesOfType(timeline, seconds(2), 'write-begun'))
    sums.set(block, (sums.get(block) ?? 0) + bytes);
  expect([...sums.keys()].toSorted()).toEqual([
    'binlog',
    'checkpoint',
    'double-write',
    'metadata',
    'page',
    'redo',
  ]);
  for (const bytes of sums.values()) expect(bytes).toBeGreaterThan(0);
});

it('writes a page in place only after its double-write is on all four volumes', () => {
  const steps: string[] = [];
  for (const [note] of notesUntil(createBaselineTimeline({}), seconds(2))) {
    if (note.type === 'flush-begun') steps.push('flush');
    else if (note.type === 'write-done' && note.block === 'double-write') steps.push('doubled');
    else if (note.type === 'write-begun' && note.block === 'page') steps.push('page');
  }
  expect(steps.filter((step) => step === 'doubled').length).toBeGreaterThan(5);
  expect(steps.join(' ')).toMatch(/^(flush doubled( page)+ ?)+(flush)?$/);
});
