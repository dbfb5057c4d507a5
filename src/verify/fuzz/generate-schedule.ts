/**
 * The fuzzer's schedule generator. A seed and a `FaultProfile` determine a `FuzzSchedule`: a small
 * random cluster (`cluster.ts`) plus timed faults (`faults.ts`) and client requests
 * (`requests.ts`). Most schedules end by repairing their faults.
 *
 * `runSchedule` checks the safety invariants throughout the run, and liveness after the repair.
 * `batch.ts` runs a range of seeds, and `shrinkFailure` reduces a failing schedule to a small
 * reproduction.
 */
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { interventionAt } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION, engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { promotionTimeUs } from '../../sim/aurora/settings/promotion.ts';
import {
  AZS,
  isInstanceId,
  SLOTS,
  segmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../../sim/aurora/volume/topology.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { randomSmallCluster } from './cluster.ts';
import {
  allInstanceIds,
  type FaultGenerator,
  healPartitionsAct,
  storageHostIds,
} from './faults.ts';
import { type FaultProfile, INVARIANTS_BROKEN_BY_DATA_LOSS } from './profiles/profile.ts';
import { randomRequest } from './requests.ts';
import type { FuzzSchedule } from './schedule.ts';
import { SeededRng } from './seeded-rng.ts';

/**
 * The simulated time that the cluster has to recover after the faults are healed. It is long
 * because gossip, repair and attaching to the volume are slow.
 */
const RECOVERY_TIMEOUT_US = millis(30_000);
const FIRST_FAULT_US = millis(15);
/**
 * The range of lengths for most runs. Many short runs find more bugs than a few long ones, but some
 * states are reached only in a long run.
 */
const SHORT_RUN_MS = [25, 50] as const;
const LONG_RUN_MS = [60, 120] as const;
const LONG_RUN_PERMILLE = 200;
const BURST_COUNT = 5;
const MAX_REQUESTS = 4;
/**
 * The delay between healing and a final set of writes, which checks that the current writer still
 * responds.
 */
const POST_HEAL_WRITE_DELAY_US = millis(20);
const POST_HEAL_WRITE_COUNT = 8;
/**
 * If this many storage nodes are destroyed, a protection group may lose data that survives only in
 * the backup. The design does not tolerate that.
 */
const DATA_LOSS_HOST_COUNT = 4;
/** The maximum number of fault types that one seed of the `swarm` profile uses. */
const MAX_SWARM_FAULT_KINDS = 5;

/**
 * Generates the schedule for a profile and a seed. The result is deterministic on every platform.
 */
export function generateSchedule(
  profile: FaultProfile,
  seed: number,
  mutations: readonly MutationName[] = [],
  engine = ENGINE_VERSION,
): FuzzSchedule {
  const rng = new SeededRng(seed);
  const cluster = { ...randomSmallCluster(rng, profile.overrides?.(rng) ?? {}), mutations, engine };
  const { baseUs, restartUs, lengthUs } = chooseLength(profile, rng, cluster);
  const kinds =
    profile.id === 'swarm'
      ? rng.sample(profile.faults, rng.between(2, MAX_SWARM_FAULT_KINDS))
      : profile.faults;
  const permanent = profile.permanentFaults?.(rng, cluster) ?? [];
  const generated = [
    ...permanent.map((act) => interventionAt(rng.below(lengthUs), act)),
    ...(profile.scriptOnly ? [] : initialMessageLoss(rng)),
    ...(profile.script?.(rng, cluster, Math.floor((1_000 * restartUs) / baseUs)) ?? []).map(
      ({ atPermille, act }) => interventionAt(Math.floor((baseUs * atPermille) / 1_000), act),
    ),
    ...randomFaults(rng, cluster, lengthUs, kinds, profile.faultCount),
    ...(profile.scriptOnly ? [] : backgroundLoad(rng, cluster, lengthUs)),
  ];
  const { heals, ignoredInvariants } = guaranteesAfter(generated, profile);
  const repairs = heals && !profile.scriptOnly ? healingInterventions(cluster, lengthUs) : [];
  const healing = repairs.filter(
    ({ act }) => !permanent.some((fault) => undoesFault(act, fault, cluster)),
  );
  return {
    profile: profile.id,
    config: cluster,
    seed,
    interventions: [...generated.toSorted((a, b) => a.at.timeUs - b.at.timeUs), ...healing],
    healedUs: heals ? lengthUs : null,
    endUs: heals ? lengthUs + (profile.recoveryTimeoutUs ?? RECOVERY_TIMEOUT_US) : lengthUs,
    ignoredInvariants,
    ...(profile.boundsCommitStalls && { boundsCommitStalls: true }),
  };
}

function chooseLength(
  { lengthMs, failovers = 0 }: FaultProfile,
  rng: SeededRng,
  cluster: ClusterConfig,
) {
  const [minMs, maxMs] =
    lengthMs ?? (rng.chancePermille(LONG_RUN_PERMILLE) ? LONG_RUN_MS : SHORT_RUN_MS);
  const baseUs = millis(rng.between(minMs, maxMs));
  const restartUs = engineHasRule(cluster.engine, 'fuzzing allows for restarts')
    ? promotionTimeUs(cluster)
    : 0;
  return { baseUs, restartUs, lengthUs: baseUs + failovers * restartUs };
}

/**
 * Returns whether the cluster must recover from the generated faults, and which invariants they are
 * allowed to violate.
 */
function guaranteesAfter(
  generated: readonly Intervention[],
  { heals = true, ignoredInvariants = [] }: FaultProfile,
): Pick<FaultProfile, 'heals'> & Pick<FuzzSchedule, 'ignoredInvariants'> {
  const lost = new Set(generated.flatMap(({ act }) => (act.op === 'lose' ? [act.target] : [])));
  return lost.size < DATA_LOSS_HOST_COUNT
    ? { heals, ignoredInvariants }
    : { heals: false, ignoredInvariants: INVARIANTS_BROKEN_BY_DATA_LOSS };
}

/** Drops one message early in the run, so that the schedule has at least one fault. */
const initialMessageLoss = (rng: SeededRng): readonly Intervention[] => [
  interventionAt(rng.below(FIRST_FAULT_US), {
    op: 'drop-next',
    target: segmentId(0, rng.pick(SLOTS) ?? 'a'),
  }),
];

function randomFaults(
  rng: SeededRng,
  cluster: ClusterConfig,
  lengthUs: Micros,
  kinds: readonly FaultGenerator[],
  [min, max]: FaultProfile['faultCount'],
): readonly Intervention[] {
  return Array.from({ length: rng.between(min, max) }, () => {
    const timeUs = rng.below(lengthUs);
    return (rng.pick(kinds)?.(rng, cluster) ?? []).map((act) => interventionAt(timeUs, act));
  }).flat();
}

/** Generates the client requests that run alongside the faults. An idle cluster also gets bursts. */
function backgroundLoad(rng: SeededRng, cluster: ClusterConfig, lengthUs: Micros): Intervention[] {
  const atRandomTimes = (length: number, act: () => Act) =>
    Array.from({ length }, () => interventionAt(rng.below(lengthUs), act()));
  const burstCount = cluster.workload.on ? 0 : BURST_COUNT;
  return [
    ...atRandomTimes(rng.below(MAX_REQUESTS + 1), () => randomRequest(rng, cluster)),
    ...atRandomTimes(burstCount, () => ({ op: 'write', count: rng.between(2, 6) })),
  ];
}

/**
 * True if a healing act would restart or reconnect a node or instance that a permanent fault took
 * down.
 */
function undoesFault(healing: Act, fault: Act, cluster: ClusterConfig): boolean {
  if (healing.op === 'slow') return false;
  if (healing.op === 'partition') return fault.op === 'partition';
  if ('target' in healing && 'target' in fault) return healing.target === fault.target;
  const az = affectedZone(healing, cluster);
  return az !== null && az === affectedZone(fault, cluster);
}

function affectedZone(act: Act, { deployment }: ClusterConfig): string | null {
  if ('az' in act) return act.az;
  if (!('target' in act) || act.target === null) return null;
  return isInstanceId(act.target)
    ? zoneOfInstance(act.target, { deployment })
    : zoneOfHost(act.target);
}

/**
 * Returns the interventions that stop the workload, repair all faults, and then issue a few final
 * writes.
 */
function healingInterventions(cluster: ClusterConfig, timeUs: Micros): readonly Intervention[] {
  const acts: Act[] = [
    { op: 'workload', workload: { ...cluster.workload, on: false } },
    { op: 'control', on: true },
    { op: 'loss', ppm: 0 },
    { op: 'duplicate', ppm: 0 },
    healPartitionsAct(cluster),
    // Replacement instances are not listed in the configuration, so they can be restored only
    // through their zones.
    ...AZS.map((az): Act => ({ op: 'restore-zone', az })),
  ];
  for (const target of [...storageHostIds(cluster), ...allInstanceIds(cluster)])
    acts.push(
      { op: 'isolate', target, on: false },
      { op: 'slow', target, on: false },
      { op: 'restore', target },
    );
  const finalWrites: Act = { op: 'write', count: POST_HEAL_WRITE_COUNT };
  return [
    ...acts.map((act) => interventionAt(timeUs, act)),
    interventionAt(timeUs + POST_HEAL_WRITE_DELAY_US, finalWrites),
  ];
}
