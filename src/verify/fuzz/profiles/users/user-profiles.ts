/**
 * Fault profiles that simulate users at the SQL console. A few sessions send one statement at a
 * time, continue after errors, and have transactions open when an instance fails. There is no
 * background load, so runs are cheap.
 *
 * `session-script.ts` generates the statements, and `disruptions.ts` generates the faults.
 */

import type { Act } from '../../../../sim/aurora/intervention.ts';
import { SIX_NODE_VOLUME, sqlAct } from '../../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../../sim/aurora/settings/config.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';
import { seconds } from '../../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../../cluster.ts';
import * as f from '../../faults.ts';
import type { SeededRng } from '../../seeded-rng.ts';
import type { FaultProfile, PermilleTimedActs } from '../profile.ts';
import { actsAtPermille } from '../profile-helpers.ts';
import * as d from './disruptions.ts';
import {
  forwardingScript,
  readerScript,
  SELECT_ALL_SESSION_ROWS,
  type SessionScript,
  writerScript,
} from './session-script.ts';

/** The length of a run. It is kept as short as possible, because most events are heartbeats. */
const LENGTH_MS = 500;
/** Transactions begin and the first fault occurs within this time from the start of the run. */
const BEGIN_WINDOW_MS = 20;
/**
 * The period in which sessions resume and faults end. An instance restarts in 100 ms, so statements
 * arrive before, during and after a restart.
 */
const FAULT_WINDOW_MS = 200;
/**
 * When the final reads are sent. Restarts have finished by then, but a client may still need 100 to
 * 300 ms to look up the writer.
 */
const FINAL_READS_MS = 330;

const actsAtMs = (ms: number, acts: readonly Act[]): PermilleTimedActs =>
  actsAtPermille((ms * 1_000) / LENGTH_MS, acts);

const ROLLBACK: Statement = { kind: 'rollback' };
const FIRST_SESSION = 101;
const FIRST_FINAL_SESSION = 111;

type UserGenerator = (rng: SeededRng, cluster: ClusterConfig) => readonly [ActorId, SessionScript];

const clusterEndpointUser: UserGenerator = (rng) => [CLUSTER_ENDPOINT, writerScript(rng)];
const firstWriterUser: UserGenerator = (rng) => [INITIAL_WRITER_ID, writerScript(rng)];
const readingUser: UserGenerator = (rng, cluster) => [
  rng.pick([CLUSTER_ENDPOINT, ...f.allInstanceIds(cluster)]),
  readerScript(rng),
];
const forwardingUser: UserGenerator = (rng, cluster) => [
  rng.pick(f.replicaIds(cluster)) ?? INITIAL_WRITER_ID,
  forwardingScript(rng),
];

/**
 * Generates the acts of one user's session. Each statement is a separate act, so an error does not
 * cancel the rest.
 */
function userSessionActs(
  rng: SeededRng,
  cluster: ClusterConfig,
  session: number,
  user: UserGenerator,
): PermilleTimedActs {
  const [endpoint, script] = user(rng, cluster);
  const acts = (statements: readonly Statement[], target = endpoint) =>
    statements.map((statement) => sqlAct(session, target, statement));
  // Some users also switch to another endpoint, even if they still have a transaction open.
  const [otherEndpoint, otherScript] = rng.pick([
    clusterEndpointUser,
    firstWriterUser,
    forwardingUser,
  ])(rng, cluster);
  const extra = rng.chancePermille(300)
    ? acts([...otherScript.beforeFault, ...otherScript.afterFault], otherEndpoint)
    : [];
  const startMs = rng.below(BEGIN_WINDOW_MS / 2);
  const resumeMs = startMs + rng.below(rng.pick([BEGIN_WINDOW_MS, FAULT_WINDOW_MS]));
  return [
    ...actsAtMs(startMs, acts(script.beforeFault)),
    ...actsAtMs(resumeMs, acts(script.afterFault)),
    ...actsAtMs(rng.between(startMs, FAULT_WINDOW_MS), extra),
    ...actsAtMs(FINAL_READS_MS, [
      ...acts([ROLLBACK]),
      ...(extra.length > 0 ? acts([ROLLBACK], otherEndpoint) : []),
    ]),
  ];
}

function disruptionActs(
  rng: SeededRng,
  cluster: ClusterConfig,
  disruption: d.Disruption,
  withinMs: number,
) {
  const { start, end } = disruption(rng, cluster);
  const startMs = rng.below(withinMs);
  const endMs = rng.between(startMs, rng.pick([startMs + BEGIN_WINDOW_MS, FAULT_WINDOW_MS]));
  // Repeat the repair at the end of the run, where shrinking never removes acts. Otherwise
  // shrinking could drop the repair and cause a false liveness failure.
  return [...actsAtMs(startMs, start), ...actsAtMs(endMs, end), ...actsAtMs(LENGTH_MS, end)];
}

/**
 * Reads from the cluster endpoint and from every instance in new sessions. One more read at the end
 * keeps the run going while the others complete.
 */
function finalReads(cluster: ClusterConfig): PermilleTimedActs {
  const reads = [CLUSTER_ENDPOINT, ...f.allInstanceIds(cluster)].map((endpoint, i) =>
    sqlAct(FIRST_FINAL_SESSION + i, endpoint, SELECT_ALL_SESSION_ROWS),
  );
  return [...actsAtMs(FINAL_READS_MS, reads), ...actsAtMs(LENGTH_MS, reads.slice(0, 1))];
}

