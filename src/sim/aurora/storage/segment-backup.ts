import type { Page } from '../../database/pages/page.ts';
import { appended } from '../../engine/containers/arrays.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { DiskDoneMessage } from '../messages/messages.ts';
import type {
  BackupUploadAck,
  BackupUploadRequest,
  ConsistencyPoints,
  ConsistencyPointsMessage,
  VdlTimestamp,
} from '../messages/messages-maintenance.ts';
import { note } from '../notes/note.ts';
import { OBJECT_STORE_ID } from '../volume/topology.ts';
import { isVersionIntact } from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import {
  backupWith,
  cloneSegment,
  incrementStepCount,
  type Segment,
  STORAGE_STEP,
} from './segment.ts';
import { createWriteAck, maxBackupLsn, scheduleBackgroundWork } from './segment-background.ts';
import { startBlockRepair } from './segment-block-repair.ts';
import { withWriterEpochCheck } from './segment-epochs.ts';

const MAX_RECORDS_PER_UPLOAD = 2_048;
/**
 * The minimum spacing between VDL timestamps, which limits the precision of a restore (protocol
 * choice).
 */
const MIN_VDL_TIMESTAMP_GAP_US = 10_000;
/**
 * When this many VDL timestamps accumulate, as happens while the object store is unreachable, every
 * second one is dropped.
 */
const MAX_VDL_TIMESTAMPS = 256;

/**
 * Storage step 6: uploads durable records and new page versions to the object store, without
 * involving any instance (SIGMOD'17 §3.3). Records above the VDL are held back because they could
 * still be annulled.
 */
export const backUpSegment: SegmentRule<DiskDoneMessage> = (segment, { atUs }) => {
  const { id, group, log, backup } = segment;
  const next = cloneSegment(segment);
  const effects: Effect[] = [];
  next.backup = backupWith(backup, { armed: false });
  const to = maxBackupLsn(segment);
  const begin = log.firstIndex(({ lsn }) => lsn > backup.upTo);
  const end = log.firstIndex(({ lsn }) => lsn > to);
  const records = log.slice(begin, Math.min(end, begin + MAX_RECORDS_PER_UPLOAD));
  const first = records[0];
  const last = records[records.length - 1];
  if (first === undefined || last === undefined) return scheduleBackgroundWork(next, effects);
  const blocks = blocksToBackUp(next, last.lsn, atUs, effects);
  const marks: readonly VdlTimestamp[] = [
    ...backup.vdlTimestamps,
    { vdl: segment.vdl, atUs: segment.vdlAtUs },
  ];
  const members = [id, ...segment.peers];
  const message: BackupUploadRequest = {
    type: 'STAGE',
    segment: id,
    group,
    members,
    records,
    blocks,
    marks,
  };
  effects.push(
    send(OBJECT_STORE_ID, message),
    note({
      type: 'staged',
      segment: id,
      first: first.lsn,
      last: last.lsn,
      count: records.length,
      blocks: blocks.length,
    }),
  );
  next.backup = backupWith(next.backup, { blocksUpTo: last.lsn });
  next.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.backUp);
  return scheduleBackgroundWork(next, effects);
};

/**
 * Returns the newest version of each page written since the last backup. A corrupted version is
 * skipped and queued for repair.
 */
function blocksToBackUp(
  segment: Mutable<Segment>,
  to: number,
  atUs: number,
  effects: Effect[],
): readonly Page[] {
  const blocks: Page[] = [];
  segment.pages.forEach((stored, index) => {
    const versionIndex = stored.versions.length - 1;
    const newest = stored.versions[versionIndex];
    if (newest === undefined || newest.lsn <= segment.backup.blocksUpTo || newest.lsn > to) return;
    if (isVersionIntact(stored, versionIndex)) blocks.push(newest);
    else startBlockRepair(segment, index, newest.lsn, 'back-up', atUs, effects);
  });
  return blocks;
}

/**
 * Records how much of the group's log the object store has, so that the segment does not upload it
 * again.
 */
export const onBackupAck: SegmentRule<BackupUploadAck> = (segment, { message }) => {
  if (message.upTo <= segment.backup.upTo) return [segment, []];
  const next = cloneSegment(segment);
  const vdlTimestamps = segment.backup.vdlTimestamps.filter(({ vdl }) => vdl > message.upTo);
  next.backup = backupWith(segment.backup, { upTo: message.upTo, vdlTimestamps });
  return [next, []];
};

/**
 * Applies consistency points that the writer sent without records. If the sender is a new writer or
 * asks for an ack, the segment replies with its SCL, so that the writer does not consider the segment
 * unresponsive (protocol choice).
 */
export const onConsistencyPoints: SegmentRule<ConsistencyPointsMessage> = (segment, delivery) => {
  const { message, from } = delivery;
  return withWriterEpochCheck(segment, delivery, (next, effects) => {
    applyConsistencyPoints(next, message);
    if (from !== segment.writer || message.needsAck)
      effects.push(send(from, createWriteAck(next, [])));
    return scheduleBackgroundWork(next, effects);
  });
};

/**
 * Handles consistency points during hydration. The segment adopts the sender's epoch and records
 * the sender as its writer, but ignores the points themselves.
 */
export const onPointsWhileHydrating: SegmentRule<ConsistencyPointsMessage> = (segment, delivery) =>
  withWriterEpochCheck(segment, delivery, (next, effects) => [next, effects]);

/**
 * Updates the segment's VDL, PGMRPL and `allCompleteTo` from the writer's values, which accompany
 * every batch.
 */
export function applyConsistencyPoints(
  segment: Mutable<Segment>,
  { vdl, vdlAtUs, pgmrpl, allCompleteTo }: ConsistencyPoints,
): void {
  segment.pgmrpl = Math.max(segment.pgmrpl, pgmrpl);
  segment.allCompleteTo = Math.max(segment.allCompleteTo, allCompleteTo);
  if (vdl <= segment.vdl) return;
  segment.vdl = vdl;
  segment.vdlAtUs = vdlAtUs;
  const { upTo, armed, vdlTimestamps, blocksUpTo } = segment.backup;
  const last = vdlTimestamps.at(-1);
  if (segment.maintenance.backupEveryUs === 0) return;
  if (last !== undefined && vdlAtUs - last.atUs < MIN_VDL_TIMESTAMP_GAP_US) return;
  const retained =
    vdlTimestamps.length < MAX_VDL_TIMESTAMPS
      ? vdlTimestamps
      : vdlTimestamps.filter((_, i) => i % 2 === 1);
  const timestamps = appended(retained, { vdl, atUs: vdlAtUs });
  segment.backup = { upTo, armed, vdlTimestamps: timestamps, blocksUpTo };
}
