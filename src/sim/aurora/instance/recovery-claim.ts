import { databaseWith, openDatabase } from '../../database/database.ts';
import { emptyCache, type PageCache } from '../../database/pages/page-cache.ts';
import { Vector } from '../../engine/containers/vector.ts';
import { type Delivery, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import { createGroupRouting } from '../access/group-routing.ts';
import type {
  OpenVolumeRequest,
  RoleAssignmentMessage,
  TakeoverRequest,
  VolumeOpenedMessage,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { sendRecoveryReads } from '../recovery/recovery-poll.ts';
import type { Replica } from '../replica/replica.ts';
import { abortReplicaTransactions } from '../replica/replica-abort.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import { armRecoveryRetry, newRecoveryState, requireRecoveryState } from '../writer/recovery.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter, newWriter, newWriterGroup, type Writer } from '../writer/writer.ts';
import { scheduleHeartbeat } from './heartbeat.ts';
import type { Instance, InstanceRule } from './instance.ts';
import { bufferCacheOf, cacheSnapshotPoint, cacheSurvivesRestart } from './surviving-cache.ts';

const PROMOTION_ERROR = 'This replica is being promoted to writer. Run the statement again.';

/**
 * Promotes a replica to writer. It keeps its buffer cache and starts recovering the volume
 * (SIGMOD'18 §3.2).
 */
export function promoteToWriter(
  replica: Replica,
  { message, atUs }: Delivery<TakeoverRequest>,
): RuleResult<Instance> {
  const [, clientEffects] = abortReplicaTransactions(replica, PROMOTION_ERROR);
  const [writer, effects] = startVolumeClaim(replica, replica.cache, message.epoch, atUs);
  return [writer, [...clientEffects, ...effects]];
}

/**
 * Starts crash recovery on a restarted instance that is still the writer, reusing any buffer cache
 * that survived.
 */
export const recoverInPlace: InstanceRule<RoleAssignmentMessage> = (
  instance,
  { message, atUs },
) => {
  const cache = bufferCacheOf(instance);
  const isWarm = cacheSurvivesRestart(instance) && cache.size > 0;
  return startVolumeClaim(instance, isWarm ? cache : null, message.epoch, atUs);
};

/**
 * Creates a blank writer state for recovery. The instance's previous sessions, transactions and
 * acks are discarded.
 */
export function newRecoveringWriter(instance: Instance, cache: PageCache): Writer {
  const { id, settings, boot, epoch, ranges, nextRequest } = instance;
  const lsn = instance.role === 'writer' ? instance.volume.vdl : instance.vdl;
  const layout = { groups: instance.groups.length, pagesPerGroup: settings.pagesPerGroup };
  const db = openDatabase(
    { ...layout, cacheCapacityPages: settings.cachePages },
    { nextTxn: 1, vdl: lsn },
  );
  const fresh = newWriter({
    role: 'writer',
    id,
    lsn,
    settings,
    groups: Vector.of([...instance.groups].map((routing) => newWriterGroup(routing, lsn))),
    replicas: [],
    db: databaseWith(db, { cache }),
  });
  const commits = instance.role === 'writer' ? instance.counters.commits : instance.commits;
  const counters = { ...fresh.counters, commits };
  return { ...fresh, boot, epoch, ranges, nextRequest, counters };
}

function startVolumeClaim(
  instance: Instance,
  warmCache: PageCache | null,
  expected: number,
  atUs: Micros,
): RuleResult<Instance> {
  const cache = warmCache ?? emptyCache(instance.settings.cachePages);
  const writer = newRecoveringWriter(instance, cache);
  const warm = warmCache && cacheSnapshotPoint(instance);
  const next = { ...writer, recovery: newRecoveryState(expected, atUs, warm) };
  const effects: Effect[] = [disarm('*'), ...scheduleHeartbeat(next)];
  effects.push(note({ type: 'recovery', instance: writer.id, phase: 'claiming', epoch: expected }));
  return [next, [...effects, ...claimVolume(next)[1]]];
}

/** Sends the volume claim, and repeats it in case the request or its response is lost. */
export function claimVolume(writer: Writer): RuleResult<Writer> {
  const { id: instance, boot } = writer;
  const expected = requireRecoveryState(writer).expectedEpoch;
  const message: OpenVolumeRequest = { type: 'OPEN_VOLUME', instance, boot, expected };
  return [writer, [send(CONTROL_PLANE_ID, message), armRecoveryRetry()]];
}

/**
 * Handles a successful volume claim. The instance now owns the new epoch, and starts polling the
 * segments for their state.
 */
export const onVolumeOpened: WriterRule<VolumeOpenedMessage> = (writer, { message }) => {
  const { epoch, geometry, memberships, ranges, instances } = message;
  const { id, settings } = writer;
  const groups = memberships.map((membership) => {
    const epochs = { volume: epoch, membership: membership.epoch, geometry };
    const tail = writer.groups.at(membership.group)?.durableTail ?? 0;
    return newWriterGroup({ ...createGroupRouting(membership, id, settings), epochs }, tail);
  });
  const next = cloneWriter(writer);
  next.epoch = epoch;
  next.ranges = ranges;
  next.groups = Vector.of(groups);
  next.recovery = {
    ...requireRecoveryState(writer),
    polls: Vector.of(groups.map(() => ({ responses: [], truncated: [] }))),
    otherInstances: instances.filter((other) => other !== id),
  };
  const effects: Effect[] = [note({ type: 'recovery', instance: id, phase: 'polling', epoch })];
  sendRecoveryReads(next, effects);
  return [next, effects];
};
