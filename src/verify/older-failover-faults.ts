import type { Application } from '../sim/aurora/application/application.ts';
import { READER_ENDPOINT } from '../sim/aurora/application/dns.ts';
import type { AuroraEvent } from '../sim/aurora/aurora-event.ts';
import { isZoneAvailableFor } from '../sim/aurora/control/control-state.ts';
import { currentMemberships } from '../sim/aurora/control/repair-state.ts';
import { LOST_TRANSACTION_ERROR } from '../sim/aurora/replica/replica-transactions.ts';
import {
  getActorState,
  getControlPlane,
  getInstance,
  instanceIds,
  type World,
} from '../sim/aurora/view/view-actors.ts';
import { writeQuorumOf } from '../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../sim/aurora/volume/quorum.ts';
import { APPLICATION_ID } from '../sim/database/statements/connections.ts';
import type { ActorId } from '../sim/engine/effect.ts';
import { NewConnections } from './client-history/new-connections.ts';
import { hasBlockedLink, isInService, isSegmentAlive } from './invariants/availability.ts';
import { IdleCandidates } from './ledger/idle-candidates.ts';

/** Detects the faults that engine version 8 fixed. Call `observe` after every event of an older run. */
export class FailoverFaultDetector {
  readonly #newConnections = new NewConnections();
  readonly #idleCandidates = new IdleCandidates();

  observe(event: AuroraEvent, world: World) {
    const { type, message, from, to } = event.envelope;
    const { endpointUs } = world.network.cluster.config.detection;
    this.#idleCandidates.observe(event, world);
    if (this.#idleCandidates.ignored) return 'live-instance-ignored';
    if (this.#newConnections.observe(event, endpointUs)) return 'stale-endpoint';
    if (blocksDespiteHealthyZone(event, world)) return 'wrong-zone';
    if (type === 'RECOVERY_AGAIN' && isStuckBesideCandidate(to, world)) return 'no-next-candidate';
    if (type === 'RECONNECT' && retriesDeadReader(message.slot, world)) return 'no-reader-fallback';
    const reportsRestart = type === 'REPLY' && message.problem === LOST_TRANSACTION_ERROR;
    return reportsRestart && getInstance(world, from).context.boot === 1 ? 'false-restart' : null;
  }
}

const blocksDespiteHealthyZone = ({ notes }: AuroraEvent, world: World): boolean =>
  notes.some(
    (note) =>
      note.type === 'failover' &&
      note.step === 'blocked' &&
      isZoneAvailableFor(getControlPlane(world).context, note.from),
  );

function isStuckBesideCandidate(id: ActorId, world: World): boolean {
  const { context } = getInstance(world, id);
  const { detection, repair, volumeEpoch } = getControlPlane(world).context;
  if (context.role !== 'writer' || context.recovery === null || !detection.on) return false;
  return (
    context.epoch === volumeEpoch &&
    world.position.timeUs - context.recovery.sinceUs > 2 * detection.instanceUs &&
    hasBlockedLink(world, id) &&
    instanceIds(world).some((each) => isInService(world, each) && !hasBlockedLink(world, each)) &&
    currentMemberships(repair).every((membership) =>
      satisfiesQuorum(writeQuorumOf(membership), (segment) => isSegmentAlive(world, segment)),
    )
  );
}

/** True if a slot has tried every reader, and goes back to one of them although all are dead. */
function retriesDeadReader(slot: number, world: World): boolean {
  const { connections, topology } = getActorState(world, APPLICATION_ID).context as Application;
  const { writer, instances } = topology;
  const connection = connections[slot];
  if (connection?.endpoint !== READER_ENDPOINT || writer === null) return false;
  const isDead = (id: ActorId) => connection.unreachable.includes(id) && !isInService(world, id);
  return (
    connection.socket?.instance !== writer && instances.every((id) => id === writer || isDead(id))
  );
}
