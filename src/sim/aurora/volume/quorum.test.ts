import { describe, expect, it, vi } from 'vitest';
import { selectOrders } from '../integration/faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  rawLogConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import type { Intervention } from '../intervention.ts';
import { BATCH_SEND_US } from '../writer/writer-sender.ts';
import { SLOTS } from './topology.ts';

vi.setConfig({ testTimeout: 60_000 });

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/** Returns a config with a write-only workload, so that any wait is caused by storage. */
const writeOnlyConfig = (changes: ConfigOverrides = {}) =>
  testConfig({ ...changes, workload: { perSecond: 200, readPermille: 0, ...changes.workload } });

/**
 * Two hosts in AZ A that together hold one segment of every group. Crashing them along with AZ C is
 * an AZ+1 failure.
 */
const EXTRA_HOSTS = ['A1', 'A3'];
const azPlusOneFailure: readonly Intervention[] = [
  actAt(100, { op: 'crash-zone', az: 'C' }),
  ...EXTRA_HOSTS.map((target) => actAt(100, { op: 'crash', target })),
];
const restoreExtraHosts = (ms: number): readonly Intervention[] =>
  EXTRA_HOSTS.map((target) => actAt(ms, { op: 'restore', target }));

describe('the 4/6 write quorum', () => {
  it('keeps committing after an Availability Zone fails', () => {
    const cluster = new TestCluster(writeOnlyConfig(), [
      actAt(100, { op: 'crash-zone', az: 'C' }),
    ]).runTo(400);
    const queued = cluster.notesOf('commit-queued').filter(({ atUs }) => atUs < 390_000);
    const returned = new Set(cluster.notesOf('commit-returned').map(({ txn }) => txn));
    expect(queued.length).toBeGreaterThan(50);
    expect(queued.filter(({ txn }) => !returned.has(txn))).toEqual([]);
  });

  it('blocks commits after an AZ+1 failure, serves reads, and stalls at the LSN allocation limit', () => {
    const reads = Array.from({ length: 8 }, (_, i) =>
      actAt(
        160 + 20 * i,
        sqlAct(110 + i, [selectOrders(1_000 + 150 * i)], i % 2 === 0 ? 'W' : 'R1'),
      ),
    );
    const cluster = new TestCluster(
      writeOnlyConfig({
        allocationLimit: 20,
        cachePages: 16,
        connections: 12,
        workload: { skewPermille: 0 },
      }),
      [...azPlusOneFailure, ...reads],
    ).runTo(110);
    const { vdl } = cluster.writer.volume;
    cluster.runTo(400);
    expect(cluster.writer.volume.vdl).toBe(vdl);
    expect(cluster.notesOf('commit-returned').filter(({ atUs }) => atUs > 105_000)).toEqual([]);
    expect(cluster.writer.commits.length).toBeGreaterThan(0);
    const stalls = cluster.notesOf('allocation-stalled');
    expect(stalls.length).toBeGreaterThan(0);
    for (const { wanted, limit } of stalls) expect(wanted).toBeGreaterThan(limit);
    const replies = cluster.notesOf('replied').filter(({ session }) => session >= 110);
    expect(replies.map(({ rows }) => rows)).toEqual(replies.map(() => 1));
    expect(new Set(replies.map(({ instance }) => instance))).toEqual(new Set(['W', 'R1']));
    expect(
      cluster.notesOf('page-admitted').filter(({ atUs }) => atUs > 160_000).length,
    ).toBeGreaterThan(0);
  });

  it('completes every waiting commit once a fourth segment is back', () => {
    const cluster = new TestCluster(writeOnlyConfig({ allocationLimit: 20, connections: 12 }), [
      ...azPlusOneFailure,
      ...restoreExtraHosts(400),
    ]).runTo(399);
    const waiting = [...cluster.writer.commits].map(({ txn }) => txn);
    expect(waiting.length).toBeGreaterThan(0);
    cluster.runTo(900);
    const returned = new Set(cluster.notesOf('commit-returned').map(({ txn }) => txn));
    expect(waiting.filter((txn) => !returned.has(txn))).toEqual([]);
    expect(cluster.notesOf('allocation-resumed').length).toBeGreaterThan(0);
    expect(cluster.notesOf('commit-returned').some(({ atUs }) => atUs > 800_000)).toBe(true);
  });

  it('masks the latency of a node that is ten times slower', () => {
    const waits = (acts: readonly Intervention[]): number =>
      median(
        new TestCluster(writeOnlyConfig({ workload: { perSecond: 400 } }), acts)
          .runTo(500)
          .notesOf('commit-returned')
          .map(({ waitedUs }) => waitedUs),
      );
    const slow = waits([actAt(0, { op: 'slow', target: 'C1', on: true })]);
    expect(Math.abs(slow / waits([]) - 1)).toBeLessThan(0.15);
  });
});

