import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { AZS, hostIds, zoneOfHost } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';

/** How often storage fails at random, and for how long. */
export interface RandomFailureConfig {
  /** The mean uptime of a node between failures, or null if nodes never fail. */
  readonly nodeMtbfUs: Micros | null;
  /**
   * The mean uptime between failures of all storage nodes in a zone at once, or null if zones never
   * fail.
   */
  readonly zoneMtbfUs: Micros | null;
  /** How long a failed node or zone stays down. */
  readonly downtimeUs: Micros;
  /**
   * If true, a failed node loses its disk: it restarts empty, and its segments are rebuilt on other
   * nodes.
   */
  readonly losesDisk: boolean;
}

/**
 * True if the engine version supports shortening the interval between repair rounds. Older versions
 * keep their configured interval, so that existing links still give the same results.
 */
export const supportsFastRepairRounds = ({ engine }: ClusterConfig): boolean =>
  engineHasRule(engine, 'repair proceeds between rounds');

/** Speeds up failure detection and repair to match the experiment's exaggerated failure rates. */
export const withFastRepair = (config: ClusterConfig): ClusterConfig => ({
  ...config,
  segmentBytes: 10_000_000,
  // One hundredth of the default, the same factor as for the detection time.
  repairRoundUs: supportsFastRepairRounds(config) ? 2_000 : config.repairRoundUs,
  detection: { ...config.detection, segmentUs: 10_000 },
});

/** Failures are drawn in time steps of this length, with the same probability in each step. */
const STEP_US: Micros = 1_000;
const PROBABILITY_SCALE = 0x1_0000_0000;

type OutageInterval = readonly [fromUs: Micros, toUs: Micros];

/** Generates the outages of one node or zone up to `untilUs`. Each lasts `downUs`. */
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
 * Generates the random storage failures for a seed. The same nodes fail at the same times under
 * every quorum rule. Database instances never fail, because that would stop writes regardless of
 * the rule.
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
      // Only node failures destroy disks; zone outages do not.
      ...(losesDisk ? nodeOutages : []).map(
        ([fromUs]): Intervention => ({ at: { timeUs: fromUs, n: 0 }, act: { op: 'lose', target } }),
      ),
    ];
  });
  return acts.toSorted((a, b) => a.at.timeUs - b.at.timeUs);
}
