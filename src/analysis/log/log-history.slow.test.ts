import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import { LogHistory } from './log-history.ts';

/**
 * Simulates the default run until `untilMs`, and returns its log history and the final cluster
 * view.
 */
function simulateUntil(untilMs: number, interventions: readonly Intervention[] = []) {
  const { config } = DEFAULT_RUN.scenario;
  const world = new Kernel(createAuroraModel(config), 1, interventions);
  const history = new LogHistory();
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

describe('LogHistory', () => {
  it('matches the records that each segment stores and the acks that the writer received', () => {
    const { history, view } = simulateUntil(60);
    const { entries } = history;
    expect(entries.length).toBeGreaterThan(20);
    for (const { group, lsn, stored } of entries)
      for (const segment of view.groups[group]!.segments) {
        if (segment.scl >= lsn) expect(stored.has(segment.id)).toBe(true);
        expect((history.ackedScls.get(segment.id) ?? 0) >= lsn).toBe(segment.ackedScl >= lsn);
      }
  });

  it('lists every record in LSN order, durable in its group before it is durable in the volume', () => {
    const { history, view } = simulateUntil(60);
    const lsns = history.entries.map(({ lsn }) => lsn);
    expect(lsns).toEqual(lsns.toSorted((a, b) => a - b));
    expect(lsns.at(-1)).toBe(view.volume.allocated);
    for (const { lsn, group, isSent, hasQuorum, volumeDurableUs } of history.entries) {
      expect(volumeDurableUs !== null).toBe(lsn <= view.volume.vdl);
      expect(hasQuorum).toBe(lsn <= view.groups[group]!.pgcl);
      if (hasQuorum) expect(isSent).toBe(true);
    }
  });

  it('distinguishes records delivered by gossip from those sent by the writer', () => {
    const { history } = simulateUntil(700, [act(5, { op: 'drop-next', target: '0/e' })]);
    const deliveryPaths = history.entries.flatMap(({ stored }) => [...stored.values()]);
    expect(deliveryPaths).toContain('gossip');
    expect(deliveryPaths).toContain('write');
  });

  it('marks the records that a recovery annulled', () => {
    const { history, view } = simulateUntil(1_500, [
      act(20, { op: 'crash', target: 'W' }),
      act(400, { op: 'restore', target: 'W' }),
    ]);
    const [range] = view.volume.ranges;
    for (const { lsn, annulled } of history.entries) {
      const inside = range !== undefined && lsn > range.above && lsn <= range.upTo;
      expect(annulled).toBe(inside);
    }
    expect(range).toBeDefined();
  });
});