describe('a write batch', () => {
  it('is sent only to the six segments of its group', () => {
    const cluster = new TestCluster(testConfig());
    let batches = 0;
    cluster.watch(({ envelope, sent }) => {
      const written = sent.filter(({ type }) => type === 'WRITE');
      if (envelope.type !== 'FLUSH') expect(written).toEqual([]);
      else {
        const { group } = envelope.message;
        expect(sent.map(({ to }) => to)).toEqual(SLOTS.map((slot) => `${group}/${slot}`));
        expect(new Set(written.map(({ message }) => message)).size).toBe(1);
        batches++;
      }
    });
    cluster.runTo(150);
    expect(batches).toBeGreaterThan(40);
    expect(cluster.notesOf('batch-sent').length).toBe(batches);
  });

  it('includes records issued while it is queued, but never waits to fill up', () => {
    const cluster = new TestCluster(writeOnlyConfig({ workload: { perSecond: 4_000 } }));
    const waits: number[] = [];
    cluster.watch(({ timeUs, envelope }) => {
      if (envelope.type === 'FLUSH') waits.push(timeUs - envelope.sentUs);
    });
    cluster.runTo(100);
    const sent = cluster.notesOf('batch-sent');
    expect(Math.max(...sent.map(({ count }) => count))).toBeGreaterThan(4);
    // In the worst case, a batch is queued at the sender behind batches for all four groups.
    const longestUs = 4 * BATCH_SEND_US + 500;
    expect(Math.max(...waits)).toBeLessThan(longestUs);
    const issuedAtByLsn = new Map(
      cluster
        .notesOf('mtr-closed')
        .flatMap(({ records, atUs }) => records.map(({ lsn }) => [lsn, atUs])),
    );
    for (const { first, atUs } of sent)
      expect(atUs - (issuedAtByLsn.get(first) ?? 0)).toBeLessThan(longestUs);
  });

  it('is resent until it is durable if no segment received it', () => {
    const cluster = new TestCluster(rawLogConfig({ workload: { perSecond: 50 } }), [
      actAt(100, { op: 'isolate', target: 'W', on: true }),
      actAt(1_000, { op: 'isolate', target: 'W', on: false }),
      actAt(1_000, { op: 'workload', workload: { ...testConfig().workload, on: false } }),
    ]).runTo(999);
    expect(cluster.writer.volume.vdl).toBeLessThan(cluster.writer.prevVolumeLsn);
    cluster.runTo(1_500);
    expect(cluster.writer.volume.vdl).toBe(cluster.writer.prevVolumeLsn);
    const { vdl } = cluster.writer.volume;
    const batches = cluster.notesOf('batch-sent').length;
    cluster.runTo(5_000);
    expect(cluster.notesOf('batch-sent').length).toBe(batches);
    expect(SLOTS.map((slot) => cluster.segment(`0/${slot}`).scl)).toEqual(SLOTS.map(() => vdl));
  });
});

describe('replicas and commits', () => {
  it('commits return at the same microsecond when all replicas are isolated', () => {
    const isolation = ['R1', 'R2'].map((target) => actAt(20, { op: 'isolate', target, on: true }));
    const returned = (acts: readonly Intervention[]) =>
      new TestCluster(writeOnlyConfig(), acts).runTo(300).notesOf('commit-returned');
    const withoutReplicas = returned(isolation);
    expect(withoutReplicas.length).toBeGreaterThan(40);
    expect(withoutReplicas).toEqual(returned([]));
  });
});

describe('two runs that differ only in their interventions', () => {
  /**
   * Returns the delay and loss of every message, keyed by sender, receiver, type and sequence
   * number.
   */
  function messageOutcomes(acts: readonly Intervention[]): ReadonlyMap<string, string> {
    const ordinals = new Map<string, number>();
    const seen = new Map<string, string>();
    const cluster = new TestCluster(
      testConfig({ lossPpm: 20_000, tailPpm: 10_000, tailUs: 20_000 }),
      acts,
    );
    cluster.watch(({ sent }) => {
      for (const { from, to, type, atUs, sentUs, lost } of sent) {
        const link = `${from} ${to} ${type}`;
        const ordinal = ordinals.get(link) ?? 0;
        ordinals.set(link, ordinal + 1);
        seen.set(`${link} ${ordinal}`, `${atUs - sentUs} ${lost}`);
      }
    });
    cluster.runTo(400);
    return seen;
  }

  it('give the n-th message of a type on a link the same delay and loss', () => {
    const one = messageOutcomes([]);
    const other = messageOutcomes([
      actAt(120, { op: 'crash', target: 'C3' }),
      actAt(150, { op: 'write', count: 3 }),
    ]);
    const common = [...one].filter(([key]) => other.has(key));
    expect(common.filter(([key, outcome]) => other.get(key) !== outcome)).toEqual([]);
    expect(common.length).toBeGreaterThan(2_000);
    expect(common.filter(([, outcome]) => outcome.endsWith('network')).length).toBeGreaterThan(20);
    expect([...one.keys()].filter((key) => !other.has(key)).length).toBeGreaterThan(20);
  });
});
