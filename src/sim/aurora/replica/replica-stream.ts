import type { Lsn } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { CATALOG_PAGE, groupOf } from '../../database/pages/layout.ts';
import { emptyCache, type PageCache, peekPage, putPage } from '../../database/pages/page-cache.ts';
import { pruneCommitHistory, updateCommitHistory } from '../../database/reads/commit-history.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { mapped } from '../../engine/containers/arrays.ts';
import type { Vector } from '../../engine/containers/vector.ts';
import { arm, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  RedoStreamMessage,
  ReplicaAttachRequest,
  ReplicaAttachResponse,
  ReplicaFeedbackMessage,
  StreamResumedMessage,
} from '../messages/messages.ts';
import type { ResolveEndpointRequest } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { catchUpCache, withoutAnnulledPages } from '../recovery/recovery-cache.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation, type MutationName } from '../settings/mutations.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import { CONTROL_PLANE_ID, LOAD_GENERATOR_ID } from '../volume/topology.ts';
import { evictDuePages } from './cache-pressure.ts';
import { wakeReadyReads } from './forwarding-session.ts';
import type { ReplicaRule } from './replica.ts';
import {
  cloneReplica,
  NO_STREAM_EPOCH,
  newReplicaGroup,
  type Replica,
  type ReplicaGroup,
} from './replica.ts';
import { applyDdl } from './replica-ddl.ts';
import { updateReplicaGeometry } from './replica-growth.ts';
import { abortedSessions, activeReadViews } from './replica-transactions.ts';
import { updateStreamRate } from './stream-rate.ts';

/**
 * How long a gap in the redo stream may last before the missing message is considered lost
 * (protocol choice). A message to a slow instance in another AZ can take up to 34 ms.
 */
const GAP_TIMEOUT_US = 35_000;
const OLDER_GAP_TIMEOUT_US = 10_000;
const FEEDBACK_INTERVAL_US = 100_000;
/** How long a replica waits for an attach response before it retries. */
const ATTACH_RETRY_US = 1_000_000;

/**
 * Handles a redo stream message. Out-of-order messages are buffered and processed by sequence
 * number, as on a TCP connection.
 */
export const onRedoStream: ReplicaRule<RedoStreamMessage> = (replica, { message, atUs }) => {
  if (message.epoch < replica.epoch || message.sequence <= replica.sequence) return [replica, []];
  const effects: Effect[] = [];
  const next = cloneReplica(replica);
  if (message.sequence > replica.sequence + 1) {
    if (replica.outOfOrder.length === 0) effects.push(armGapTimer(replica));
    next.outOfOrder = [...replica.outOfOrder, message];
    return [next, effects];
  }
  evictDuePages(next, message, atUs, effects);
  acceptStreamMessage(next, message, atUs, effects);
  acceptBufferedParts(next, atUs, effects);
  if (next.outOfOrder.length === 0 && replica.outOfOrder.length > 0) effects.push(disarm('gap'));
  // A slow link always has some message out of order, so each new gap gets the full timeout.
  if (next.outOfOrder.length > 0 && toleratesDelays(replica)) effects.push(armGapTimer(replica));
  applyDurableRedo(next, atUs, effects);
  scheduleFeedback(next, effects);
  if (message.asks) effects.push(arm('feedback', 0, signal('FEEDBACK_DUE')));
  return [next, effects];
};

const toleratesDelays = ({ settings }: Replica): boolean =>
  engineHasRule(settings.engine, 'delayed redo is not lost redo');

const armGapTimer = (replica: Replica): Effect =>
  arm(
    'gap',
    toleratesDelays(replica) ? GAP_TIMEOUT_US : OLDER_GAP_TIMEOUT_US,
    signal('STREAM_GAP'),
  );

/** Accepts the buffered messages that directly follow the last accepted one. */
function acceptBufferedParts(replica: Mutable<Replica>, atUs: Micros, effects: Effect[]): void {
  for (let part = nextBufferedPart(replica); part !== undefined; part = nextBufferedPart(replica))
    acceptStreamMessage(replica, part, atUs, effects);
}

