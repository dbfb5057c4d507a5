import { describe, expect, it } from 'vitest';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { FAST_FAILURE_DETECTION } from '../../../scenario/demonstrations/demonstration.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { buildHealthView } from '../../../sim/aurora/view/view-health.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { AvailabilityHistory, availabilityOf } from './availability-history.ts';
import { DownsampledTimestamps } from './downsampled-times.ts';
import { TimelineHistory } from './timeline-history.ts';

const CONFIG = { ...IDLE_CONFIG, ...FAST_FAILURE_DETECTION };

const script = (...acts: readonly (readonly [ms: number, act: Act])[]): readonly Intervention[] =>
  acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));

/**
 * Runs a simulation and yields each event, with a function that builds the current cluster view.
 */
function* simulate(
  interventions: readonly Intervention[],
  untilMs: number,
): Generator<[AuroraEvent, () => ClusterView, AvailabilityHistory]> {
  const world = new Kernel(createAuroraModel(CONFIG), 1, interventions);
  const availability = new AvailabilityHistory(world);
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs)) {
    const event = world.step();
    if (event === null) return;
    availability.observe(event);
    yield [event, () => buildClusterView(world), availability];
  }
}

function buildHistory(interventions: readonly Intervention[], untilMs: number): TimelineHistory {
  const history = new TimelineHistory(CONFIG);
  for (const [event, , availability] of simulate(interventions, untilMs)) {
    history.read(event);
    history.availability = availability.upTo(event.count);
  }
  return history;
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
      expect(history.upTo(world.count).at(-1)).toMatchObject(availabilityOf(world));
      const { instances, groups } = buildHealthView(world);
      expect(buildClusterView(world)).toMatchObject({
        instances,
        groups: groups.map(({ servesPages, viaGossip, ...health }) => health),
      });
    }
    expect(history.upTo(world.count).length).toBeGreaterThan(1);
  });

  it('reports writes as available, blocked, lost, blocked and available again as a zone and two nodes fail and recover', () => {
    const levels = buildHistory(ZONE_AND_NODE_FAILURES, 3_000).availability.map(
      ({ writes }) => writes,
    );
    const changes = levels.filter((level, i) => level !== levels[i - 1]);
    expect(changes).toEqual(['available', 'blocked', 'lost', 'blocked', 'available']);
  });

  it('reports that writes wait while there is no writer, and records which instance opens the volume', () => {
    const history = buildHistory(script([20, { op: 'crash', target: 'W' }]), 3_000);
    const writes = history.availability.map(({ writes, stallReason }) => [writes, stallReason]);
    expect(writes).toContainEqual(['blocked', 'no writer']);
    expect(writes.at(-1)).toEqual(['available', null]);
    expect(history.epochs).toEqual([{ epoch: 2, atUs: expect.any(Number), writer: 'R1' }]);
    const done = history.incidents.filter(({ toUs }) => toUs !== null);
    expect(done.map(({ kind, id }) => `${kind} ${id}`)).toEqual(
      expect.arrayContaining(['failover W', 'recovery R1']),
    );
    const reads = history.availability.map((each) => each.reads);
    expect(new Set(reads)).toEqual(new Set(['available']));
  });

  it('counts six segments again once a lost one is rebuilt on another node', () => {
    const { availability } = buildHistory(script([20, { op: 'lose', target: 'B2' }]), 14_000);
    const counts = availability.map(({ worst }) => worst?.healthy);
    expect(counts.filter((count, i) => count !== counts[i - 1])).toEqual([6, 5, 6]);
  });
});

describe('discarded events', () => {
  it('leave no trace after the history is truncated at a fork', () => {
    const history = buildHistory(ZONE_AND_NODE_FAILURES, 3_000);
    const shorter = buildHistory(ZONE_AND_NODE_FAILURES, 9.999);
    history.truncateFrom(millis(10));
    expect(history.incidents).toEqual(shorter.incidents);
    expect(history.commits.times).toEqual(shorter.commits.times);
    expect(history.keyEvents.times).toEqual(shorter.keyEvents.times);
    expect(history.keyEvents.count).toBeGreaterThan(3);
  });

  it('are recorded as a gap, and the state after the gap is read from the view', () => {
    const history = new TimelineHistory(CONFIG);
    const gap = { fromUs: millis(2), toUs: millis(12) };
    const events = [...simulate(ZONE_AND_NODE_FAILURES, 12)];
    for (const [event] of events) if (event.timeUs < gap.fromUs) history.read(event);
    history.skipGap(gap, events.at(-1)![1]());
    expect(history.gaps).toEqual([gap]);
    const down = history.incidents.map(({ id }) => id);
    expect(down).toEqual(expect.arrayContaining(['A1', 'B2', 'C1', 'C']));
  });
});

describe('DownsampledTimestamps', () => {
  it('keeps every second timestamp, then every fourth, and tracks the total count', () => {
    const times = new DownsampledTimestamps(8);
    for (let at = 1; at <= 16; at++) times.add(at * 10);
    expect(times.count).toBe(16);
    expect([times.stride, times.times]).toEqual([4, [40, 80, 120, 160]]);
    times.truncateFrom(100);
    expect(times.times).toEqual([40, 80]);
    expect(times.count).toBe(8);
  });
});