interface UserProfileSpec extends Pick<FaultProfile, 'id' | 'title' | 'says' | 'overrides'> {
  readonly users: readonly [UserGenerator, ...UserGenerator[]];
  /** One of these faults occurs while transactions are open. */
  readonly firstFaults: readonly [d.Disruption, ...d.Disruption[]];
  /** In 40% of runs, one of these faults also occurs. */
  readonly secondFaults: readonly [d.Disruption, ...d.Disruption[]];
}

/** The smallest possible cluster, with no workload and infrequent backups and scrubbing. */
const QUIET_CLUSTER: ClusterOverrides = {
  source: 'sql',
  steadyLoad: false,
  ...SIX_NODE_VOLUME,
  backupEveryUs: seconds(5),
  scrubEveryUs: seconds(5),
};

const createUserProfile = ({
  users,
  firstFaults,
  secondFaults,
  overrides,
  ...text
}: UserProfileSpec): FaultProfile => ({
  ...text,
  overrides: (rng) => ({ ...QUIET_CLUSTER, ...overrides?.(rng) }),
  scriptOnly: true,
  lengthMs: [LENGTH_MS, LENGTH_MS],
  faults: [],
  faultCount: [0, 0],
  script: (rng, cluster) => [
    ...Array.from({ length: rng.between(2, 4) }, (_, i) =>
      userSessionActs(rng, cluster, FIRST_SESSION + i, i === 0 ? users[0] : rng.pick(users)),
    ).flat(),
    ...disruptionActs(rng, cluster, rng.pick(firstFaults), BEGIN_WINDOW_MS),
    ...(rng.chancePermille(400)
      ? disruptionActs(rng, cluster, rng.pick(secondFaults), FAULT_WINDOW_MS)
      : []),
    ...finalReads(cluster),
  ],
  // Each session may have to wait for several lock or idle timeouts in a row.
  recoveryTimeoutUs: seconds(630),
});

const WRITER_FAULTS = [
  d.crashAndRestoreWriter,
  d.restartWriter,
  d.isolateWriter,
  d.crashWriterZone,
  d.alterSystemCrash,
] as const;
const FAILOVERS = [d.failOverToReplica, d.promoteBehindPartition, ...WRITER_FAULTS] as const;
const FORWARDING_FAULTS = [
  d.dropForwardedReplies,
  d.crashAndRestoreReplica,
  d.isolateReplica,
  ...FAILOVERS,
] as const;

export const USER_SESSION_PROFILES: readonly FaultProfile[] = [
  createUserProfile({
    id: 'user-failover',
    title: 'Open transactions across a failover',
    says: 'Sessions have transactions open while the writer is demoted, crashes, restarts, is partitioned, or loses its Availability Zone.',
    users: [clusterEndpointUser, clusterEndpointUser, firstWriterUser, readingUser],
    firstFaults: FAILOVERS,
    secondFaults: [d.failOverToReplica, d.crashAndRestoreReplica, ...FAILOVERS],
    overrides: (rng) => ({
      replicas: rng.between(1, 2),
      detectsFailures: rng.chancePermille(500),
    }),
  }),
  createUserProfile({
    id: 'user-forwarding',
    title: 'Open transactions through a replica',
    says: 'Sessions forward transactions at each consistency level while replies are lost and either instance fails.',
    users: [forwardingUser, forwardingUser, clusterEndpointUser, readingUser],
    firstFaults: FORWARDING_FAULTS,
    secondFaults: FORWARDING_FAULTS,
    overrides: (rng) => ({
      replicas: rng.between(1, 2),
      detectsFailures: rng.chancePermille(300),
    }),
  }),
  createUserProfile({
    id: 'user-patch',
    title: 'Open transactions during a writer patch',
    says: 'The writer is patched while sessions are in transactions, and sometimes fails before the patch is done.',
    users: [clusterEndpointUser, firstWriterUser, forwardingUser, readingUser],
    firstFaults: [d.patchWriter],
    secondFaults: [d.patchWriter, ...FAILOVERS],
    overrides: (rng) => ({
      replicas: rng.between(0, 2),
      detectsFailures: rng.chancePermille(400),
    }),
  }),
  createUserProfile({
    id: 'user-no-replicas',
    title: 'Open transactions without replicas',
    says: 'The only instance fails while sessions have transactions open, and restarts or is replaced by a new one.',
    users: [clusterEndpointUser, clusterEndpointUser, firstWriterUser, readingUser],
    firstFaults: WRITER_FAULTS,
    secondFaults: [d.patchWriter, ...FAILOVERS],
    overrides: (rng) => ({ replicas: 0, detectsFailures: rng.chancePermille(600) }),
  }),
  createUserProfile({
    id: 'user-kill',
    title: 'Open transactions that an operator kills',
    says: 'An operator ends connections with mysql.rds_kill while they run statements, commit or forward writes, and instances fail.',
    users: [clusterEndpointUser, firstWriterUser, forwardingUser, readingUser],
    firstFaults: [d.killConnections],
    secondFaults: [d.killConnections, d.killConnections, d.patchWriter, ...FORWARDING_FAULTS],
    overrides: (rng) => ({
      replicas: rng.between(1, 2),
      detectsFailures: rng.chancePermille(300),
    }),
  }),
];