/** Schedules a progress report to the writer, unless one is already scheduled. */
export function scheduleFeedback(replica: Mutable<Replica>, effects: Effect[]): void {
  if (replica.feedbackArmed) return;
  effects.push(arm('feedback', FEEDBACK_INTERVAL_US, signal('FEEDBACK_DUE')));
  replica.feedbackArmed = true;
}

const nextBufferedPart = (replica: Replica): RedoStreamMessage | undefined =>
  replica.outOfOrder.find(({ sequence }) => sequence === replica.sequence + 1);

function acceptStreamMessage(
  replica: Mutable<Replica>,
  stream: RedoStreamMessage,
  atUs: Micros,
  effects: Effect[],
): void {
  const { records, sequence, vdl, vdlAtUs, geometry } = stream;
  if (geometry !== null) updateReplicaGeometry(replica, geometry);
  for (const record of records) replica.queue = replica.queue.push(record);
  const lastLsn = records.at(-1)?.lsn ?? null;
  effects.push(
    note({
      type: 'stream-received',
      replica: replica.id,
      records: records.length,
      last: lastLsn,
      vdl,
    }),
  );
  replica.sequence = sequence;
  replica.lastContactUs = atUs;
  if (replica.outOfOrder.length > 0)
    replica.outOfOrder = replica.outOfOrder.filter((each) => each.sequence > sequence);
  replica.highestLsn = Math.max(replica.highestLsn, lastLsn ?? 0);
  if (lastLsn !== null) replica.arrivals = replica.arrivals.push({ lastLsn, atUs });
  replica.streamRate = updateStreamRate(replica.streamRate, stream, atUs);
  replica.writerVdl = Math.max(replica.writerVdl, vdl);
  replica.writerVdlAtUs = vdlAtUs;
}

/** Fires when the replica has worked through the records up to `upTo`. */
export interface RedoAppliedTimer {
  readonly type: 'REDO_APPLIED';
  readonly upTo: Lsn;
  readonly vdlAtUs: Micros;
}

const durableRedoOf = (replica: Replica): RedoAppliedTimer => ({
  type: 'REDO_APPLIED',
  upTo: Math.min(maxApplyLsn(replica), replica.queue.last?.lsn ?? 0),
  vdlAtUs: replica.writerVdlAtUs,
});

/**
 * Starts on the queued records that are durable, unless earlier ones are still being applied. Each
 * takes as long as on a storage node (protocol choice). A deployment's `replayCostUs` replaces that
 * cost, and has been paid by now.
 */
export function applyDurableRedo(replica: Mutable<Replica>, atUs: Micros, effects: Effect[]): void {
  const { queue, settings } = replica;
  const timer = durableRedoOf(replica);
  const { upTo } = timer;
  if (
    settings.deployment?.replayCostUs ||
    !engineHasRule(settings.engine, 'applying redo takes time')
  )
    applyQueuedRedo(replica, timer, atUs, effects);
  else if (!replica.isApplying && endOfMtr(queue, 0, upTo, settings.mutations) > 0) {
    const permille = 1_000 * queue.firstIndex(({ lsn }) => lsn > upTo);
    effects.push(arm('apply', { table: 'applyRecord', permille }, timer));
    replica.isApplying = true;
  }
}

export const onRedoApplied: ReplicaRule<RedoAppliedTimer> = (replica, { message, atUs }) => {
  const effects: Effect[] = [];
  const next = cloneReplica(replica);
  next.isApplying = false;
  applyQueuedRedo(next, message, atUs, effects);
  applyDurableRedo(next, atUs, effects);
  scheduleFeedback(next, effects);
  return [next, effects];
};

/**
 * Applies queued mini-transactions atomically and in order, up to a VDL received from the writer
 * (SIGMOD'17 §4.2.4). The 2018 paper instead says that replicas apply the records above the VDL.
 * Records for uncached pages are skipped, because storage has them.
 */
