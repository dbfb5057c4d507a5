import { expect, it } from 'vitest';
import { begin, commit, selectOrders } from '../integration/faults.testkit.ts';
import { actAt, sqlAct, TestCluster, testConfig } from '../integration/test-cluster.testkit.ts';
import { type ReplicaStatus, replicaStatusOf } from './replica-status.ts';

const statusIn = (trial: TestCluster, id = 'R1'): ReplicaStatus =>
  replicaStatusOf(trial.replica(id), trial.kernel.position.timeUs);

it('a replica tells how far it is, how late, and how fast its stream comes', () => {
  const trial = new TestCluster(testConfig({ workload: { perSecond: 500, readPermille: 0 } }));
  trial.runTo(3_000);
  const status = statusIn(trial);
  expect(status.currentReadLsn).toBe(trial.replica('R1').vdl);
  expect(status.durableLsn).toBeGreaterThanOrEqual(status.currentReadLsn);
  expect(status.highestReceivedLsn).toBeGreaterThanOrEqual(status.durableLsn);
  expect(status.oldestReadViewLsn).toBeLessThanOrEqual(status.currentReadLsn);
  // The record waits for acknowledgements in other zones, and the notice of VDL for one hop more.
  expect(status.replayUs).toBeGreaterThan(300);
  expect(status.replayUs).toBeLessThan(5_000);
  expect(status.lagUs).toBeGreaterThan(100);
  // Some 500 transactions a second of three records, a few hundred bytes.
  expect(status.streamKibPerSecond).toBeGreaterThan(50);
  expect(status.streamKibPerSecond).toBeLessThan(400);
});

it('a stream that has fallen silent has no speed', () => {
  const trial = new TestCluster(testConfig({ workload: { perSecond: 500 } }), [
    actAt(2_000, { op: 'workload', workload: { ...testConfig().workload, on: false } }),
  ]);
  trial.runTo(1_900);
  expect(statusIn(trial).streamKibPerSecond).toBeGreaterThan(0);
  trial.runTo(9_000);
  expect(statusIn(trial).streamKibPerSecond).toBe(0);
});

it('a transaction counts as active until it ends, and its view as the oldest', () => {
  const trial = new TestCluster(testConfig(), [
    actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
    actAt(500, sqlAct(101, [commit], 'R1')),
  ]);
  trial.runTo(400);
  const { activeTransactions, oldestReadViewLsn, currentReadLsn } = statusIn(trial);
  expect(activeTransactions).toBe(1);
  expect(oldestReadViewLsn).toBeLessThan(currentReadLsn - 50);
  trial.runTo(600);
  expect(statusIn(trial).activeTransactions).toBe(0);
});

it('each commit is noticed once, and before a read view includes it', () => {
  const trial = new TestCluster(testConfig({ replicas: 1, workload: { readPermille: 0 } }));
  const noticed = new Set<number>();
  let behind = 0;
  trial.watch(({ notes }) => {
    for (const note of notes) {
      if (note.type === 'commit-noticed') {
        expect(noticed.has(note.lsn)).toBe(false);
        expect(note.lsn).toBeGreaterThan(behind);
        noticed.add(note.lsn);
      }
      if (note.type === 'read-view') behind = note.to;
    }
  });
  trial.runTo(500);
  const returned = trial.notesOf('commit-returned').filter(({ lsn }) => lsn <= behind);
  expect(returned.length).toBeGreaterThan(100);
  for (const { lsn } of returned) expect(noticed.has(lsn)).toBe(true);
});
