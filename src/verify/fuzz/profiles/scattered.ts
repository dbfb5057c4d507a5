/** Profiles for volumes of many groups, with scattered segments and checks of every storage node. */
import { millis } from '../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../cluster.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/** Includes odd numbers of nodes, and zones without a spare. */
const scatteredOverrides = (rng: SeededRng): ClusterOverrides => ({
  placement: 'scattered',
  checksNodes: true,
  groups: rng.pick([3, 5, 8]),
  pagesPerGroup: 16,
  hostsPerZone: rng.pick([2, 3, 4, 5, 6]),
  repairRoundUs: millis(rng.pick([5, 20])),
});

/** Returns a profile that runs the faults of `base` on a scattered volume. */
export const onScatteredVolume = (
  base: FaultProfile,
  text: Pick<FaultProfile, 'id' | 'title' | 'says'>,
): FaultProfile => ({
  ...base,
  ...text,
  overrides: (rng) => ({ ...base.overrides(rng), ...scatteredOverrides(rng) }),
  // A node is replaced after 15 or 40 ms of silence, and should often return during its repair.
  lengthMs: [40, 120],
});