function applyQueuedRedo(
  replica: Mutable<Replica>,
  { upTo, vdlAtUs }: RedoAppliedTimer,
  atUs: Micros,
  effects: Effect[],
): void {
  const from = replica.vdl;
  const { queue, settings } = replica;
  let appliedCount = 0;
  for (let end = endOfMtr(queue, 0, upTo, settings.mutations); end > appliedCount;) {
    applyQueuedRange(replica, appliedCount, end, effects);
    appliedCount = end;
    replica.vdl = queue.at(appliedCount - 1)?.lsn ?? replica.vdl;
    end = endOfMtr(queue, appliedCount, upTo, settings.mutations);
  }
  if (replica.vdl === from) return;
  replica.queue = queue.drop(appliedCount);
  replica.lagUs = atUs - vdlAtUs;
  updateReplayLatency(replica, atUs);
  const { id, vdl, lagUs } = replica;
  effects.push(note({ type: 'read-view', replica: id, from, to: vdl, lagUs }));
  if (replica.forwardingSessions.length > 0) effects.push(...wakeReadyReads(replica));
}

function applyQueuedRange(
  replica: Mutable<Replica>,
  begin: number,
  end: number,
  effects: Effect[],
): void {
  const { queue } = replica;
  for (let i = begin; i < end; i++) {
    const record = queue.at(i);
    if (record === undefined) continue;
    applyRecord(replica, record, effects);
    // Of consecutive records in one group, only the last determines its tail.
    if (i + 1 === end || queue.at(i + 1)?.group !== record.group)
      replica.groups = withTail(replica.groups, record.group, record.lsn);
  }
}

/**
 * Returns the highest LSN that the replica may apply, which is the writer's VDL. Two protocol
 * mutations (deliberate bugs) change this: one removes the limit, and the other lowers it by one
 * record.
 */
function maxApplyLsn({ settings: { mutations }, writerVdl }: Replica): Lsn {
  if (hasMutation(mutations, 'replica-beyond-vdl')) return Number.POSITIVE_INFINITY;
  return hasMutation(mutations, 'replica-record-by-record') ? writerVdl - 1 : writerVdl;
}

/**
 * Updates the replay latency: how long the most recently applied stream message waited for a VDL
 * that covers it.
 */
function updateReplayLatency(replica: Mutable<Replica>, atUs: Micros): void {
  const { arrivals, vdl } = replica;
  const appliedCount = arrivals.firstIndex(({ lastLsn }) => lastLsn > vdl);
  const newest = arrivals.at(appliedCount - 1);
  if (newest === undefined) return;
  replica.replayUs = atUs - newest.atUs;
  replica.arrivals = arrivals.drop(appliedCount);
}

/**
 * Returns the index just past the mini-transaction that starts at `begin`, or `begin` if that
 * mini-transaction does not end at or below `vdl`.
 */
function endOfMtr(
  queue: AppendLog<LogRecord>,
  begin: number,
  vdl: Lsn,
  mutations: readonly MutationName[],
): number {
  for (let i = begin; ; i++) {
    const record = queue.at(i);
    if (record === undefined || record.lsn > vdl) return begin;
    if (record.cpl || hasMutation(mutations, 'replica-record-by-record')) return i + 1;
  }
}

function applyRecord(replica: Mutable<Replica>, record: LogRecord, effects: Effect[]): void {
  const { lsn, page } = record;
  replica.history = updateCommitHistory(replica.history, record);
  if (page === CATALOG_PAGE) applyDdl(replica, record.delta, effects);
  if (record.kind === 'commit')
    effects.push(note({ type: 'commit-noticed', replica: replica.id, txn: record.txn, lsn }));
  if (replica.reads.some((read) => read.page === page))
    replica.reads = mapped(replica.reads, (read) =>
      read.page === page ? { ...read, redoSinceRequest: [...read.redoSinceRequest, record] } : read,
    );
  const image = peekPage(replica.cache, page);
  if (image === undefined || image.lsn >= lsn) {
    effects.push(note({ type: 'replica-skipped', replica: replica.id, lsn, page }));
    replica.skipped++;
    return;
  }
  effects.push(note({ type: 'replica-applied', replica: replica.id, lsn, page }));
  replica.cache = putPage(replica.cache, applyDelta(image, page, lsn, record.delta));
  replica.applied++;
}

