import { describe, expect, it } from 'vitest';
import { IDLE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import { createWorld } from '../../scenario/open.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { AZS } from '../../sim/aurora/volume/topology.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { extrapolateFleet, hostsPerZoneAtScale } from './extrapolate-fleet.ts';
import {
  computeHostLossImpact,
  type FleetHost,
  fleetFromView,
  SLOTS_PER_GROUP,
  type StorageFleet,
} from './fleet.ts';
import { VOLUME_SIZE_PRESETS } from './fleet-scales.ts';
import { computeRepairProgress } from './repair-progress.ts';

/** Applies `acts` to an idle cluster and returns its view at `untilUs`. */
function runWith(acts: readonly Act[] = [], untilUs: number = millis(50)) {
  const interventions = acts.map(
    (act, i): Intervention => ({ at: { timeUs: millis(5 + i), n: 0 }, act }),
  );
  const world = new Kernel(createAuroraModel(IDLE_CONFIG), 1, interventions);
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) if (!world.step()) break;
  return buildClusterView(world);
}

/**
 * A brute-force version of the histogram from `computeHostLossImpact`, which inspects every slot of
 * every group.
 */
function bruteForceHistogram(
  fleet: StorageFleet,
  isLost: (host: FleetHost) => boolean,
): readonly number[] {
  const tally = [0, 0, 0, 0, 0, 0, 0];
  for (let group = 0; group < fleet.groupCount; group++) {
    const copies = Array.from({ length: SLOTS_PER_GROUP }, (_, k) => fleet.segmentAt(group, k));
    const left = copies.filter(
      (segment) => segment?.status.name === 'healthy' && !isLost(segment.host),
    ).length;
    tally[left]!++;
  }
  return tally;
}

const histogramOf = (fleet: StorageFleet) => computeHostLossImpact(fleet, () => false).histogram;

describe('the fleet of a run', () => {
  it('has six healthy segments per group, on the same hosts as in the run', () => {
    const view = runWith();
    const fleet = fleetFromView(view);
    expect(fleet.groupCount).toBe(view.groups.length);
    for (const group of view.groups)
      for (let k = 0; k < SLOTS_PER_GROUP; k++) {
        const segment = fleet.segmentAt(group.id, k);
        expect(segment?.host.id).toBe(group.segments[k]?.host);
        expect(segment?.status.name).toBe('healthy');
      }
    expect(histogramOf(fleet)).toEqual([0, 0, 0, 0, 0, 0, view.groups.length]);
  });

  it('predicts the same impact for a host loss as an actual crash produces', () => {
    const expected = computeHostLossImpact(fleetFromView(runWith()), ({ id }) => id === 'A1');
    const fleet = fleetFromView(runWith([{ op: 'crash', target: 'A1' }]));
    expect(histogramOf(fleet)).toEqual(expected.histogram);
    expect(expected.minCopies).toBe(5);
    expect(fleet.hosts.find(({ id }) => id === 'A1')?.downReason).toBe('down');
  });

  it('marks the segments of a partitioned host as isolated, and replacement segments as hydrating', () => {
    const partitioned = fleetFromView(runWith([{ op: 'isolate', target: 'B2', on: true }]));
    const states = [...Array(partitioned.groupCount).keys()].flatMap((g) =>
      [0, 1, 2, 3, 4, 5]
        .map((k) => partitioned.segmentAt(g, k))
        .filter((segment) => segment?.host.id === 'B2'),
    );
    expect(states.length).toBeGreaterThan(0);
    for (const segment of states) expect(segment?.status.name).toBe('isolated');
    const repaired = runWith([{ op: 'lose', target: 'B2' }], seconds(4));
    const repairingFleet = fleetFromView(repaired);
    const replacements = [...Array(repairingFleet.groupCount).keys()].flatMap((g) =>
      [0, 1, 2, 3, 4, 5]
        .map((k) => repairingFleet.segmentAt(g, k))
        .filter((segment) => segment?.status.name === 'hydrating'),
    );
    expect(replacements.length).toBeGreaterThan(0);
    for (const segment of replacements) expect(segment?.host.id).not.toBe('B2');
    for (const { id, segments } of repairingFleet.hosts)
      expect(computeHostLossImpact(repairingFleet, (host) => host.id === id).segments).toBe(
        segments,
      );
  });
});

