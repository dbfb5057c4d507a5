import type { Act } from '../../../../sim/aurora/intervention.ts';
import { sqlAct } from '../../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID, zoneOfInstance } from '../../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';
import * as f from '../../faults.ts';
import type { SeededRng } from '../../seeded-rng.ts';

/** Generates the acts that start a fault and the acts that end it. */
export type Disruption = (
  rng: SeededRng,
  cluster: ClusterConfig,
) => { readonly start: readonly Act[]; readonly end: readonly Act[] };

/** No session script uses this session, so it is never blocked on a row lock. */
const ADMIN_SESSION = 110;
const FIRST_OPERATOR_SESSION = 120;

const randomReplica = (rng: SeededRng, cluster: ClusterConfig): ActorId =>
  rng.pick(f.replicaIds(cluster)) ?? INITIAL_WRITER_ID;

const crashAndRestore = (target: ActorId): ReturnType<Disruption> => ({
  start: [{ op: 'crash', target }],
  end: [{ op: 'restore', target }],
});

const isolateAndReconnect = (target: ActorId): ReturnType<Disruption> => ({
  start: [{ op: 'isolate', target, on: true }],
  end: [{ op: 'isolate', target, on: false }],
});

const withoutRepair =
  (fault: f.FaultGenerator): Disruption =>
  (rng, cluster) => ({ start: fault(rng, cluster), end: [] });

export const failOverToReplica = withoutRepair(f.promoteReplica);
export const patchWriter = withoutRepair(f.patchWriter);
export const crashAndRestoreWriter: Disruption = () => crashAndRestore(INITIAL_WRITER_ID);
export const crashAndRestoreReplica: Disruption = (rng, cluster) =>
  crashAndRestore(randomReplica(rng, cluster));
export const isolateWriter: Disruption = () => isolateAndReconnect(INITIAL_WRITER_ID);
export const isolateReplica: Disruption = (rng, cluster) =>
  isolateAndReconnect(randomReplica(rng, cluster));

export const restartWriter: Disruption = () => {
  const { start, end } = crashAndRestore(INITIAL_WRITER_ID);
  return { start: [...start, ...end], end: [] };
};

/**
 * Fails over while the old writer is partitioned, so the old writer keeps serving the clients that
 * can still reach it.
 */
export const promoteBehindPartition: Disruption = (rng, cluster) => {
  const { start, end } = isolateAndReconnect(INITIAL_WRITER_ID);
  return { start: [...start, ...f.promoteReplica(rng, cluster)], end };
};

export const crashWriterZone: Disruption = (_, { deployment }) => {
  const az = zoneOfInstance(INITIAL_WRITER_ID, { deployment });
  return { start: [{ op: 'crash-zone', az }], end: [{ op: 'restore-zone', az }] };
};

export const alterSystemCrash: Disruption = (rng) => {
  const what = rng.pick(['instance', 'dispatcher', 'node'] as const);
  const crash = sqlAct(ADMIN_SESSION, INITIAL_WRITER_ID, { kind: 'system', does: 'crash', what });
  return { start: [crash], end: [] };
};

/** Tries to kill one or two of the users' connections on every instance. */
export const killConnections: Disruption = (rng, cluster) => {
  const victims = Array.from({ length: rng.between(1, 2) }, () => rng.between(101, 104));
  const start = f
    .allInstanceIds(cluster)
    .flatMap((endpoint, i) =>
      victims.map((connection) =>
        sqlAct(FIRST_OPERATOR_SESSION + i, endpoint, { kind: 'system', does: 'kill', connection }),
      ),
    );
  return { start, end: [] };
};

/**
 * Blocks messages from the writer to the replicas, so forwarded statements execute but their
 * replies are lost.
 */
export const dropForwardedReplies: Disruption = (_, cluster) => {
  const link = { op: 'partition', from: [INITIAL_WRITER_ID], to: f.replicaIds(cluster) } as const;
  return { start: [{ ...link, on: true }], end: [{ ...link, on: false }] };
};
