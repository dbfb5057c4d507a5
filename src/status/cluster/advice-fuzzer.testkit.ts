import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { buildClusterView, type World } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { randomSmallCluster } from '../../verify/fuzz/cluster.ts';
import * as f from '../../verify/fuzz/faults.ts';
import { SeededRng } from '../../verify/fuzz/seeded-rng.ts';
import { remedyLabel } from '../../wording/remedy.ts';
import { diagnose } from './diagnose.ts';

const driver = createCompiledDriver();

const FAULT_GENERATORS: readonly f.FaultGenerator[] = [
  ...[f.crashHost, f.crashHost, f.crashHost, f.restoreHost, f.destroyHost, f.destroyRestartingHost],
  ...[f.crashWriter, f.crashWriter, f.crashRandomInstance, f.restoreRandomInstance, f.crashReplica],
  ...[
    f.crashZone,
    f.crashZone,
    f.restoreZone,
    f.toggleIsolation(f.storageHostIds),
    f.toggleIsolation(f.allInstanceIds),
  ],
  ...[
    f.toggleControlPlane,
    f.toggleControlPlane,
    f.promoteReplica,
    f.replaceSegment,
    f.patchHostOrZone,
    f.toggleExtendedZoneLoss,
    f.growVolume,
    f.corruptRandomPage,
  ],
  ...[
    f.toggleSlowNode,
    f.dropNextMessage,
    f.setMessageLoss,
    f.setMessageDuplication,
    f.partitionWriter,
    f.partitionNetwork,
    f.healPartitions,
  ],
  (rng) => [
    { op: 'isolate-zone', az: rng.pick(['A', 'B', 'C'] as const), on: rng.chancePermille(700) },
  ],
];

/**
 * The longest that any operation may take in these small clusters, including creating an instance
 * or repairing a segment.
 */
const PROGRESS_TIMEOUT_US = millis(8_000);
const POLL_INTERVAL_US = millis(50);
const MAX_ROUNDS = 60;

const runTo = (world: World, untilUs: Micros): void => {
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) world.step();
  world.advanceClock(untilUs);
};

const countCommits = (world: World): number => buildClusterView(world).counters.commits;

function statusOf(world: World) {
  const view = buildClusterView(world);
  const status = describeClusterStatus(view, world.network);
  const { action, isAutomatic: isWaiting } = diagnose(view, world.network).remedy;
  return (
    status && { ...status, isWaiting, action: action && { ...action, label: remedyLabel(action) } }
  );
}

type ClusterStatus = NonNullable<ReturnType<typeof statusOf>>;

const formatStatus = (status: ClusterStatus | null): string =>
  status
    ? `${status.headline} [${status.action?.label ?? '-'}]${status.isWaiting ? ' …' : ''}${status.blocksWrites ? ' !' : ''}`
    : 'healthy';

/**
 * Summarizes the cluster state that a waiting user can see, so that changes can be detected by
 * comparing strings.
 */
const clusterFingerprint = ({ hosts, instances, groups, clients }: ClusterView): string =>
  JSON.stringify([
    clients.map(({ endpoint }) => endpoint),
    hosts.map(({ state }) => state),
    instances.map(({ role, state, recovery }) => [
      role,
      state,
      recovery?.phase,
      recovery?.groups.map(({ answered }) => answered.length),
    ]),
    groups.map(({ places, segments }) => [places, segments.map(({ state }) => state)]),
  ]);

/**
 * A cluster for testing status messages, with a transcript of the acts applied and the statuses
 * reported.
 */
export class StatusTestCluster {
  readonly transcript: string[] = [];
  readonly config: ClusterConfig;
  #world: World;

  constructor(config: ClusterConfig, seed: number) {
    this.config = config;
    this.#world = new Kernel(createAuroraModel(config), seed, [], driver) as World;
  }

  get world(): World {
    return this.#world;
  }

  status(world = this.#world): ClusterStatus | null {
    return statusOf(world);
  }