describe('an extrapolated fleet', () => {
  const healthyView = runWith();

  it.each(VOLUME_SIZE_PRESETS.map(({ groups }) => groups))(
    'places each of %i groups on six distinct hosts, two in each zone',
    (groups) => {
      const fleet = extrapolateFleet(
        healthyView,
        { hostsPerZone: 4, placement: 'scattered' },
        groups,
      );
      expect(fleet.groupCount).toBe(groups);
      const wrong: number[] = [];
      for (let group = 0; group < groups; group++) {
        const hosts = [0, 1, 2, 3, 4, 5].map((k) => fleet.segmentAt(group, k)!.host);
        const zones = hosts.map(({ az }) => az).join('');
        if (new Set(hosts).size !== SLOTS_PER_GROUP || zones !== 'AABBCC') wrong.push(group);
      }
      expect(wrong).toEqual([]);
      expect(fleet.hosts).toHaveLength(AZS.length * hostsPerZoneAtScale(groups, 4));
    },
  );

  it.each(VOLUME_SIZE_PRESETS.map(({ groups }) => groups))(
    'computes the same host loss impact on %i groups as a brute-force count',
    (groups) => {
      const fleet = extrapolateFleet(healthyView, IDLE_CONFIG, groups);
      const losses: readonly ((host: FleetHost) => boolean)[] = [
        () => false,
        ({ id }) => id === 'A1',
        ({ az }) => az === 'C',
        ({ id, az }) => az === 'C' || id === 'A1',
        ({ id, az }) => az === 'C' || ['A1', 'B1'].includes(id),
      ];
      for (const isLost of losses)
        expect(computeHostLossImpact(fleet, isLost).histogram).toEqual(
          bruteForceHistogram(fleet, isLost),
        );
    },
  );

  it('marks the same zones and hosts as down as the run does', () => {
    const view = runWith([
      { op: 'crash-zone', az: 'C' },
      { op: 'crash', target: 'A1' },
    ]);
    const expected = computeHostLossImpact(
      extrapolateFleet(healthyView, IDLE_CONFIG, 1_024),
      ({ id, az }) => az === 'C' || id === 'A1',
    );
    const fleet = extrapolateFleet(view, IDLE_CONFIG, 1_024);
    expect(histogramOf(fleet)).toEqual(expected.histogram);
    expect(expected.histogram).toEqual([0, 0, 0, 32, 992, 0, 0]);
    expect(fleet.writesOk.filter((ok) => ok === 0)).toHaveLength(32);
    expect(fleet.readsOk.every((ok) => ok === 1)).toBe(true);
  });

  it('counts only four segments per group once a zone is excluded from the quorum', () => {
    const view = runWith([{ op: 'extended-loss', az: 'C', on: true }], seconds(2));
    expect(view.groups[0]?.copies).toBe(4);
    const fleet = extrapolateFleet(view, IDLE_CONFIG, 64);
    expect(histogramOf(fleet)).toEqual([0, 0, 0, 0, 64, 0, 0]);
    expect(fleet.segmentAt(0, 4)?.status.name).toBe('not counted');
  });
});

describe('the terabyte, extrapolated to its own size', () => {
  const describeFleet = (fleet: StorageFleet) => ({
    hosts: fleet.hosts.map(({ id, segments, downReason }) => [id, segments, downReason]),
    hostIndexes: fleet.hostIndexes,
    healthyCounts: fleet.healthyCounts,
    writesOk: fleet.writesOk,
    readsOk: fleet.readsOk,
  });
  const crash = (target: string): Act => ({ op: 'crash', target });

  it.each<[string, readonly Act[], number]>([
    ['no fault', [], 6],
    ['a dead node', [crash('B6')], 5],
    ['a dead zone and one more node', [{ op: 'crash-zone', az: 'C' }, crash('B6')], 3],
  ])('has the hosts and quorums of the simulated volume, with %s', (_, acts, minCopies) => {
    const interventions = acts.map((act, i) => ({ at: { timeUs: millis(5 + i), n: 0 }, act }));
    const run = { ...createTerabyteRun(), interventions };
    const world = createWorld(run);
    while (world.nextUs()! <= millis(50)) world.step();
    const view = buildClusterView(world);
    const { config } = run.scenario;
    const repairs = computeRepairProgress(view, interventions, config);
    const calculated = extrapolateFleet(view, config, config.groups, repairs);
    expect(describeFleet(calculated)).toEqual(describeFleet(fleetFromView(view)));
    expect(Math.min(...calculated.healthyCounts)).toBe(minCopies);
  });
});

