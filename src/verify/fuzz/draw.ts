import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import {
  AZS,
  isInstanceId,
  SLOTS,
  segmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../../sim/aurora/volume/topology.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { smallCluster } from './cluster.ts';
import { SeededRng } from './dice.ts';
import { type Fault, healPartitionsAct, hostsOf, instancesOf } from './faults.ts';
import { OF_LOST_DATA, type Profile } from './profiles/profile.ts';
import { request } from './requests.ts';
import type { Schedule } from './schedule.ts';

/** Simulated time that everything may take to be well again: gossip, repair and attaching are slow. */
const RECOVERY_US = millis(30_000);
const FIRST_FAULT_US = millis(15);
/** Many short ones find more than few long ones, and some things only a longer one comes to. */
const SHORT_MS = [25, 50] as const;
const LONG_MS = [60, 120] as const;
const LONG_PERMILLE = 200;
const BURSTS = 5;
const MAX_REQUESTS = 4;
/** Once healed, the volume is written to again: whoever is the writer then has to answer. */
const WRITE_AFTER_US = millis(20);
const WRITES_AFTER = 8;
/** With so many hosts a group may have lost what only the backup has: outside of what the design survives. */
const TOO_MANY_LOST = 4;
/** A swarm's seed draws so many kinds of trouble. */
const MAX_SWARM_FAULT_KINDS = 5;

/** The schedule that a seed stands for. The same seed gives the same one, on every machine. */
export function scheduleOf(
  profile: Profile,
  seed: number,
  mutations: readonly MutationName[] = [],
): Schedule {
  const rng = new SeededRng(seed);
  const cluster = { ...smallCluster(rng, profile.changes(rng)), mutations };
  const [minMs, maxMs] = profile.lengthMs ?? (rng.permille(LONG_PERMILLE) ? LONG_MS : SHORT_MS);
  const lengthUs = millis(rng.between(minMs, maxMs));
  const kinds =
    profile.id === 'swarm'
      ? rng.some(profile.faults, rng.between(2, MAX_SWARM_FAULT_KINDS))
      : profile.faults;
  const permanent = profile.permanent?.(rng, cluster) ?? [];
  const drawn = [
    ...permanent.map((act) => at(rng.below(lengthUs), act)),
    ...(profile.isAll ? [] : firstLoss(rng)),
    ...always(profile, rng, cluster, lengthUs),
    ...faults(rng, cluster, lengthUs, kinds, profile.count),
    ...(profile.isAll ? [] : unasked(rng, cluster, lengthUs)),
  ];
  const { heals, excused } = promisedAfter(drawn, profile);
  const repairs = heals && !profile.isAll ? healed(cluster, lengthUs) : [];
  const healing = repairs.filter(({ act }) => !permanent.some((fault) => undoes(act, fault)));
  return {
    profile: profile.id,
    config: cluster,
    seed,
    interventions: [...drawn.toSorted((a, b) => a.at.timeUs - b.at.timeUs), ...healing],
    healedUs: heals ? lengthUs : null,
    endUs: heals ? lengthUs + (profile.recoveryTimeoutUs ?? RECOVERY_US) : lengthUs,
    excused,
    ...(profile.boundsCommitStalls && { boundsCommitStalls: true }),
  };
}

/** Whether all has to be well again, and what may be broken. */
function promisedAfter(
  drawn: readonly Intervention[],
  { heals = true, excused = [] }: Profile,
): Pick<Profile, 'heals'> & Pick<Schedule, 'excused'> {
  const lost = new Set(drawn.flatMap(({ act }) => (act.op === 'lose' ? [act.target] : [])));
  return lost.size < TOO_MANY_LOST ? { heals, excused } : { heals: false, excused: OF_LOST_DATA };
}

const at = (timeUs: Micros, act: Act): Intervention => ({ at: { timeUs, n: 0 }, act });

/** So that something goes wrong in every one. */
const firstLoss = (rng: SeededRng): readonly Intervention[] => [
  at(rng.below(FIRST_FAULT_US), {
    op: 'drop-next',
    target: segmentId(0, rng.pick(SLOTS) ?? 'a'),
  }),
];

const always = (
  { always: fixed }: Profile,
  rng: SeededRng,
  cluster: ClusterConfig,
  lengthUs: Micros,
): readonly Intervention[] =>
  (fixed?.(rng, cluster) ?? []).map(({ atPermille, act }) =>
    at(Math.floor((lengthUs * atPermille) / 1_000), act),
  );

function faults(
  rng: SeededRng,
  cluster: ClusterConfig,
  lengthUs: Micros,
  kinds: readonly Fault[],
  [min, max]: Profile['count'],
): readonly Intervention[] {
  return Array.from({ length: rng.between(min, max) }, () => {
    const timeUs = rng.below(lengthUs);
    return (rng.pick(kinds)?.(rng, cluster) ?? []).map((act) => at(timeUs, act));
  }).flat();
}

/** What goes on beside the trouble. */
const unasked = (
  rng: SeededRng,
  cluster: ClusterConfig,
  lengthUs: Micros,
): readonly Intervention[] => [
  ...requests(rng, cluster, lengthUs),
  ...(cluster.workload.on ? [] : bursts(rng, lengthUs)),
];

const requests = (
  rng: SeededRng,
  cluster: ClusterConfig,
  lengthUs: Micros,
): readonly Intervention[] =>
  Array.from({ length: rng.below(MAX_REQUESTS + 1) }, () =>
    at(rng.below(lengthUs), request(rng, cluster)),
  );

/** Load that comes all at once, now and then. */
const bursts = (rng: SeededRng, lengthUs: Micros): readonly Intervention[] =>
  Array.from({ length: BURSTS }, () =>
    at(rng.below(lengthUs), { op: 'write', count: rng.between(2, 6) }),
  );

/** True if a healing act would restart or reconnect a machine that a permanent fault has taken out. */
function undoes(healing: Act, fault: Act): boolean {
  if (healing.op === 'slow') return false;
  if ('target' in healing && 'target' in fault) return healing.target === fault.target;
  const az = zoneHitBy(healing);
  return az !== null && az === zoneHitBy(fault);
}

function zoneHitBy(act: Act): string | null {
  if ('az' in act) return act.az;
  if (!('target' in act) || act.target === null) return null;
  return isInstanceId(act.target) ? zoneOfInstance(act.target) : zoneOfHost(act.target);
}

/** Everything broken is whole again, and the load stops. */
function healed(cluster: ClusterConfig, timeUs: Micros): readonly Intervention[] {
  const acts: Act[] = [
    { op: 'workload', workload: { ...cluster.workload, on: false } },
    { op: 'control', on: true },
    { op: 'loss', ppm: 0 },
    { op: 'duplicate', ppm: 0 },
    healPartitionsAct(cluster),
    // Instances that were started in the place of others are known to their zones alone.
    ...AZS.map((az): Act => ({ op: 'restore-zone', az })),
  ];
  for (const target of [...hostsOf(cluster), ...instancesOf(cluster)])
    acts.push(
      { op: 'isolate', target, on: false },
      { op: 'slow', target, on: false },
      { op: 'restore', target },
    );
  const again: Act = { op: 'write', count: WRITES_AFTER };
  return [...acts.map((act) => at(timeUs, act)), at(timeUs + WRITE_AFTER_US, again)];
}
