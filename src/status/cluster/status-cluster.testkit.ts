import { remedyLabel } from '../../analysis/wording/remedy.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { buildClusterView, type World } from '../../sim/aurora/view/cluster-view.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { diagnose } from './diagnose.ts';

const driver = createCompiledDriver();

/**
 * The longest that any operation may take in these small clusters, including creating an instance
 * or repairing a segment.
 */
const PROGRESS_TIMEOUT_US = millis(8_000);
const POLL_INTERVAL_US = millis(50);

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

/** A cluster that reports its status and its remedy. */
export class StatusTestCluster {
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
}
