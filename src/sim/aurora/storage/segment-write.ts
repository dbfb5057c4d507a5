import { arm, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import { requestMembershipIfStale } from '../access/group-routing.ts';
import type { DiskDoneMessage, WriteBatchMessage } from '../messages/messages.ts';
import type { SegmentReadyMessage } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { LogRecord } from '../volume/record.ts';
import type { SegmentRule } from './segment.ts';
import {
  backupWith,
  cloneSegment,
  incrementStepCount,
  type Segment,
  STORAGE_STEP,
  segmentStateNote,
} from './segment.ts';
import { createWriteAck, diskRequestFor, scheduleBackgroundWork } from './segment-background.ts';
import { applyConsistencyPoints } from './segment-backup.ts';
import {
  adoptEpochAndTruncations,
  findStaleEpochReason,
  refuseStaleRequest,
} from './segment-epochs.ts';
import { reportIfReplacement } from './segment-membership.ts';
import { storeRecords } from './segment-store-records.ts';

/**
 * Storage step 1: queues a batch in memory and requests a disk write (SIGMOD'17 §3.3). A batch from
 * a replaced writer is rejected (SIGMOD'18 §2.4).
 */
export const onWriteBatch: SegmentRule<WriteBatchMessage> = (segment, { message, from }) => {
  const { records, epochs } = message;
  const reason = findStaleEpochReason(segment, epochs);
  if (reason !== null) return refuseStaleRequest(segment, { from, what: 'WRITE', reason, epochs });
  const epochEffects: Effect[] = requestMembershipIfStale(segment, from, epochs).slice();
  const next = cloneSegment(adoptEpochAndTruncations(segment, message, epochEffects));
  next.writer = from;
  applyConsistencyPoints(next, message);
  next.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.receive);
  const job = { kind: 'write', write: message, from } as const;
  const effects = [
    send(segment.host, diskRequestFor(segment, job)),
    note({
      type: 'received',
      segment: segment.id,
      first: firstLsnOf(records),
      last: lastLsnOf(records),
      count: records.length,
    }),
  ];
  // This protocol mutation deliberately acknowledges the batch before it is on disk.
  if (hasMutation(segment.mutations, 'ack-before-persist'))
    effects.splice(1, 0, send(from, createWriteAck(storeRecords(segment, records), records)));
  return [next, epochEffects.length > 0 ? [...epochEffects, ...effects] : effects];
};

/** Rejects a write sent to a retired segment, because the sender must have a stale membership. */
export const refuseWrite: SegmentRule<WriteBatchMessage> = (segment, { message, from }) => {
  const { epochs } = message;
  const reason = findStaleEpochReason(segment, epochs) ?? 'stale-membership-epoch';
  return refuseStaleRequest(segment, { from, what: 'WRITE', reason, epochs });
};

/**
 * Completes storage steps 2 and 3 once a batch is on disk: adds it to the log, detects gaps,
 * acknowledges it with the SCL (SIGMOD'17 §4.2.1) and schedules background work. The batch is
 * rejected instead if the segment adopted a newer epoch while the batch waited for the disk.
 */
export const onWritePersisted: SegmentRule<DiskDoneMessage> = (segment, delivery) => {
  const { job, tookUs } = delivery.message;
  if (job.kind !== 'write') return [segment, []];
  const { records, epochs } = job.write;
  const reason = findStaleEpochReason(segment, epochs);
  if (reason !== null)
    return refuseStaleRequest(segment, { from: job.from, what: 'WRITE', reason, epochs });
  const next = storeRecords(segment, records);
  const effects: Effect[] = [
    note({
      type: 'persisted',
      segment: segment.id,
      host: segment.host,
      first: firstLsnOf(records),
      last: lastLsnOf(records),
      count: records.length,
      sclFrom: segment.scl,
      sclTo: next.scl,
      diskUs: tookUs,
    }),
    send(job.from, createWriteAck(next, records)),
  ];
  const gap = findNewGap(segment, next);
  if (gap !== null) effects.push(note({ type: 'gap-found', segment: segment.id, ...gap }));
  return scheduleBackgroundWork(next, effects);
};

/** Returns the gap below the first record in `aboveGap`, or null if there is no new gap. */
function findNewGap(before: Segment, after: Segment): { after: number; before: number } | null {
  const first = after.aboveGap[0];
  if (first === undefined || first === before.aboveGap[0]) return null;
  return { after: after.scl, before: first.lsn };
}

const firstLsnOf = (records: readonly LogRecord[]): number => records[0]?.lsn ?? 0;
const lastLsnOf = (records: readonly LogRecord[]): number => records[records.length - 1]?.lsn ?? 0;

/**
 * Discards the segment's in-memory state when its storage node goes down. The log and pages survive
 * on disk (SIGMOD'17 §3.3).
 */
export function onHostDown(segment: Segment): RuleResult<Segment> {
  const next = cloneSegment(segment);
  next.pageCache = [];
  next.reads = [];
  next.coalesceQueue = [];
  next.gossipArmed = false;
  next.gcArmed = false;
  next.idleTicks = 0;
  next.gcBlockedSinceUs = null;
  next.backup = backupWith(segment.backup, { armed: false });
  next.scrub = { armed: false, verifiedScl: 0, badBlocks: [] };
  return [next, [disarm('*'), segmentStateNote(segment, 'down')]];
}

/**
 * Schedules immediate gossip after the storage node restarts, to fetch the records that the segment
 * missed.
 */
export function onHostUp(segment: Segment): RuleResult<Segment> {
  const effects: Effect[] = [
    segmentStateNote(segment, 'catching up'),
    arm('gossip', { fromUs: 1_000, toUs: 5_000 }, signal('GOSSIP_TICK')),
  ];
  const next = cloneSegment(segment);
  next.gossipArmed = true;
  return scheduleBackgroundWork(next, effects);
}

/** Notifies the writer and the storage node that the segment has caught up with its peers. */
export function onSegmentCaughtUp(segment: Segment): RuleResult<Segment> {
  const { id, host, writer } = segment;
  const ready: SegmentReadyMessage = { type: 'READY', segment: id };
  return [
    segment,
    [
      segmentStateNote(segment, 'complete'),
      send(writer, createWriteAck(segment, [])),
      send(host, ready),
      ...reportIfReplacement(segment),
    ],
  ];
}
