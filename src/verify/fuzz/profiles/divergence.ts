import type { Act } from '../../../sim/aurora/intervention.ts';
import { SIX_NODE_VOLUME } from '../../../sim/aurora/script-builders.ts';
import {
  AZS,
  INITIAL_WRITER_ID,
  initialHostOf,
  replicaId,
  SLOTS,
  segmentId,
  zoneOfHost,
} from '../../../sim/aurora/volume/topology.ts';
import type { ClusterOverrides } from '../cluster.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile, PermilleTimedActs, Script } from './profile.ts';
import { actsAtPermille, crashActs } from './profile-helpers.ts';

const REPLICA = replicaId(0);

/**
 * Returns the settings of a cluster with one protection group, one replica as a failover target,
 * and no workload.
 */
export const idleClusterOverrides = (rng: SeededRng): ClusterOverrides => ({
  ...SIX_NODE_VOLUME,
  replicas: 1,
  connections: 3,
  steadyLoad: false,
  pgclRule: rng.pick(['scl', 'perRecord']),
});

/**
 * Defaults for a profile that runs only its own acts, with no added load, message loss or healing.
 */
export const SCRIPT_ONLY_DEFAULTS = {
  overrides: idleClusterOverrides,
  // At 200 ms, one unit of `atPermille` is 0.2 ms.
  lengthMs: [200, 200],
  faults: [],
  faultCount: [0, 0],
  scriptOnly: true,
  heals: false,
} as const;

export const writerPartitionActs = (hosts: readonly string[], on: boolean): readonly Act[] =>
  hosts.length === 0 ? [] : [{ op: 'partition', from: [INITIAL_WRITER_ID], to: hosts, on }];

/** Builds a sequence of timed acts. Times and waits are in thousandths of the run's length. */
class ScriptBuilder {
  readonly #rng: SeededRng;
  readonly acts: PermilleTimedActs[] = [];
  #atPermille = 0;

  constructor(rng: SeededRng) {
    this.#rng = rng;
  }

  wait(min: number, max: number): this {
    this.#atPermille += this.#rng.between(min, max);
    return this;
  }

