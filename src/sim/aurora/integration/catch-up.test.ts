import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { SLOTS } from '../volume/topology.ts';
import { actAt, rawLogConfig, TestCluster, testConfig } from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const off = { op: 'workload', workload: { ...testConfig().workload, on: false } } as const;

describe('gossip', () => {
  it('fills what was lost on the way, without the writer sending it again', () => {
    const trial = new TestCluster(rawLogConfig({ lossPpm: 50_000, workload: { perSecond: 200 } }), [
      actAt(300, { op: 'loss', ppm: 0 }),
      actAt(300, off),
    ]);
    attachChecker(trial);
    trial.runTo(300);
    expect(trial.notesOf('gap-found').length).toBeGreaterThan(3);
    expect(new Set(SLOTS.map((slot) => trial.segment(`0/${slot}`).scl)).size).toBeGreaterThan(1);
    expect(
      trial.runUntil(
        () => SLOTS.every((slot) => trial.segment(`0/${slot}`).scl === trial.writer.prevVolumeLsn),
        5,
      ),
    ).toBe(true);
    const filled = trial.notesOf('gossip-filled');
    expect(filled.length).toBeGreaterThan(3);
    expect(filled.every(({ byBlocks }) => !byBlocks)).toBe(true);
  });

  it('falls silent when all six have everything', () => {
    const lossy = rawLogConfig({ lossPpm: 50_000, workload: { perSecond: 100 } });
    const trial = new TestCluster(lossy, [actAt(200, off)]).runTo(2_000);
    const asked = trial.notesOf('gossip-asked').length;
    expect(asked).toBeGreaterThan(0);
    trial.runTo(10_000);
    expect(trial.notesOf('gossip-asked').length).toBe(asked);
  });
});

describe('a storage node that comes back', () => {
  it('is restarting, then up; its segments catch up and are complete', () => {
    const trial = new TestCluster(rawLogConfig({ workload: { perSecond: 200 } }), [
      actAt(100, { op: 'crash', target: 'C1' }),
      actAt(300, { op: 'restore', target: 'C1' }),
    ]);
    trial.runTo(299);
    expect([trial.stateOf('C1'), trial.stateOf('0/e')]).toEqual(['down', 'down']);
    const { scl } = trial.segment('0/e');
    expect(scl).toBeLessThan(trial.writer.volume.vdl);
    trial.runTo(320);
    expect(trial.stateOf('C1')).toBe('restarting');
    expect(trial.segment('0/e').scl).toBe(scl);
    trial.runTo(500);
    expect([trial.stateOf('C1'), trial.stateOf('0/e')]).toEqual([
      'up › normal · connected',
      'complete',
    ]);
    const states = trial.notesOf('segment-state').filter(({ segment }) => segment === '0/e');
    expect(states.map(({ state }) => state)).toEqual(['down', 'catching up', 'complete']);
    expect(trial.segment('0/e').scl).toBeGreaterThan(scl + 30);
  });

  it('after more than a minute is given base pages, because the log is gone', () => {
    // Nobody watches, so it is not replaced meanwhile.
    const detection = { ...testConfig().detection, on: false };
    const trial = new TestCluster(rawLogConfig({ detection, workload: { perSecond: 8 } }), [
      actAt(1_000, { op: 'crash', target: 'C1' }),
      actAt(70_000, { op: 'restore', target: 'C1' }),
      actAt(71_000, off),
    ]);
    attachChecker(trial);
    trial.runTo(59_000);
    expect(trial.segment('0/a').floor).toBeLessThanOrEqual(trial.segment('0/e').scl);
    trial.runTo(69_900);
    expect(trial.segment('0/a').floor).toBeGreaterThan(trial.segment('0/e').scl);
    trial.runTo(73_000);
    const filled = trial.notesOf('gossip-filled').filter(({ segment }) => segment === '0/e');
    expect(filled.some(({ byBlocks }) => byBlocks)).toBe(true);
    expect(trial.segment('0/e').scl).toBe(trial.writer.prevVolumeLsn);
    expect(trial.stateOf('0/e')).toBe('complete');
  });
});
