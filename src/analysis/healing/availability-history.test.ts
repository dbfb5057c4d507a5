import { describe, expect, it } from 'vitest';
import { IDLE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import { FAST_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { buildHealthView } from '../../sim/aurora/view/health/health-view.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import { AvailabilityHistory, availabilityOf } from './availability-history.ts';

const CONFIG = { ...IDLE_CONFIG, ...FAST_FAILURE_DETECTION };

const script = (...acts: readonly (readonly [ms: number, act: Act])[]): readonly Intervention[] =>
  acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));

function availabilityUntil(interventions: readonly Intervention[], untilMs: number) {
  const world = new Kernel(createAuroraModel(CONFIG), 1, interventions);
  const history = new AvailabilityHistory(world);
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs))
    history.observe(world.step()!);
  return history.changes;
}

const ZONE_AND_NODE_FAILURES = script(
  [5, { op: 'crash-zone', az: 'C' }],
  [8, { op: 'crash', target: 'B2' }],
  [11, { op: 'crash', target: 'A1' }],
  [14, { op: 'restore', target: 'A1' }],
  [17, { op: 'restore', target: 'B2' }],
  [20, { op: 'restore-zone', az: 'C' }],
);

describe('availability', () => {
  it.each([
    ['a zone and two nodes fail', ZONE_AND_NODE_FAILURES],
    ['a node is partitioned', script([20, { op: 'isolate', target: 'A1', on: true }])],
    ['the writer is partitioned', script([20, { op: 'isolate', target: 'W', on: true }])],
    ['a node is destroyed', script([20, { op: 'lose', target: 'B2' }])],
  ])('misses no change when %s', (_, interventions) => {
    const world = new Kernel(createAuroraModel(CONFIG), 1, interventions);
    const history = new AvailabilityHistory(world);
    while (world.position.timeUs < millis(2_000)) {
      history.observe(world.step()!);
      if (world.count % 10 > 0 || world.nextUs() === world.position.timeUs) continue;
      expect(history.changes.at(-1)).toMatchObject(availabilityOf(world));
      const { instances, groups } = buildHealthView(world);
      expect(buildClusterView(world)).toMatchObject({
        instances,
        groups: groups.map(({ servesPages, viaGossip, ...health }) => health),
      });
    }
    expect(history.changes.length).toBeGreaterThan(1);
  });

  it('reports writes as available, blocked, lost, blocked and available again as a zone and two nodes fail and recover', () => {
    const levels = availabilityUntil(ZONE_AND_NODE_FAILURES, 3_000).map(({ writes }) => writes);
    const changes = levels.filter((level, i) => level !== levels[i - 1]);
    expect(changes).toEqual(['available', 'blocked', 'lost', 'blocked', 'available']);
  });

  it('reports that writes wait while there is no writer, and that reads continue', () => {
    const history = availabilityUntil(script([20, { op: 'crash', target: 'W' }]), 3_000);
    const writes = history.map(({ writes, stallReason }) => [writes, stallReason]);
    expect(writes).toContainEqual(['blocked', 'no writer']);
    expect(writes.at(-1)).toEqual(['available', null]);
    const reads = history.map((each) => each.reads);
    expect(new Set(reads)).toEqual(new Set(['available']));
  });

  it('counts six segments again once a lost one is rebuilt on another node', () => {
    const availability = availabilityUntil(script([20, { op: 'lose', target: 'B2' }]), 14_000);
    const counts = availability.map(({ worst }) => worst?.healthy);
    expect(counts.filter((count, i) => count !== counts[i - 1])).toEqual([6, 5, 6]);
  });
});
