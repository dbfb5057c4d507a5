import { describe, expect, it } from 'vitest';
import { FAST_DETECTION } from './charts-instances.testkit.ts';
import { actAt, TestCluster, testConfig } from './test-cluster.testkit.ts';

describe('a writer that crashes and is restored', () => {
  it('goes through each recovery phase and opens the volume in the next epoch, above the truncation range', () => {
    const cluster = new TestCluster(testConfig(), [
      actAt(200, { op: 'crash', target: 'W' }),
      actAt(300, { op: 'restore', target: 'W' }),
    ]).runTo(1_000);
    expect(cluster.notesOf('recovery').map(({ phase }) => phase)).toEqual([
      'claiming',
      'polling',
      'truncating',
      'completing',
      'opening',
    ]);
    const [found] = cluster.notesOf('recovery-points');
    const [range] = cluster.notesOf('range-recorded');
    const [opened] = cluster.notesOf('volume-opened');
    expect(range).toMatchObject({ epoch: 2, above: found!.vdl, upTo: found!.vdl + 1_000 });
    expect(opened).toMatchObject({ epoch: 2, vdl: range!.upTo, next: range!.upTo + 1 });
    const acked = cluster.notesOf('commit-returned').filter(({ atUs }) => atUs < 300_000);
    expect(Math.max(...acked.map(({ lsn }) => lsn))).toBeLessThanOrEqual(found!.vdl);
    const after = cluster.notesOf('commit-returned').filter(({ atUs }) => atUs > opened!.atUs);
    expect(after.length).toBeGreaterThan(100);
    expect([cluster.stateOf('W'), cluster.stateOf('R1')]).toEqual(['open', 'following']);
  });
});

describe('a writer that stops sending heartbeats', () => {
  it('is replaced by the first replica, and rejoins as a replica when it is restored', () => {
    const cluster = new TestCluster(testConfig({ detection: FAST_DETECTION }), [
      actAt(200, { op: 'crash', target: 'W' }),
      actAt(2_300, { op: 'restore', target: 'W' }),
    ]).runTo(3_000);
    expect(cluster.notesOf('failover').map(({ step }) => step)).toEqual([
      'detecting',
      'electing',
      'promoting',
      'reconnecting',
      'done',
    ]);
    expect(['W', 'R1', 'R2'].map((id) => cluster.stateOf(id))).toEqual([
      'following',
      'open',
      'following',
    ]);
    expect(cluster.notesOf('endpoint')).toMatchObject([{ writer: 'R1', epoch: 2 }]);
    const found = cluster.notesOf('reconnect').filter(({ state }) => state === 'found');
    expect(found.map(({ endpoint }) => endpoint)).toEqual(['R1', 'R1', 'R1', 'R1']);
    const later = cluster.notesOf('commit-returned').filter(({ atUs }) => atUs > 1_500_000);
    expect(later.length).toBeGreaterThan(200);
  });
});
