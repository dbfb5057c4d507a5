import { describe, expect, it, vi } from 'vitest';
import type { Act } from '../intervention.ts';
import {
  actAt,
  idleConfig,
  TestCluster,
  type TimestampedNote,
  testConfig,
} from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const actOnHosts = (op: 'crash' | 'restore', ms: number, hosts: readonly string[]) =>
  hosts.map((target) => actAt(ms, { op, target } as Act));

const ZONE_C = ['C1', 'C2', 'C3', 'C4'];
const ZONES_B_AND_C = ['B1', 'B2', 'B3', 'B4', ...ZONE_C];

/** Failure detection is off, so the control plane replaces no segments. */
const config = testConfig({
  replicas: 1,
  detection: { ...testConfig().detection, on: false },
  workload: { perSecond: 300 },
});

const groupsOf = (notes: readonly TimestampedNote[]): readonly number[] =>
  notes.map((note) => ('group' in note ? (note.group as number) : -1));

describe('a volume that loses one AZ plus one storage node', () => {
  const testCluster = new TestCluster(config, [
    ...actOnHosts('crash', 300, [...ZONE_C, 'B1']),
    ...actOnHosts('restore', 2_000, [...ZONE_C, 'B1']),
  ]);

  it('stalls writes and reports which groups lost their write quorum', () => {
    testCluster.runTo(1_900);
    const lost = groupsOf(testCluster.notesOf('write-quorum-lost')).toSorted();
    expect(lost).toEqual([0, 2]);
    for (const { heard } of testCluster.notesOf('write-quorum-lost')) expect(heard).toHaveLength(3);
    expect(testCluster.notesOf('read-quorum-lost')).toEqual([]);
    const lastCommit = testCluster.notesOf('commit-returned').at(-1)!;
    expect(lastCommit.atUs).toBeLessThan(500_000);
  });

  it('resumes writes when the segments are restored', () => {
    testCluster.runTo(4_000);
    expect(groupsOf(testCluster.notesOf('write-quorum-regained')).toSorted()).toEqual([0, 2]);
    for (const { waitedUs } of testCluster.notesOf('write-quorum-regained'))
      expect(waitedUs).toBeGreaterThan(1_000_000);
    const late = testCluster.notesOf('commit-returned').filter(({ atUs }) => atUs > 3_000_000);
    expect(late.length).toBeGreaterThan(100);
    expect(testCluster.writer.stuckGroups).toEqual([]);
  });
});

describe('a volume with two segments left in each group', () => {
  it('also loses its read quorum until more segments are restored', () => {
    const testCluster = new TestCluster(config, [
      ...actOnHosts('crash', 300, ZONES_B_AND_C),
      ...actOnHosts('restore', 1_500, ['B1', 'B2', 'B3', 'B4']),
      ...actOnHosts('restore', 3_000, ZONE_C),
    ]);
    testCluster.runTo(1_450);
    const reads = new Set(groupsOf(testCluster.notesOf('read-quorum-lost')));
    expect(reads).toEqual(new Set(groupsOf(testCluster.notesOf('write-quorum-lost'))));
    expect(reads.size).toBeGreaterThan(1);
    testCluster.runTo(2_900);
    expect(new Set(groupsOf(testCluster.notesOf('read-quorum-regained')))).toEqual(reads);
    testCluster.runTo(4_500);
    expect(new Set(groupsOf(testCluster.notesOf('write-quorum-regained')))).toEqual(reads);
    const { volume, prevVolumeLsn } = testCluster.writer;
    expect(prevVolumeLsn - volume.vdl).toBeLessThan(100);
  });
});

describe('a healthy volume', () => {
  it('reports no quorum loss, even on a lossy network', () => {
    const testCluster = new TestCluster(
      testConfig({ lossPpm: 50_000, workload: { perSecond: 400 } }),
    ).runTo(2_000);
    expect(testCluster.notesOf('write-quorum-lost')).toEqual([]);
    const idle = new TestCluster(idleConfig(), actOnHosts('crash', 10, ZONES_B_AND_C)).runTo(2_000);
    expect(idle.notesOf('write-quorum-lost')).toEqual([]);
  });
});
