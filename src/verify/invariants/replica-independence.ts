import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { interventionAt, partitionAct } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID, replicaId } from '../../sim/aurora/volume/topology.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type Breach, createBreach } from './invariant.ts';

/**
 * Checks I24 by running a scenario twice, the second time with the writer's messages to the
 * replicas blocked. Every commit must be acknowledged at the same time in both runs, because each
 * link's delays and losses are drawn independently. Reports the first commit that differs.
 *
 * Valid only for workloads that do not wait for undo purge, because purge waits for the oldest read
 * view on the replicas.
 */
export function checkCommitsIndependentOfReplicas(
  config: ClusterConfig,
  seed: number,
  untilUs: Micros,
): Breach | null {
  const replicas = Array.from({ length: config.replicas }, (_, i) => replicaId(i));
  const partition = interventionAt(0, partitionAct([INITIAL_WRITER_ID], replicas));
  const baseline = measureCommitTimes(config, seed, [], untilUs);
  const partitioned = measureCommitTimes(config, seed, [partition], untilUs);
  for (const [lsn, atUs] of baseline)
    if (partitioned.get(lsn) !== atUs)
      return createBreach(
        `The commit at LSN ${lsn} is acknowledged at ${atUs} µs with read replicas, but at ${partitioned.get(lsn)} µs without them.`,
        {
          lsns: [lsn],
          instances: replicas,
        },
      );
  return null;
}

/** Runs a scenario and returns the time at which each commit was acknowledged, keyed by LSN. */
function measureCommitTimes(
  config: ClusterConfig,
  seed: number,
  interventions: readonly Intervention[],
  untilUs: Micros,
): ReadonlyMap<number, Micros> {
  const world = new Kernel(createAuroraModel(config), seed, interventions);
  const commits = new Map<number, Micros>();
  for (const event of world.runUntil(untilUs)) {
    for (const note of event.notes)
      if (note.type === 'commit-returned') commits.set(note.lsn, world.position.timeUs);
  }
  return commits;
}