describe('repair in an extrapolated fleet', () => {
  /**
   * Simulates a cluster under load and, at successive times, yields its own fleet and an
   * extrapolation to 1,024 groups.
   */
  function* fleetsOf(acts: readonly (readonly [ms: number, Act])[], untilMs: number) {
    const interventions = acts.map(
      ([ms, act]): Intervention => ({ at: { timeUs: millis(ms), n: 0 }, act }),
    );
    const config = { ...DEFAULT_RUN.scenario.config, segmentBytes: 1e8 };
    const world = new Kernel(createAuroraModel(config), 1, interventions);
    for (let ms = acts.at(-1)![0] + 1; ms <= untilMs; ms += Math.ceil(ms / 50)) {
      while (world.nextUs()! <= millis(ms)) world.step();
      const view = buildClusterView(world);
      yield {
        live: fleetFromView(view),
        large: extrapolateFleet(
          view,
          config,
          1_024,
          computeRepairProgress(view, interventions, config),
        ),
      };
    }
  }

  const segmentsWithStatus = (fleet: StorageFleet, status: string) =>
    Array.from({ length: fleet.groupCount * SLOTS_PER_GROUP }, (_, at) =>
      fleet.segmentAt(Math.floor(at / SLOTS_PER_GROUP), at % SLOTS_PER_GROUP),
    ).filter((segment) => segment?.status.name === status);

  it('shows a restored zone catching up at the same pace as in the run, lowest-numbered groups first', () => {
    const acts = [
      [5, { op: 'crash-zone', az: 'C' }],
      [105, { op: 'restore-zone', az: 'C' }],
    ] as const;
    const fractions = new Set<number>();
    for (const { live, large } of fleetsOf(acts, 400)) {
      const catchingUpFraction = (fleet: StorageFleet) =>
        segmentsWithStatus(fleet, 'catching up').filter((segment) => segment?.host.az === 'C')
          .length /
        (2 * fleet.groupCount);
      if (large.hosts.some(({ downReason }) => downReason)) continue;
      expect(catchingUpFraction(large)).toBe(catchingUpFraction(live));
      fractions.add(catchingUpFraction(large));
      const repairMasks = [...large.repairingMasks.map((mask) => mask >> 4)];
      expect(repairMasks).toEqual(repairMasks.toSorted());
    }
    expect(fractions.size).toBeGreaterThan(2);
    expect([...fractions].at(-1)).toBe(0);
  });

  it('shows no repairs that the run does not have, even after the volume has grown', () => {
    const acts = [
      [5, { op: 'grow' }],
      [100, { op: 'grow' }],
      [200, { op: 'grow' }],
      [300, { op: 'crash', target: 'B1' }],
    ] as const;
    const [first] = fleetsOf(acts, 310);
    expect(first?.live.groupCount).toBe(7);
    expect(segmentsWithStatus(first!.large, 'down')).toHaveLength(32);
  });

  it('moves only the segments of a destroyed node, and only once the run has moved them', () => {
    const fleets = [...fleetsOf([[5, { op: 'lose', target: 'B1' }]], 2_000)];
    const down = fleets.map(({ large }) => segmentsWithStatus(large, 'down').length);
    expect([down[0], down.at(-1)]).toEqual([32, 0]);
    for (const [i, { live }] of fleets.entries())
      expect(down[i] === 0).toBe(segmentsWithStatus(live, 'down').length === 0);
    const { large } = fleets.at(-1)!;
    for (let group = 0; group < large.groupCount; group++)
      expect(large.segmentAt(group, 2)?.host).not.toBe(large.segmentAt(group, 3)?.host);
    expect(histogramOf(large)).toEqual([0, 0, 0, 0, 0, 0, 1_024]);
  });
});
