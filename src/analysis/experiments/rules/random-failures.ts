import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { AZS, hostIds, zoneOfHost } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';

/** How often storage fails by itself, and for how long. */
export interface RandomFailureConfig {
  /** One node fails once in so much time that it is up; null for never. */
  readonly nodeMtbfUs: Micros | null;
  /** All storage of a zone does. */
  readonly zoneMtbfUs: Micros | null;
  /** Then it comes back. */
  readonly downtimeUs: Micros;
  /** A node that fails has lost its disk: it comes back empty, and its segments are copied to others. */
  readonly losesDisk: boolean;
}

/** Links of older engines keep their answers. */
export const supportsFastRepairRounds = ({ engine }: ClusterConfig): boolean =>
  engineHasRule(engine, 'repair waits for no round');

/** Where failures come as often as here, they are noticed and repaired as quickly. */
export const withFastRepair = (config: ClusterConfig): ClusterConfig => ({
  ...config,
  segmentBytes: 10_000_000,
  // A hundredth, like the time to notice.
  repairRoundUs: supportsFastRepairRounds(config) ? 2_000 : config.repairRoundUs,
  detection: { ...config.detection, segmentUs: 10_000 },
});

/** Failures begin in steps of this length, with the same chance in each. */
const STEP_US: Micros = 1_000;
const PROBABILITY_SCALE = 0x1_0000_0000;

type OutageInterval = readonly [fromUs: Micros, toUs: Micros];

/** When something fails that comes back each time. */
function generateOutages(
  rng: SeededRng,
  mtbfUs: Micros | null,
  downUs: Micros,
  untilUs: Micros,
): OutageInterval[] {
  const outages: OutageInterval[] = [];
  if (mtbfUs === null) return outages;
  const threshold = Math.min(PROBABILITY_SCALE, Math.round((PROBABILITY_SCALE * STEP_US) / mtbfUs));
  for (let atUs = 0; atUs < untilUs; atUs += STEP_US) {
    if (rng.below(PROBABILITY_SCALE) >= threshold) continue;
    const fromUs = atUs + rng.below(STEP_US);
    outages.push([fromUs, fromUs + downUs]);
    atUs = fromUs + downUs - (fromUs % STEP_US);
  }
  return outages;
}

/** Outages that touch, as one. */
function mergeOutages(outages: readonly OutageInterval[]): readonly OutageInterval[] {
  const merged: OutageInterval[] = [];
  for (const [fromUs, toUs] of outages.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last && fromUs <= last[1]) merged[merged.length - 1] = [last[0], Math.max(last[1], toUs)];
    else merged.push([fromUs, toUs]);
  }
  return merged;
}

/**
 * What fails by itself in a run of a seed: the same nodes at the same times whatever the rule. Instances do not fail,
 * because then writes stop under every rule.
 */
export function generateRandomFailures(
  { nodeMtbfUs, zoneMtbfUs, downtimeUs, losesDisk }: RandomFailureConfig,
  hostsPerZone: number,
  seed: number,
  untilUs: Micros,
): readonly Intervention[] {
  const rng = new SeededRng(seed);
  const zones = new Map(
    AZS.map((az) => [az, generateOutages(rng, zoneMtbfUs, downtimeUs, untilUs)]),
  );
  const acts = hostIds(hostsPerZone).flatMap((target): Intervention[] => {
    const nodeOutages = generateOutages(rng, nodeMtbfUs, downtimeUs, untilUs);
    const outages = mergeOutages([...nodeOutages, ...(zones.get(zoneOfHost(target)) ?? [])]);
    return [
      ...outages.flatMap(([fromUs, toUs]): Intervention[] => [
        { at: { timeUs: fromUs, n: 0 }, act: { op: 'crash', target } },
        { at: { timeUs: toUs, n: 0 }, act: { op: 'restore', target } },
      ]),
      // A zone that is out keeps its disks.
      ...(losesDisk ? nodeOutages : []).map(
        ([fromUs]): Intervention => ({ at: { timeUs: fromUs, n: 0 }, act: { op: 'lose', target } }),
      ),
    ];
  });
  return acts.toSorted((a, b) => a.at.timeUs - b.at.timeUs);
}