function withTail(groups: Vector<ReplicaGroup>, id: GroupId, tail: Lsn): Vector<ReplicaGroup> {
  const group = groups.at(id);
  if (group === undefined) return groups;
  return groups.with(id, newReplicaGroup(group, tail));
}

/**
 * Reports to the writer the oldest read point that this replica may still need (SIGMOD'17 §4.2.3).
 */
export function sendReplicaFeedback(replica: Replica): RuleResult<Replica> {
  const feedback: ReplicaFeedbackMessage = {
    type: 'FEEDBACK',
    replica: replica.id,
    sequence: replica.sequence,
    readPoint: oldestReplicaReadPoint(replica),
    ...(engineHasRule(replica.settings.engine, 'replicas report their lag') && {
      lagUs: replica.lagUs,
    }),
    ...(engineHasRule(replica.settings.engine, 'operators can inspect instances') && {
      cpu: { ...replica.cpu, vcpus: replica.settings.vcpus },
    }),
  };
  const holdsOldReadPoint = feedback.readPoint < replica.vdl;
  const effects: Effect[] = [send(replica.writer, feedback)];
  if (holdsOldReadPoint)
    effects.push(arm('feedback', FEEDBACK_INTERVAL_US, signal('FEEDBACK_DUE')));
  const next = cloneReplica(replica);
  next.feedbackArmed = holdsOldReadPoint;
  // Commits at or below the oldest read point are visible to every read view, so they need not be
  // tracked individually.
  next.history = pruneCommitHistory(replica.history, feedback.readPoint);
  return [next, effects];
}

/** Returns the lowest LSN that any read view or in-flight page read on the replica still needs. */
export function oldestReplicaReadPoint(replica: Replica): Lsn {
  let oldest = replica.vdl;
  for (const session of replica.sessions)
    for (const view of activeReadViews(session)) oldest = Math.min(oldest, view);
  for (const { readPoint } of replica.reads) oldest = Math.min(oldest, readPoint);
  return oldest;
}

/**
 * Asks the writer to resend the missed part of the redo stream or, if the replica cannot resume, to
 * give it a new starting point.
 */
export function requestStreamAttach(replica: Replica): RuleResult<Replica> {
  const { id, cache, epoch, streamEpoch } = replica;
  const canResume = cache.size > 0 && streamEpoch === epoch;
  const sequence = canResume ? replica.sequence : null;
  const attach: ReplicaAttachRequest = {
    type: 'ATTACH',
    replica: id,
    sequence,
    epoch: streamEpoch,
  };
  const resolve: ResolveEndpointRequest = { type: 'RESOLVE' };
  return [
    replica,
    [
      send(replica.writer, attach),
      send(CONTROL_PLANE_ID, resolve),
      arm('attach', ATTACH_RETRY_US, signal('ATTACH_AGAIN')),
    ],
  ];
}

/**
 * Accepts the stream messages that the replica missed, and applies them up to the writer's current
 * VDL. That takes no time, because storage may no longer serve the replica's old read point.
 */
export function replayMissedStream(
  replica: Mutable<Replica>,
  missed: readonly RedoStreamMessage[],
  { vdl, vdlAtUs }: Pick<StreamResumedMessage, 'vdl' | 'vdlAtUs'>,
  atUs: Micros,
  effects: Effect[],
): void {
  for (const part of missed) acceptStreamMessage(replica, part, atUs, effects);
  acceptBufferedParts(replica, atUs, effects);
  replica.outOfOrder = replica.outOfOrder.filter(({ sequence }) => sequence > replica.sequence);
  replica.writerVdl = Math.max(replica.writerVdl, vdl);
  replica.writerVdlAtUs = Math.max(replica.writerVdlAtUs, vdlAtUs);
  replica.feedbackArmed = false;
  replica.isApplying = false;
  applyQueuedRedo(replica, durableRedoOf(replica), atUs, effects);
  scheduleFeedback(replica, effects);
  if (replica.outOfOrder.length > 0) effects.push(armGapTimer(replica));
}

