import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { SLOTS } from '../volume/topology.ts';
import { actAt, rawLogConfig, TestCluster, testConfig } from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const stopWorkload = { op: 'workload', workload: { ...testConfig().workload, on: false } } as const;

describe('gossip', () => {
  it('fills gaps left by lost messages without a resend from the writer', () => {
    const cluster = new TestCluster(
      rawLogConfig({ lossPpm: 50_000, workload: { perSecond: 200 } }),
      [actAt(300, { op: 'loss', ppm: 0 }), actAt(300, stopWorkload)],
    );
    attachChecker(cluster);
    cluster.runTo(300);
    expect(cluster.notesOf('gap-found').length).toBeGreaterThan(3);
    expect(new Set(SLOTS.map((slot) => cluster.segment(`0/${slot}`).scl)).size).toBeGreaterThan(1);
    expect(
      cluster.runUntil(
        () =>
          SLOTS.every((slot) => cluster.segment(`0/${slot}`).scl === cluster.writer.prevVolumeLsn),
        5,
      ),
    ).toBe(true);
    const filled = cluster.notesOf('gossip-filled');
    expect(filled.length).toBeGreaterThan(3);
    expect(filled.every(({ byBlocks }) => !byBlocks)).toBe(true);
  });

  it('stops once all six segments are complete', () => {
    const lossy = rawLogConfig({ lossPpm: 50_000, workload: { perSecond: 100 } });
    const cluster = new TestCluster(lossy, [actAt(200, stopWorkload)]).runTo(2_000);
    const requestCount = cluster.notesOf('gossip-asked').length;
    expect(requestCount).toBeGreaterThan(0);
    cluster.runTo(10_000);
    expect(cluster.notesOf('gossip-asked').length).toBe(requestCount);
  });
});

describe('a restored storage node', () => {
  it('restarts, comes up, and its segments catch up until they are complete', () => {
    const cluster = new TestCluster(rawLogConfig({ workload: { perSecond: 200 } }), [
      actAt(100, { op: 'crash', target: 'C1' }),
      actAt(300, { op: 'restore', target: 'C1' }),
    ]);
    cluster.runTo(299);
    expect([cluster.stateOf('C1'), cluster.stateOf('0/e')]).toEqual(['down', 'down']);
    const { scl } = cluster.segment('0/e');
    expect(scl).toBeLessThan(cluster.writer.volume.vdl);
    cluster.runTo(320);
    expect(cluster.stateOf('C1')).toBe('restarting');
    expect(cluster.segment('0/e').scl).toBe(scl);
    cluster.runTo(500);
    expect([cluster.stateOf('C1'), cluster.stateOf('0/e')]).toEqual([
      'up › normal · connected',
      'complete',
    ]);
    const states = cluster.notesOf('segment-state').filter(({ segment }) => segment === '0/e');
    expect(states.map(({ state }) => state)).toEqual(['down', 'catching up', 'complete']);
    expect(cluster.segment('0/e').scl).toBeGreaterThan(scl + 30);
  });

  it('receives base pages after more than a minute down, because its peers have discarded the log', () => {
    // Failure detection is off so that the segment is not replaced while its node is down.
    const detection = { ...testConfig().detection, on: false };
    const cluster = new TestCluster(rawLogConfig({ detection, workload: { perSecond: 8 } }), [
      actAt(1_000, { op: 'crash', target: 'C1' }),
      actAt(70_000, { op: 'restore', target: 'C1' }),
      actAt(71_000, stopWorkload),
    ]);
    attachChecker(cluster);
    cluster.runTo(59_000);
    expect(cluster.segment('0/a').floor).toBeLessThanOrEqual(cluster.segment('0/e').scl);
    cluster.runTo(69_900);
    expect(cluster.segment('0/a').floor).toBeGreaterThan(cluster.segment('0/e').scl);
    cluster.runTo(73_000);
    const filled = cluster.notesOf('gossip-filled').filter(({ segment }) => segment === '0/e');
    expect(filled.some(({ byBlocks }) => byBlocks)).toBe(true);
    expect(cluster.segment('0/e').scl).toBe(cluster.writer.prevVolumeLsn);
    expect(cluster.stateOf('0/e')).toBe('complete');
  });
});
