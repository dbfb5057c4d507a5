import { expect, it } from 'vitest';
import { begin, commit, selectOrders } from '../integration/faults.testkit.ts';
import { actAt, sqlAct, TestCluster, testConfig } from '../integration/test-cluster.testkit.ts';
import { type ReplicaStatus, replicaStatusOf } from './replica-status.ts';

const statusOf = (cluster: TestCluster, id = 'R1'): ReplicaStatus =>
  replicaStatusOf(cluster.replica(id), cluster.kernel.position.timeUs);

it('a replica reports its LSNs, lag and stream rate', () => {
  const cluster = new TestCluster(testConfig({ workload: { perSecond: 500, readPermille: 0 } }));
  cluster.runTo(3_000);
  const status = statusOf(cluster);
  expect(status.currentReadLsn).toBe(cluster.replica('R1').vdl);
  expect(status.durableLsn).toBeGreaterThanOrEqual(status.currentReadLsn);
  expect(status.highestReceivedLsn).toBeGreaterThanOrEqual(status.durableLsn);
  expect(status.oldestReadViewLsn).toBeLessThanOrEqual(status.currentReadLsn);
  // A record is applied only after the acks from other AZs reach the writer and the new VDL reaches
  // the replica.
  expect(status.replayUs).toBeGreaterThan(300);
  expect(status.replayUs).toBeLessThan(5_000);
  expect(status.lagUs).toBeGreaterThan(100);
  // The workload runs about 500 transactions per second, each with three records totaling a few
  // hundred bytes.
  expect(status.streamKibPerSecond).toBeGreaterThan(50);
  expect(status.streamKibPerSecond).toBeLessThan(400);
});

it('the stream rate drops to zero when the writer is idle', () => {
  const cluster = new TestCluster(testConfig({ workload: { perSecond: 500 } }), [
    actAt(2_000, { op: 'workload', workload: { ...testConfig().workload, on: false } }),
  ]);
  cluster.runTo(1_900);
  expect(statusOf(cluster).streamKibPerSecond).toBeGreaterThan(0);
  cluster.runTo(9_000);
  expect(statusOf(cluster).streamKibPerSecond).toBe(0);
});

it('an open transaction counts as active and holds the oldest read view until it ends', () => {
  const cluster = new TestCluster(testConfig(), [
    actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
    actAt(500, sqlAct(101, [commit], 'R1')),
  ]);
  cluster.runTo(400);
  const { activeTransactions, oldestReadViewLsn, currentReadLsn } = statusOf(cluster);
  expect(activeTransactions).toBe(1);
  expect(oldestReadViewLsn).toBeLessThan(currentReadLsn - 50);
  cluster.runTo(600);
  expect(statusOf(cluster).activeTransactions).toBe(0);
});

it('a replica notes each commit once, before any read view includes it', () => {
  const cluster = new TestCluster(testConfig({ replicas: 1, workload: { readPermille: 0 } }));
  const noticed = new Set<number>();
  let readViewLsn = 0;
  cluster.watch(({ notes }) => {
    for (const note of notes) {
      if (note.type === 'commit-noticed') {
        expect(noticed.has(note.lsn)).toBe(false);
        expect(note.lsn).toBeGreaterThan(readViewLsn);
        noticed.add(note.lsn);
      }
      if (note.type === 'read-view') readViewLsn = note.to;
    }
  });
  cluster.runTo(500);
  const returned = cluster.notesOf('commit-returned').filter(({ lsn }) => lsn <= readViewLsn);
  expect(returned.length).toBeGreaterThan(100);
  for (const { lsn } of returned) expect(noticed.has(lsn)).toBe(true);
});
