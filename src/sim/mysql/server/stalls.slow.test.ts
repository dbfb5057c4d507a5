import { expect, it } from 'vitest';
import { begin, select } from '../../database/database-harness.testkit.ts';
import {
  BASELINE_TEST_CONFIG,
  createBaselineTimeline,
  notesOfType,
  notesUntil,
  seconds,
  valueAtPermille,
} from '../baseline.testkit.ts';

const BUSY = { ...BASELINE_TEST_CONFIG.workload, perSecond: 3_000 };

it('a full redo log stalls writes until a checkpoint frees space', () => {
  const timeline = createBaselineTimeline({ logCapacity: 200, connections: 32, workload: BUSY });
  const kinds = new Map<string, number>();
  for (const [{ type }] of notesUntil(timeline, seconds(1)))
    kinds.set(type, (kinds.get(type) ?? 0) + 1);
  expect(kinds.get('log-full')).toBeGreaterThan(100);
  expect(kinds.get('log-free')).toBeGreaterThan(10);
  expect(kinds.get('commit-returned')).toBeGreaterThan(800);
});

it('a mini-transaction larger than the redo log is accepted when the log is empty', () => {
  const commits = notesOfType(
    createBaselineTimeline({ logCapacity: 1 }),
    seconds(2),
    'commit-returned',
  );
  expect(commits.length).toBeGreaterThan(20);
});

it('an open read view stalls commits only if undo cannot grow', () => {
  const read = { op: 'sql', session: 101, statements: [begin, select()], text: '' } as const;
  const lateCommits = (undoLimit: number): number => {
    const timeline = createBaselineTimeline({ groups: 1, pagesPerGroup: 31, undoLimit }, [
      [1_000, read],
    ]);
    return notesOfType(timeline, seconds(1), 'commit-returned').filter(({ atUs }) => atUs > 500_000)
      .length;
  };
  expect(lateCommits(0)).toBe(0);
  expect(lateCommits(BASELINE_TEST_CONFIG.undoLimit)).toBeGreaterThan(100);
});

it('a cache full of dirty pages makes reads wait for page flushes', () => {
  const workload = {
    ...BASELINE_TEST_CONFIG.workload,
    readPermille: 500,
    statementsPerTransaction: 4,
  };
  const small = createBaselineTimeline({ cachePages: 16, workload });
  const large = createBaselineTimeline({ cachePages: 64, workload });
  expect(notesOfType(small, seconds(1), 'cache-full').length).toBeGreaterThan(50);
  expect(notesOfType(large, seconds(1), 'cache-full')).toEqual([]);
});

it('group commit needs fewer I/Os per commit at a higher commit rate', () => {
  const iosPerCommit = (perSecond: number): number => {
    const workload = { ...BASELINE_TEST_CONFIG.workload, perSecond };
    const timeline = createBaselineTimeline({ connections: 64, workload });
    let ios = 0;
    let commits = 0;
    for (const [note] of notesUntil(timeline, seconds(1))) {
      if (note.type === 'write-begun' && (note.block === 'redo' || note.block === 'binlog'))
        ios += note.ios;
      if (note.type === 'commit-returned') commits++;
    }
    return ios / commits;
  };
  expect(iosPerCommit(20)).toBeGreaterThan(1.9);
  expect(iosPerCommit(3_000)).toBeLessThan(0.5);
});

it('a commit waits for two mirrored writes in sequence: the redo log, then the binlog', () => {
  const workload = { ...BASELINE_TEST_CONFIG.workload, perSecond: 20 };
  const waits = notesOfType(createBaselineTimeline({ workload }), seconds(20), 'commit-returned')
    .map(({ waitedUs }) => waitedUs)
    .toSorted((a, b) => a - b);
  expect(Math.abs(valueAtPermille(waits, 500) / (2 * 3_790) - 1)).toBeLessThan(0.1);
});

it('a low IOPS limit queues writes and raises the p99 commit latency', () => {
  const p99 = (iops: number): number => {
    const timeline = createBaselineTimeline({
      iops,
      workload: { ...BASELINE_TEST_CONFIG.workload, perSecond: 800 },
    });
    const waits = notesOfType(timeline, seconds(2), 'commit-returned').map(
      ({ waitedUs }) => waitedUs,
    );
    return valueAtPermille(
      waits.toSorted((a, b) => a - b),
      990,
    );
  };
  expect(p99(600)).toBeGreaterThan(2 * p99(30_000));
}, 60_000);
