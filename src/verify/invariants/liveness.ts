import type { Client } from '../../sim/aurora/client/client-connection.ts';
import { currentMemberships } from '../../sim/aurora/control/repair-state.ts';
import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import {
  clientIds,
  getClient,
  getControlPlane,
  getLoadGenerator,
  getReplica,
  getStorageNode,
  instanceIds,
} from '../../sim/aurora/view/view-actors.ts';
import { membersOf } from '../../sim/aurora/volume/membership.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import type { Writer } from '../../sim/aurora/writer/writer.ts';
import { get } from '../../sim/database/sorted-map.ts';
import { clientOfSession, FIRST_POOL_SESSION } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { formatDuration } from '../../text/time.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { APPLICATION_LIVENESS, APPLICATION_RECOVERY } from './application.ts';
import { hasBlockedLink, isInService, isProgressPossible } from './availability.ts';
import { type Breach, createBreach, findFirstBreach, type LivenessProperty } from './invariant.ts';

const PROMPT_FAILOVER: LivenessProperty = {
  id: 'L9',
  title: 'A failover does not ignore a live instance',
  says: 'While a new writer is being created, a running replica that has not been tried is promoted within the heartbeat timeout.',
  check: ({ idleCandidates: { ignored } }) =>
    ignored &&
    createBreach(
      `${ignored.instance} was running, but the failover kept waiting for ${ignored.target} to be created.`,
      { instances: [ignored.instance, ignored.target] },
    ),
};

const READS_RESUME: LivenessProperty = {
  id: 'L10',
  title: 'Reads resume',
  says: 'From engine 12, the workload’s reads resume while some instance can read, and its driver uses every replica that is open and connected.',
  check(ledger) {
    if (!engineHasRule(ledger.cluster.config.engine, 'reads follow the open replicas')) return null;
    const { stopped } = ledger.unansweredReads;
    if (stopped)
      return createBreach(
        `The workload’s reads stopped at ${formatDuration(stopped.sinceUs)}, although ${stopped.instance} could answer them.`,
        { instances: [stopped.instance] },
      );
    const unused = findUnusedReplica(ledger);
    return unused
      ? createBreach(`${unused} is open, but gets no reads.`, { instances: [unused] })
      : null;
  },
};

/** A replica that is still working on a read may have timed out. */
function findUnusedReplica(ledger: Ledger): ActorId | undefined {
  const { world } = ledger;
  const { targets } = getLoadGenerator(world).routing;
  return instanceIds(world).find((id) => {
    const { context, state } = getReplica(world, id);
    const isIdle = state === 'following' && context.sessions.every(({ work }) => work === null);
    return isIdle && !world.network.isolated.includes(id) && !targets.includes(id);
  });
}

/**
 * L1 to L5 and L7 to L10: the properties that must eventually hold after all faults are healed and the workload
 * has stopped.
 */
export const LIVENESS_AFTER_HEALING: readonly LivenessProperty[] = [
  {
    id: 'L1',
    title: 'Every write becomes durable',
    says: 'When every protection group has a write quorum, the VDL reaches the latest consistency point and every waiting commit is acknowledged.',
    check(ledger) {
      const writer = findOpenWriter(ledger);
      if (writer === null) return null;
      const { volume, commits, prevVolumeLsn, id } = writer;
      if (volume.vdl >= prevVolumeLsn && commits.length === 0) return null;
      const waiting = formatCount(commits.length, 'commit');
      return createBreach(
        `${id} is stuck at VDL ${volume.vdl} (latest LSN ${prevVolumeLsn}), with ${waiting} waiting.`,
        {
          instances: [id],
          lsns: [volume.vdl, prevVolumeLsn],
        },
      );
    },
  },
  {
    id: 'L2',
    title: 'Segments converge',
    says: 'Gossip brings every healthy segment of a protection group to the same SCL.',
    check(ledger) {
      if (findOpenWriter(ledger) === null) return null;
      // Use the control plane's memberships, because the writer may not learn of a membership
      // change until its next write.
      for (const membership of currentMemberships(getControlPlane(ledger.world).context.repair)) {
        const { group } = membership;
        const { lastLsn } = ledger.timeline.chain(group);
        const behind = membersOf(membership).filter((id) => !ledger.disk(id).isCompleteTo(lastLsn));
        if (behind.length > 0)
          return createBreach(
            `In protection group ${group}, ${formatList(behind)} never caught up to LSN ${lastLsn}.`,
            {
              segments: behind,
              lsns: [lastLsn],
            },
          );
      }
      return null;
    },
  },
  {
    id: 'L3',
    title: 'Reads and recovery finish',
    says: 'When every protection group has a read quorum and a full segment, one instance becomes the writer, the others become its read replicas, and every read and forwarded statement completes.',
    check(ledger) {
      const writer = findOpenWriter(ledger);
      if (writer === null) return createBreach('No instance is open for writing.');
      return findFirstBreach(ledger.instances, (id) => {
        const problem =
          describeStuckReads(ledger, writer, id) ?? describeStuckForwarding(ledger, writer, id);
        return problem === null ? null : createBreach(problem, { instances: [id] });
      });
    },
  },
  {
    id: 'L4',
    title: 'Membership changes finish',
    says: 'While enough segments are healthy, every membership change either completes or is rolled back.',
    check({ world }) {
      const membership = currentMemberships(getControlPlane(world).context.repair).find(
        ({ places, towards }) => towards !== null || places.some((each) => each.replacement),
      );
      if (membership === undefined) return null;
      const { group, epoch } = membership;
      return createBreach(
        `Protection group ${group} is stuck in a membership change, at membership epoch ${epoch}.`,
        {
          segments: membersOf(membership),
        },
      );
    },
  },
  {
    id: 'L5',
    title: 'Back-pressure does not last forever',
    says: 'A writer stalled at the LSN allocation limit resumes once every protection group has a write quorum.',
    check(ledger) {
      const writer = findOpenWriter(ledger);
      if (writer === null || writer.stalled.length === 0) return null;
      return createBreach(
        `${writer.id} still has ${formatCount(writer.stalled.length, 'session')} stalled at the LSN allocation limit.`,
        {
          instances: [writer.id],
        },
      );
    },
  },
  ...APPLICATION_LIVENESS,
  PROMPT_FAILOVER,
  READS_RESUME,
];