/**
 * Returns the cache brought up to the writer's VDL (protocol choice). A group's pages are
 * evicted if the writer's records do not reach back far enough to update them.
 */
function cacheAfterAttach(
  { cache, groups, settings }: Replica,
  { tails, records, ranges }: ReplicaAttachResponse,
): PageCache {
  if (!engineHasRule(settings.engine, 'replica caches survive a failover'))
    return emptyCache(cache.capacity);
  const cachedTails = [...groups].map(({ tail }) => tail);
  const groupLogs = tails.map((tail, id) => ({
    tail,
    records: records.filter(({ group }) => group === id),
  }));
  const valid = withoutAnnulledPages(cache, ranges, settings.engine);
  return catchUpCache(valid, cachedTails, groupLogs, (page) => groupOf(settings, page));
}

/**
 * Attaches the replica at the writer's VDL and follows the redo stream from there. No pages are
 * copied: the replica keeps only the cached pages that it can bring up to date.
 */
export const onAttachResponse: ReplicaRule<ReplicaAttachResponse> = (
  replica,
  { message, atUs },
) => {
  const effects: Effect[] = [disarm('attach')];
  const next = cloneReplica(replica);
  next.epoch = message.epoch;
  next.streamEpoch = message.epoch;
  next.ranges = message.ranges;
  next.cache = cacheAfterAttach(replica, message);
  updateReplicaGeometry(next, message.geometry);
  message.tails.forEach((tail, id) => {
    const group = next.groups.at(id);
    if (group === undefined) return;
    const epochs = { ...group.epochs, volume: message.epoch };
    next.groups = next.groups.with(id, newReplicaGroup({ ...group, epochs }, tail));
  });
  next.sessions = abortedSessions(replica, 'stream-gap');
  next.history = message.history;
  next.vdl = message.vdl;
  next.writerVdl = message.vdl;
  next.writerVdlAtUs = message.vdlAtUs;
  next.sequence = message.sequence;
  next.lastContactUs = atUs;
  next.queue = AppendLog.of(message.records.filter(({ lsn }) => lsn > message.vdl));
  next.arrivals = AppendLog.empty();
  next.highestLsn = message.records[message.records.length - 1]?.lsn ?? message.vdl;
  next.outOfOrder = replica.outOfOrder.filter(
    ({ sequence, epoch }) => epoch === message.epoch && sequence > message.sequence,
  );
  next.feedbackArmed = false;
  next.isApplying = false;
  effects.push(attachedNote(replica, next.cache.size), ...announceOpen(replica));
  scheduleFeedback(next, effects);
  if (nextBufferedPart(next) !== undefined) {
    acceptBufferedParts(next, atUs, effects);
    applyDurableRedo(next, atUs, effects);
  }
  if (next.outOfOrder.length > 0) effects.push(armGapTimer(replica));
  return [next, effects];
};

/** Until its feedback has arrived, even a healthy replica seems behind to the writer. */
export const isStreamSilent = ({ lastContactUs, settings }: Replica, atUs: Micros): boolean =>
  atUs - lastContactUs > Math.max(settings.replicaBehindUs, 2 * FEEDBACK_INTERVAL_US);

/** Notifies the workload's driver that this replica serves reads. */
export const announceOpen = ({ settings }: Replica): readonly Effect[] =>
  engineHasRule(settings.engine, 'reads follow the open replicas')
    ? [send(LOAD_GENERATOR_ID, signal('REPLICA_OPEN'))]
    : [];

/** Returns the note that reports how many cached pages the replica kept when it attached. */
function attachedNote({ id, cache, streamEpoch }: Replica, pages: number): Effect {
  if (pages === 0) return note({ type: 'instance', instance: id, state: 'up' });
  return streamEpoch === NO_STREAM_EPOCH
    ? note({ type: 'instance', instance: id, state: 'up', cachedPages: pages })
    : note({ type: 'cache-kept', replica: id, pages, dropped: cache.size - pages });
}
