import { describe, expect, it } from 'vitest';
import type { SegmentPlacement } from './placement.ts';
import { azOfSlot, type HostId, hostIds, initialHostOf, SLOTS, zoneOfHost } from './topology.ts';

const hostsByGroup = (placement: SegmentPlacement, groups: number): readonly HostId[][] =>
  Array.from({ length: groups }, (_, group) =>
    SLOTS.map((slot) => initialHostOf(placement, group, slot)),
  );

const triplesOf = (hosts: readonly HostId[]): readonly HostId[][] =>
  hosts.flatMap((a, i) =>
    hosts.slice(i + 1).flatMap((b, j) => hosts.slice(i + j + 2).map((c) => [a, b, c])),
  );

describe.each(['paired', 'scattered'] as const)('%s placement', (placement) => {
  it.each([2, 3, 4, 5, 7, 16, 99])(
    'gives every group two of the %i hosts in each zone, and balances the load',
    (hostsPerZone) => {
      const loads = new Map(hostIds(hostsPerZone).map((host) => [host, 0]));
      for (const hosts of hostsByGroup({ hostsPerZone, placement }, 120)) {
        expect(new Set(hosts).size).toBe(6);
        expect(hosts.map(zoneOfHost)).toEqual(SLOTS.map(azOfSlot));
        for (const host of hosts) loads.set(host, loads.get(host)! + 1);
        expect(Math.max(...loads.values()) - Math.min(...loads.values())).toBeLessThanOrEqual(1);
      }
    },
  );
});

describe('100 groups on 48 nodes', () => {
  const paired = hostsByGroup({ hostsPerZone: 16 }, 100);
  const scattered = hostsByGroup({ hostsPerZone: 16, placement: 'scattered' }, 100);
  const countSets = (groups: readonly HostId[][]): number =>
    new Set(groups.map((hosts) => hosts.toSorted().join())).size;

  it('use 8 sets of nodes in pairs, and 100 when scattered', () => {
    expect([countSets(paired), countSets(scattered)]).toEqual([8, 100]);
  });

  it('lose a write quorum to the share of node triples that docs/model.md gives', () => {
    const all = triplesOf(hostIds(16)).length;
    const percentFatal = (groups: readonly HostId[][]): number =>
      (100 * new Set(groups.flatMap((hosts) => triplesOf(hosts.toSorted()).map(String))).size) /
      all;
    expect(percentFatal(paired)).toBeCloseTo(0.9, 1);
    expect(percentFatal(scattered)).toBeCloseTo(10.9, 1);

    // As a check, compute the expected share for 12.5 independent deals of 8 disjoint groups. A group
    // contains 8 triples with a node in each zone, and 12 with two nodes in one zone.
    const expectedFatal = (triples: number, perGroup: number): number =>
      triples * (1 - (1 - (8 * perGroup) / triples) ** 12.5);
    const expected = expectedFatal(16 ** 3, 8) + expectedFatal(6 * 120 * 16, 12);
    expect(Math.abs(percentFatal(scattered) - (100 * expected) / all)).toBeLessThan(0.2);
  });
});