const WRITES_RESUME: LivenessProperty = {
  id: 'L6',
  title: 'Writes resume despite permanent faults',
  says: 'If every protection group has a read quorum and enough spare storage nodes, and an instance is up or can be created, then a writer recovers the volume, commits resume, and running read replicas catch up.',
  check: checkProgress,
};

/** L6, L7, L9 and L10: the properties that must hold even if some nodes or instances never come back. */
export const LIVENESS_WITHOUT_HEALING: readonly LivenessProperty[] = [
  ...[WRITES_RESUME, APPLICATION_RECOVERY].map((property) => ({
    ...property,
    check(ledger: Ledger) {
      const problem = property.check(ledger);
      return problem !== null && isProgressPossible(ledger) ? problem : null;
    },
  })),
  PROMPT_FAILOVER,
  READS_RESUME,
];

export const LIVENESS_PROPERTIES: readonly LivenessProperty[] = [
  ...LIVENESS_AFTER_HEALING,
  WRITES_RESUME,
].sort((a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)));

function checkProgress(ledger: Ledger): Breach | null {
  const { world } = ledger;
  const writer = findOpenWriter(ledger);
  const alive = instanceIds(world).filter((id) => isInService(world, id));
  if (writer === null || !alive.includes(writer.id)) {
    const states = alive
      .map((id) => ` ${id} is in state "${getStorageNode(world, id).chart}".`)
      .join('');
    return createBreach(`No live instance is open for writing.${states}`, { instances: alive });
  }
  // An open writer that still sends heartbeats is replaced only at the user's request.
  if (hasBlockedLink(world, writer.id)) return null;
  const instances = [writer.id];
  if (writer.volume.vdl < writer.prevVolumeLsn)
    return createBreach(
      `${writer.id} is stuck at VDL ${writer.volume.vdl} (latest LSN ${writer.prevVolumeLsn}).`,
      {
        instances,
      },
    );
  for (const id of alive.filter((each) => !hasBlockedLink(world, each))) {
    const problem = describeStuckReads(ledger, writer, id);
    if (problem !== null) return createBreach(problem, { instances: [id] });
  }
  const waiting = clientIds(world).find((id) =>
    isWaitingForWriter(getClient(world, id).context, writer),
  );
  return waiting ? createBreach(`${waiting} has no reply from the writer.`, { instances }) : null;
}

/**
 * True if a client is waiting for a reply from the cluster endpoint and no session is blocked on a
 * row lock. A transaction that a user left open can hold a lock forever, which is not a cluster
 * failure.
 */
const isWaitingForWriter = ({ current }: Client, { db }: Writer): boolean =>
  current?.endpoint === CLUSTER_ENDPOINT &&
  !db.waiting.some((id) => get(db.sessions, id)?.waiting?.wait.reason === 'row-lock');

/** Returns the writer of the newest epoch, or null if it does not have the volume open. */
function findOpenWriter(ledger: Ledger): Writer | null {
  const { instance } = ledger.latestIncarnation;
  const writer = ledger.writerState(instance);
  return writer !== null && getStorageNode(ledger.world, instance).state === 'open' ? writer : null;
}

function describeStuckReads(ledger: Ledger, writer: Writer, id: ActorId): string | null {
  if (ledger.world.actor(id) === undefined) return null;
  const { state, chart } = getStorageNode(ledger.world, id);
  if (state === 'absent' || state === 'deleted') return null;
  if (id === writer.id)
    return writer.reads.length === 0
      ? null
      : `${id} is still waiting for ${formatCount(writer.reads.length, 'page')}.`;
  const replica = ledger.replicaState(id);
  if (replica === null || state !== 'following') return `${id} is stuck in state "${chart}".`;
  if (replica.reads.length > 0)
    return `${id} is still waiting for ${formatCount(replica.reads.length, 'page')}.`;
  if (replica.vdl >= writer.volume.vdl) return null;
  return `${id} is stuck at LSN ${replica.vdl}, behind the writer’s VDL of ${writer.volume.vdl}.`;
}

/**
 * Describes a session that forwards through `replica` and still has a pending statement or an open
 * transaction on the writer. Returns null if there is none.
 */
function describeStuckForwarding(
  ledger: Ledger,
  { db, forwarded }: Writer,
  replica: ActorId,
): string | null {
  const viaReplica = forwarded.filter((each) => each.replica === replica);
  const open = viaReplica.find(({ id }) => get(db.sessions, id)?.txn);
  if (open)
    return `The transaction that ${replica} forwarded for session ${open.id} is still open.`;
  const waiting = [...viaReplica, ...(ledger.replicaState(replica)?.forwardingSessions ?? [])].find(
    // L7 covers the application's sessions.
    ({ id }) =>
      id < FIRST_POOL_SESSION &&
      getClient(ledger.world, clientOfSession(id)).context.current !== null,
  );
  return waiting ? `Session ${waiting.id} got no reply from ${replica}.` : null;
}
