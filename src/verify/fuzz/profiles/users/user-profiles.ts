/**
 * Profiles that do what people do at the SQL console: a few sessions type one statement at a time, keep going after
 * errors, and have transactions open while an instance fails. There is no background load, so seeds are cheap.
 */

import type { Act } from '../../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../../sim/aurora/settings/config.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';
import { seconds } from '../../../../sim/engine/time.ts';
import type { ClusterChanges } from '../../cluster.ts';
import type { SeededRng } from '../../dice.ts';
import * as f from '../../faults.ts';
import type { Profile } from '../profile.ts';
import { allAt, type TimedActs } from '../profile-parts.ts';
import * as d from './disruptions.ts';
import {
  forwardingScript,
  READ_ALL,
  readerScript,
  type SessionScript,
  writerScript,
} from './session-script.ts';

/** Heartbeats are most of a run's events, so it is as short as it can be. */
const LENGTH_MS = 500;
/** Transactions open within this time, and the first fault strikes. */
const OPENING_MS = 20;
/** An instance restarts in 100 ms. Sessions go on before, during and after that. */
const TROUBLE_MS = 200;
/** Restarts are over by now. A client may still need 100 to 300 ms to look up the writer. */
const FINAL_READS_MS = 330;

const atMs = (ms: number, acts: readonly Act[]): TimedActs => allAt((ms * 1_000) / LENGTH_MS, acts);

const ROLLBACK: Statement = { kind: 'rollback' };
const FIRST_SESSION = 101;
const FIRST_FINAL_SESSION = 111;

type User = (rng: SeededRng, cluster: ClusterConfig) => readonly [ActorId, SessionScript];

const atCluster: User = (rng) => [CLUSTER_ENDPOINT, writerScript(rng)];
const atFirstWriter: User = (rng) => [INITIAL_WRITER_ID, writerScript(rng)];
const reader: User = (rng, cluster) => [
  rng.pick([CLUSTER_ENDPOINT, ...f.instancesOf(cluster)]),
  readerScript(rng),
];
const forwarder: User = (rng, cluster) => [
  rng.pick(f.replicasOf(cluster)) ?? INITIAL_WRITER_ID,
  forwardingScript(rng),
];

const sql = (session: number, endpoint: ActorId, statement: Statement): Act => ({
  op: 'sql',
  session,
  endpoint,
  statements: [statement],
  text: '',
});

/** Statements are submitted one by one, so an error does not cancel the rest. */
function typed(rng: SeededRng, cluster: ClusterConfig, session: number, user: User): TimedActs {
  const [endpoint, script] = user(rng, cluster);
  const acts = (statements: readonly Statement[], at = endpoint) =>
    statements.map((statement) => sql(session, at, statement));
  // Some users then switch to another endpoint, whatever they have left open.
  const [other, more] = rng.pick([atCluster, atFirstWriter, forwarder])(rng, cluster);
  const extra = rng.permille(300) ? acts([...more.before, ...more.after], other) : [];
  const startMs = rng.below(OPENING_MS / 2);
  const resumeMs = startMs + rng.below(rng.pick([OPENING_MS, TROUBLE_MS]));
  return [
    ...atMs(startMs, acts(script.before)),
    ...atMs(resumeMs, acts(script.after)),
    ...atMs(rng.between(startMs, TROUBLE_MS), extra),
    ...atMs(FINAL_READS_MS, [
      ...acts([ROLLBACK]),
      ...(extra.length > 0 ? acts([ROLLBACK], other) : []),
    ]),
  ];
}

function disrupted(rng: SeededRng, cluster: ClusterConfig, kind: d.Disruption, withinMs: number) {
  const { start, end } = kind(rng, cluster);
  const startMs = rng.below(withinMs);
  const endMs = rng.between(startMs, rng.pick([startMs + OPENING_MS, TROUBLE_MS]));
  // Shrinking keeps the acts at the end, so it cannot fake a liveness failure by dropping a repair.
  return [...atMs(startMs, start), ...atMs(endMs, end), ...atMs(LENGTH_MS, end)];
}

/** New sessions read at the cluster endpoint and at every instance. The last read keeps the run going for the others. */
function finalReads(cluster: ClusterConfig): TimedActs {
  const reads = [CLUSTER_ENDPOINT, ...f.instancesOf(cluster)].map((endpoint, i) =>
    sql(FIRST_FINAL_SESSION + i, endpoint, READ_ALL),
  );
  return [...atMs(FINAL_READS_MS, reads), ...atMs(LENGTH_MS, reads.slice(0, 1))];
}

