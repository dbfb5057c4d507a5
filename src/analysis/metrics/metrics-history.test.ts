import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import { MetricsHistory } from './metrics-history.ts';

const { config } = DEFAULT_RUN.scenario;

/**
 * Simulates the default run until `untilMs`, and returns its metrics and the final cluster view.
 */
function simulateUntil(untilMs: number, interventions: readonly Intervention[] = []) {
  const world = new Kernel(createAuroraModel(config), 1, interventions);
  const history = new MetricsHistory();
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs)) {
    const event = world.step();
    if (event === null) break;
    history.read(event);
  }
  return { history, view: buildClusterView(world) };
}

const act = (timeMs: number, action: Intervention['act']): Intervention => ({
  at: { timeUs: millis(timeMs), n: 0 },
  act: action,
});

describe('commit metrics', () => {
  it('include every acknowledged commit, with its acks in order', () => {
    const { history, view } = simulateUntil(300);
    expect(history.commits.length).toBe(view.counters.commits);
    expect(history.commits.length).toBeGreaterThan(50);
    for (const { acks, quorumUs, waitedUs, queuedUs, returned } of history.commits) {
      const atUs = acks.map((ack) => ack.atUs);
      expect(atUs).toEqual(atUs.toSorted((a, b) => a - b));
      expect(new Set(acks.map(({ segment }) => segment)).size).toBe(acks.length);
      expect(returned.timeUs).toBe(queuedUs + waitedUs);
      // The fourth ack completes the quorum. The client is acknowledged then, or later if earlier
      // records are not yet durable.
      expect(quorumUs).toBe(atUs[3]);
      expect(returned.timeUs).toBeGreaterThanOrEqual(quorumUs!);
    }
    expect(history.commits.slice(0, 40).every(({ acks }) => acks.length === 6)).toBe(true);
  });

  it('count six messages per redo batch, and an ack for nearly all of them', () => {
    const { history } = simulateUntil(300);
    const { writes, acks, streams, bytes } = history.sent;
    expect(writes % 6).toBe(0);
    expect(acks).toBeGreaterThan(writes * 0.9);
    expect(streams).toBeGreaterThan(0);
    expect(bytes).toBeGreaterThan(writes);
    const inOrder = history.commits.map(({ sent }) => sent.bytes);
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
  });

  it('include no acks from a node that is down', () => {
    const { history } = simulateUntil(200, [act(20, { op: 'crash', target: 'B2' })]);
    const later = history.commits.filter(({ queuedUs }) => queuedUs > millis(30));
    const onB2 = later.flatMap(({ acks }) => acks).filter(({ host }) => host === 'B2');
    expect(onB2).toEqual([]);
    expect(later.some(({ acks }) => acks.length === 5)).toBe(true);
  });
});

describe('LSN progress', () => {
  it('matches the state of the writer and the replicas', () => {
    const { history, view } = simulateUntil(300);
    const last = history.lsnProgress.at(-1)!;
    expect(last).toMatchObject({
      allocated: view.volume.allocated,
      vcl: view.volume.vcl,
      vdl: view.volume.vdl,
    });
    for (const { id, role, readPoint } of view.instances) {
      if (role !== 'replica') continue;
      expect(last.readPoints.get(id)).toBe(readPoint);
    }
  });

  it('keeps the VDL at or below the VCL, and the VCL at or below the allocated LSN', () => {
    const { history } = simulateUntil(300);
    for (const { allocated, vcl, vdl } of history.lsnProgress.filter(({ vdl }) => vdl > 0)) {
      expect(vdl).toBeLessThanOrEqual(vcl);
      expect(vcl).toBeLessThanOrEqual(allocated);
    }
  });

  it('matches the volume after a recovery', () => {
    const { history, view } = simulateUntil(1_500, [
      act(20, { op: 'crash', target: 'W' }),
      act(400, { op: 'restore', target: 'W' }),
    ]);
    expect(history.lsnProgress.at(-1)).toMatchObject({
      allocated: view.volume.allocated,
      vdl: view.volume.vdl,
    });
  });
});
