import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID, replicaId } from '../../sim/aurora/volume/topology.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type Breach, createBreach } from './invariant.ts';

/**
 * I24 as two runs of one scenario: in the second the replicas hear nothing of the writer. Every commit is
 * answered at the same moment in both, because the luck of a message depends on its own link alone. What
 * it finds at most is the first commit that differs; for loads that do not wait for purge, which does wait
 * for the oldest read view of replicas.
 */
export function checkCommitsIndependentOfReplicas(
  config: ClusterConfig,
  seed: number,
  untilUs: Micros,
): Breach | null {
  const replicas = Array.from({ length: config.replicas }, (_, i) => replicaId(i));
  const partition: Intervention = {
    at: { timeUs: 0, n: 0 },
    act: { op: 'partition', from: [INITIAL_WRITER_ID], to: replicas, on: true },
  };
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

/** When each commit was answered. */
function measureCommitTimes(
  config: ClusterConfig,
  seed: number,
  interventions: readonly Intervention[],
  untilUs: Micros,
): ReadonlyMap<number, Micros> {
  const world = new Kernel(createAuroraModel(config), seed, interventions);
  const commits = new Map<number, Micros>();
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) {
    const event = world.step();
    for (const note of event?.notes ?? [])
      if (note.type === 'commit-returned') commits.set(note.lsn, world.position.timeUs);
  }
  return commits;
}