interface Plan {
  readonly users: readonly [User, ...User[]];
  /** One of these strikes while transactions are open. */
  readonly first: readonly [d.Disruption, ...d.Disruption[]];
  /** In some runs, one of these follows. */
  readonly second: readonly [d.Disruption, ...d.Disruption[]];
  readonly changes: (rng: SeededRng) => ClusterChanges;
}

/** The smallest cluster, with little background work. */
const QUIET: ClusterChanges = {
  source: 'sql',
  steady: false,
  groups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  backupEveryUs: seconds(5),
  scrubEveryUs: seconds(5),
};

const userProfile = (
  text: Pick<Profile, 'id' | 'title' | 'says'>,
  { users, first, second, changes }: Plan,
): Profile => ({
  ...text,
  rows: [],
  changes: (rng) => ({ ...QUIET, ...changes(rng) }),
  isAll: true,
  lengthMs: [LENGTH_MS, LENGTH_MS],
  faults: [],
  count: [0, 0],
  always: (rng, cluster) => [
    ...Array.from({ length: rng.between(2, 4) }, (_, i) =>
      typed(rng, cluster, FIRST_SESSION + i, i === 0 ? users[0] : rng.pick(users)),
    ).flat(),
    ...disrupted(rng, cluster, rng.pick(first), OPENING_MS),
    ...(rng.permille(400) ? disrupted(rng, cluster, rng.pick(second), TROUBLE_MS) : []),
    ...finalReads(cluster),
  ],
  // Each session may have to wait for a lock or an idle timeout, several times over.
  recoveryTimeoutUs: seconds(630),
});

const WRITER_FAULTS = [
  d.crashWriter,
  d.restartWriter,
  d.isolateWriter,
  d.loseWriterZone,
  d.alterSystemCrash,
] as const;
const FAILOVERS = [d.promote, d.promoteBehindPartition, ...WRITER_FAULTS] as const;
const FORWARDING_FAULTS = [
  d.dropForwardedReplies,
  d.crashReplica,
  d.isolateReplica,
  ...FAILOVERS,
] as const;

export const USER_PROFILES: readonly Profile[] = [
  userProfile(
    {
      id: 'user-failover',
      title: 'Open transactions across a failover',
      says: 'Sessions have transactions open while the writer is demoted, crashes, restarts, is partitioned, or loses its Availability Zone.',
    },
    {
      users: [atCluster, atCluster, atFirstWriter, reader],
      first: FAILOVERS,
      second: [d.promote, d.crashReplica, ...FAILOVERS],
      changes: (rng) => ({ replicas: rng.between(1, 2), detects: rng.permille(500) }),
    },
  ),
  userProfile(
    {
      id: 'user-forwarding',
      title: 'Open transactions through a replica',
      says: 'Sessions forward transactions at each consistency level while replies are lost and either instance fails.',
    },
    {
      users: [forwarder, forwarder, atCluster, reader],
      first: FORWARDING_FAULTS,
      second: FORWARDING_FAULTS,
      changes: (rng) => ({ replicas: rng.between(1, 2), detects: rng.permille(300) }),
    },
  ),
  userProfile(
    {
      id: 'user-patch',
      title: 'Open transactions during a writer patch',
      says: 'The writer is patched while sessions are in transactions, and sometimes fails before the patch is done.',
    },
    {
      users: [atCluster, atFirstWriter, forwarder, reader],
      first: [d.patchWriter],
      second: [d.patchWriter, ...FAILOVERS],
      changes: (rng) => ({ replicas: rng.between(0, 2), detects: rng.permille(400) }),
    },
  ),
  userProfile(
    {
      id: 'user-no-replicas',
      title: 'Open transactions without replicas',
      says: 'The only instance fails while sessions have transactions open, and restarts or is replaced by a new one.',
    },
    {
      users: [atCluster, atCluster, atFirstWriter, reader],
      first: WRITER_FAULTS,
      second: [d.patchWriter, ...FAILOVERS],
      changes: (rng) => ({ replicas: 0, detects: rng.permille(600) }),
    },
  ),
];