  advance(us: Micros): void {
    runTo(this.#world, this.#world.position.timeUs + us);
  }

  act(acts: readonly Act[]): void {
    const at = this.#world.position;
    this.#world = this.#world.fork(acts.map((act) => ({ at, act }))) as World;
    this.advance(0);
    this.log(acts.map((act) => JSON.stringify(act)).join(' '));
  }

  log(message: string): void {
    this.transcript.push(`${this.#world.position.timeUs} ${message}`);
  }

  /**
   * True if a write submitted now either commits or leads to a status that reports blocked writes,
   * within the timeout.
   */
  commitsOrReportsBlock(): boolean {
    const at = this.#world.position;
    const fork = this.#world.fork([{ at, act: { op: 'write', count: 1 } }]) as World;
    const before = countCommits(fork);
    while (fork.position.timeUs < at.timeUs + PROGRESS_TIMEOUT_US) {
      runTo(fork, fork.position.timeUs + POLL_INTERVAL_US);
      if (countCommits(fork) > before || this.status(fork)?.blocksWrites) return true;
    }
    return false;
  }

  /** True if the cluster's visible state changes within the timeout without any intervention. */
  changesOverTime(): boolean {
    const before = clusterFingerprint(buildClusterView(this.#world));
    const headline = this.status()?.headline;
    const fork = this.#world.fork([]) as World;
    const untilUs = fork.position.timeUs + PROGRESS_TIMEOUT_US;
    while (fork.position.timeUs < untilUs) {
      runTo(fork, fork.position.timeUs + POLL_INTERVAL_US);
      if (clusterFingerprint(buildClusterView(fork)) !== before) return true;
      if (this.status(fork)?.headline !== headline) return true;
    }
    return false;
  }
}

/** Creates a small cluster with a random configuration and applies random faults to it. */
export function createRandomlyFaultedCluster(seed: number): StatusTestCluster {
  const rng = new SeededRng(seed);
  const quorumModel = rng.pick(['4/6', '4/6', '4/6', '3/4', '2/3', 'full-tail', '6/6'] as const);
  const baseConfig = randomSmallCluster(rng, {
    detectsFailures: rng.chancePermille(850),
    steadyLoad: true,
    perSecond: 40,
  });
  const config: ClusterConfig = { ...baseConfig, quorumModel, tailPpm: 0 };
  const cluster = new StatusTestCluster(config, seed);
  cluster.advance(millis(10));
  for (let i = rng.between(1, 6); i > 0; i--) {
    cluster.act(rng.pick(FAULT_GENERATORS)?.(rng, config) ?? []);
    cluster.advance(millis(rng.pick([0, 1, 20, 200])));
  }
  return cluster;
}

/**
 * Checks a status against the cluster's actual behavior. Returns a description of the mismatch, or
 * null if the status is accurate.
 */
function findStatusError(cluster: StatusTestCluster, status: ClusterStatus | null): string | null {
  if (status?.isWaiting && !cluster.changesOverTime())
    return 'the status says to wait, but nothing changes';
  if (!status?.blocksWrites)
    return cluster.commitsOrReportsBlock()
      ? null
      : 'writes are blocked, but the status does not say so';
  const isRestored = buildClusterView(cluster.world).restored?.state === 'open';
  return status.isWaiting || status.action || isRestored
    ? null
    : 'writes are blocked, but no action is suggested';
}

/**
 * Follows each status's suggested action until writes resume. Returns a description of the first
 * misleading status, or null if there was none.
 */
export function findMisleadingAdvice(cluster: StatusTestCluster): string | null {
  for (let round = 0; round <= MAX_ROUNDS; round++) {
    const status = cluster.status();
    cluster.log(formatStatus(status));
    const error = findStatusError(cluster, status);
    if (error !== null) return error;
    if (!status?.blocksWrites || (!status.action && !status.isWaiting)) return null;
    if (status.action) cluster.act([status.action.act]);
    cluster.advance(status.action ? POLL_INTERVAL_US : 4 * POLL_INTERVAL_US);
  }
  return 'the suggested actions never unblock writes';
}
