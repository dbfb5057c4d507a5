import { describe, expect, it } from 'vitest';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { chooseHostForSlot } from '../control/control-hosts.ts';
import { newRepairState, type RepairState, withMembership } from '../control/repair-state.ts';
import { assignHostPairs } from './host-pairs.ts';
import { initialMembership, membersOf, type SlotAssignment } from './membership.ts';
import { azOfSlot, type HostId, hostOfSegment } from './topology.ts';

/**
 * Returns the hosts that the control plane chooses for each group as an empty volume grows one
 * group at a time.
 */
function controlPlanePlacement(
  groups: number,
  hostsPerZone: number,
): readonly (readonly HostId[])[] {
  let repair: RepairState = newRepairState({ ...IDLE_CONFIG, hostsPerZone }, 0);
  const hostsByGroup: (readonly HostId[])[] = [];
  for (let group = 0; group < groups; group++) {
    const { places, ...rest } = initialMembership(repair.settings, group);
    const chosen: SlotAssignment[] = [];
    for (const place of places) {
      const host = chooseHostForSlot(
        repair,
        { ...rest, places: chosen },
        { slot: place.slot, tried: [] },
      );
      chosen.push({ ...place, member: `${group}/${place.slot}@${host}` });
    }
    const membership = { ...rest, places: chosen };
    repair = { ...withMembership(repair, membership), groups: group + 1 };
    hostsByGroup.push(membersOf(membership).map((id) => hostOfSegment({ hostsPerZone }, id)));
  }
  return hostsByGroup;
}

describe('assignHostPairs', () => {
  it.each([2, 3, 4, 5, 8])(
    'matches the control plane’s placement with %i hosts per zone',
    (perZone) => {
      const pairs = assignHostPairs(30, perZone);
      const predicted = controlPlanePlacement(30, perZone).map((_, group) =>
        [0, 1, 2, 3, 4, 5].map((k) => {
          const az = azOfSlot((['a', 'b', 'c', 'd', 'e', 'f'] as const)[k]!);
          return `${az}${pairs[group * 2 + (k % 2)]! + 1}`;
        }),
      );
      expect(predicted).toEqual(controlPlanePlacement(30, perZone));
    },
  );

  it.each([
    [64, 4],
    [1_024, 64],
    [13_108, 820],
  ])(
    'gives each of %i groups two distinct hosts per zone and balances the load',
    (groups, perZone) => {
      const pairs = assignHostPairs(groups, perZone);
      const loads = new Array<number>(perZone).fill(0);
      for (let group = 0; group < groups; group++) {
        const [one, two] = [pairs[group * 2]!, pairs[group * 2 + 1]!];
        expect(one).not.toBe(two);
        loads[one]!++;
        loads[two]!++;
      }
      expect(Math.max(...loads) - Math.min(...loads)).toBeLessThanOrEqual(1);
    },
  );
});
