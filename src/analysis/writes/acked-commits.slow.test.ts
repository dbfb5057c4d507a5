import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import { AckedCommitHistory } from './acked-commits.ts';

const { config } = DEFAULT_RUN.scenario;

/**
 * Simulates the default run until `untilMs`, and returns its commits and the final cluster view.
 */
function simulateUntil(untilMs: number, interventions: readonly Intervention[] = []) {
  const world = new Kernel(createAuroraModel(config), 1, interventions);
  const history = new AckedCommitHistory();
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

describe('the recorded commits', () => {
  it('include every acknowledged commit, with its acks in order', () => {
    const { history, view } = simulateUntil(300);
    expect(history.all.length).toBe(view.counters.commits);
    expect(history.all.length).toBeGreaterThan(50);
    for (const { acks, quorumUs, waitedUs, queuedUs, returned } of history.all) {
      const atUs = acks.map((ack) => ack.atUs);
      expect(atUs).toEqual(atUs.toSorted((a, b) => a - b));
      expect(new Set(acks.map(({ segment }) => segment)).size).toBe(acks.length);
      expect(returned.timeUs).toBe(queuedUs + waitedUs);
      // The fourth ack completes the quorum. The client is acknowledged then, or later if earlier
      // records are not yet durable.
      expect(quorumUs).toBe(atUs[3]);
      expect(returned.timeUs).toBeGreaterThanOrEqual(quorumUs!);
    }
    expect(history.all.slice(0, 40).every(({ acks }) => acks.length === 6)).toBe(true);
  });

  it('count six messages per redo batch, and an ack for nearly all of them', () => {
    const { history } = simulateUntil(300);
    const { writes, acks, streams, bytes } = history.sent;
    expect(writes % 6).toBe(0);
    expect(acks).toBeGreaterThan(writes * 0.9);
    expect(streams).toBeGreaterThan(0);
    expect(bytes).toBeGreaterThan(writes);
    const inOrder = history.all.map(({ sent }) => sent.bytes);
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
  });

  it('include no acks from a node that is down', () => {
    const { history } = simulateUntil(200, [act(20, { op: 'crash', target: 'B2' })]);
    const later = history.all.filter(({ queuedUs }) => queuedUs > millis(30));
    const onB2 = later.flatMap(({ acks }) => acks).filter(({ host }) => host === 'B2');
    expect(onB2).toEqual([]);
    expect(later.some(({ acks }) => acks.length === 5)).toBe(true);
  });
});