  add(...acts: readonly Act[]): this {
    this.acts.push(actsAtPermille(this.#atPermille, acts));
    return this;
  }

  /** Adds the acts with a probability of `permille` / 1,000. */
  maybeAdd(permille: number, ...acts: readonly Act[]): this {
    return this.#rng.chancePermille(permille) ? this.add(...acts) : this;
  }
}

/** Picks the storage nodes that will miss a write: either one per zone, or a random subset. */
const pickMissedHosts = (rng: SeededRng, hosts: readonly string[]): readonly string[] =>
  rng.chancePermille(200)
    ? AZS.flatMap((az) =>
        rng.sample(
          hosts.filter((id) => zoneOfHost(id) === az),
          1,
        ),
      )
    : rng.sample(hosts, rng.pick([0, 2, 2, 3, 4, 5]));

/**
 * Adds a few writes that each reach only some segments. Returns the storage nodes that receive all
 * of them.
 */
function addDivergentWrites(
  script: ScriptBuilder,
  rng: SeededRng,
  hosts: readonly string[],
): readonly string[] {
  let complete = hosts;
  for (let remaining = rng.between(1, 3); remaining > 0; remaining--) {
    const missed = pickMissedHosts(rng, hosts);
    complete = complete.filter((host) => !missed.includes(host));
    script
      .add(...writerPartitionActs(missed, true), { op: 'write', count: rng.between(1, 2) })
      .wait(2, 40)
      .add(...writerPartitionActs(missed, false));
  }
  return complete;
}

/**
 * Generates the acts between the last write and the writer's crash. `complete` lists the storage
 * nodes that have every write.
 */
type BeforeCrashActs = (rng: SeededRng, complete: readonly string[]) => readonly Act[];

/**
 * Returns a script that makes the segments diverge: each write reaches only some of them, and
 * gossip is usually blocked. The writer then crashes, usually along with the storage nodes that
 * have every write. In some runs, the next writer crashes too.
 */
const divergenceScript =
  (beforeCrash: BeforeCrashActs = () => []): Script =>
  (rng, cluster, restartPermille) => {
    const hosts = SLOTS.map((slot) => initialHostOf(cluster, 0, slot));
    const script = new ScriptBuilder(rng).wait(5, 20);
    script.maybeAdd(700, { op: 'partition', from: hosts, to: hosts, on: true });
    const complete = addDivergentWrites(script, rng, hosts);
    const beforeCrashActs = beforeCrash(rng, complete);
    script.maybeAdd(200, { op: 'read', target: REPLICA }).add(...beforeCrashActs);
    script.wait(0, beforeCrashActs.length > 0 ? 150 : 10);
    const crashed = rng.chancePermille(700)
      ? complete.slice(0, 4)
      : rng.sample(hosts, rng.below(4));
    script.add(...crashActs([INITIAL_WRITER_ID, ...crashed]));
    if (rng.chancePermille(400)) {
      const next = rng.chancePermille(700) ? complete : rng.sample(hosts, 2);
      script
        .wait(restartPermille + 130, restartPermille + 200)
        .add({ op: 'read', target: REPLICA })
        .wait(10, 40);
      script.add(...crashActs([REPLICA, ...next]));
      script.add(
        ...[INITIAL_WRITER_ID, ...crashed].map((target): Act => ({ op: 'restore', target })),
      );
    }
    return script.acts.flat();
  };

/** Replaces a segment, choosing one that has every write if there is one. */
const replaceMember: BeforeCrashActs = (rng, complete) => {
  const target = rng.pick(complete) ?? segmentId(0, rng.pick(SLOTS) ?? 'a');
  return [{ op: 'replace', target, reason: 'hot' }];
};

/** Crashes a zone and declares the outage long-term, which changes the write quorum to 3 of 4. */
const loseZoneLongTerm: BeforeCrashActs = (rng) => {
  const az = rng.pick(AZS) ?? 'C';
  return [
    { op: 'crash-zone', az },
    { op: 'extended-loss', az, on: true },
  ];
};

const DIVERGENCE_DEFAULTS = { ...SCRIPT_ONLY_DEFAULTS, failovers: 2 } as const;

/**
 * Profiles in which the segments have diverged when the writer crashes. Each uses a different
 * quorum configuration.
 */
export const DIVERGENCE_PROFILES: readonly FaultProfile[] = [
  {
    ...DIVERGENCE_DEFAULTS,
    id: 'copies-apart',
    title: 'A crash with diverged segments',
    says: 'Each write reaches only some segments, and gossip is blocked. Then the writer and some storage nodes crash.',
    script: divergenceScript(),
  },
  {
    ...DIVERGENCE_DEFAULTS,
    id: 'tails-apart',
    title: 'A crash with diverged full and tail segments',
    says: 'Three full and three tail segments diverge, and then the writer crashes.',
    overrides: (rng) => ({ ...idleClusterOverrides(rng), quorumModel: 'full-tail' }),
    script: divergenceScript(),
  },
  {
    ...DIVERGENCE_DEFAULTS,
    id: 'groups-apart',
    title: 'One of two protection groups falls behind',
    says: 'The segments of one protection group diverge while a second, on separate storage nodes, receives every write. Then the writer crashes.',
    overrides: (rng) => ({ ...idleClusterOverrides(rng), groups: 2, hostsPerZone: 4 }),
    script: divergenceScript(),
  },
  {
    ...DIVERGENCE_DEFAULTS,
    id: 'member-replaced',
    title: 'A crash after a diverged segment is replaced',
    says: 'Segments diverge, one of them is replaced, and then the writer crashes.',
    overrides: (rng) => ({ ...idleClusterOverrides(rng), hostsPerZone: 3 }),
    script: divergenceScript(replaceMember),
  },
  {
    ...DIVERGENCE_DEFAULTS,
    id: 'zone-given-up',
    title: 'A crash with diverged segments and a 3 of 4 quorum',
    says: 'Segments diverge, an Availability Zone fails and the write quorum changes to 3 of 4, and then the writer crashes.',
    script: divergenceScript(loseZoneLongTerm),
  },
];
