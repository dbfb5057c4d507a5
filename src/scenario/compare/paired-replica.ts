/** Finds the Aurora replica that MySQL's replica is added with, and killed with. */

import { memoize } from '../../base/memoize.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { nextReplicaId, replicaId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Run } from '../run.ts';

interface PairedAddition {
  /** The intervention that adds both replicas. */
  readonly addition: Intervention;
  readonly index: number;
  /** Aurora's replica. */
  readonly id: ActorId;
}

/** Returns what keeps Aurora from starting an instance in zone C after an act, given what did before. */
function obstaclesAfter(obstacles: readonly string[], act: Act): readonly string[] {
  const toggle = (name: string, isOn: boolean) =>
    isOn ? [...obstacles, name] : obstacles.filter((each) => each !== name);
  if (act.op === 'control') return toggle('control', !act.on);
  if (!('az' in act) || act.az !== 'C') return obstacles;
  if (act.op === 'isolate-zone') return toggle('partition', act.on);
  if (act.op === 'crash-zone' || act.op === 'restore-zone')
    return toggle('outage', act.op === 'crash-zone');
  return obstacles;
}

/** Only the first act that asks for MySQL's replica, and that Aurora can carry out, adds it. */
export const findPairedAddition = memoize(
  ({ scenario, interventions }: Run): PairedAddition | null => {
    const { deployment, source, replicas } = scenario.config;
    if (deployment || source !== 'sql') return null;
    const ids = Array.from({ length: replicas }, (_, k) => replicaId(k));
    let obstacles: readonly string[] = [];
    for (const [index, addition] of interventions.entries()) {
      const { act } = addition;
      obstacles = obstaclesAfter(obstacles, act);
      if (act.op !== 'add-instance' || act.az !== 'C' || obstacles.length > 0) continue;
      const id = nextReplicaId(ids, act.az);
      if (!id) return null;
      if (act.mysqlReplica) return { addition, index, id };
      ids.push(id);
    }
    return null;
  },
);
