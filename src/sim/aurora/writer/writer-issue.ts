import type { SessionId } from '../../database/ids.ts';
import type { DraftRecord } from '../../database/pages/delta.ts';
import { groupOf } from '../../database/pages/layout.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { appended, EMPTY, mapped, newArray } from '../../engine/containers/arrays.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { WriteBatchMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import { trackIssuedRecord } from '../volume/points.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import { recordBytes } from '../volume/record-bytes.ts';
import { minReadPoint } from './min-read-point.ts';
import type { WriterRule } from './writer.ts';
import {
  cloneWriter,
  cloneWriterGroup,
  incrementCounter,
  maxAllocatableLsn,
  type Writer,
} from './writer.ts';
import { type FlushTimer, scheduleFlush } from './writer-sender.ts';
import { scheduleStreamSend } from './writer-stream.ts';
import { scheduleSuspectCheck } from './writer-suspects.ts';
import { schedulePointsUpdate, scheduleResend } from './writer-wake.ts';

/**
 * True if `recordCount` more LSNs can be allocated without exceeding the allocation limit
 * (SIGMOD'17 §4.2.1).
 */
export const canAllocateLsns = (writer: Writer, recordCount: number): boolean =>
  writer.nextLsn + recordCount - 1 <= maxAllocatableLsn(writer) ||
  hasMutation(writer.settings.mutations, 'no-allocation-limit');

/**
 * Issues a mini-transaction (SIGMOD'17 §4.1, '18 §2.2). Assigns contiguous LSNs and back-pointers,
 * marks the last record as a consistency point, and queues each record in its group's boxcar (send
 * buffer) and in the replica stream. A boxcar never waits to fill up.
 */
export function issueMtr(
  writer: Mutable<Writer>,
  drafts: readonly DraftRecord[],
  session: SessionId | null,
  atUs: Micros,
  effects: Effect[],
): readonly LogRecord[] {
  const records = assignLsns(writer, drafts);
  for (const record of records) addToBoxcar(writer, record, atUs, effects);
  let { pending } = writer.volume;
  for (const record of records) pending = pending.push(record);
  const last = records[records.length - 1];
  effects.push(
    note({ type: 'mtr-closed', mtr: writer.nextMtr, txn: last?.txn ?? 0, session, records }),
  );
  const { vcl, vdl, belowVcl } = writer.volume;
  writer.nextLsn += records.length;
  writer.prevVolumeLsn = last?.lsn ?? writer.prevVolumeLsn;
  writer.nextMtr++;
  writer.volume = { vcl, vdl, pending, belowVcl };
  if (writer.replicas.length > 0)
    writer.outbox = writer.outbox.length === 0 ? records : [...writer.outbox, ...records];
  scheduleStreamSend(writer, effects);
  scheduleResend(writer, effects);
  scheduleSuspectCheck(writer, effects);
  return records;
}

function assignLsns(writer: Writer, drafts: readonly DraftRecord[]): readonly LogRecord[] {
  const { layout, cache } = writer.db;
  const everyRecordIsCpl = hasMutation(writer.settings.mutations, 'every-record-a-point');
  const records = newArray<LogRecord>();
  for (const { page, kind, txn, delta } of drafts) {
    const group = groupOf(layout, page);
    const prevInGroup = records.findLast((record) => record.group === group);
    const prevOnPage = records.findLast((record) => record.page === page);
    records.push({
      lsn: writer.nextLsn + records.length,
      page,
      kind,
      txn,
      delta,
      group,
      mtr: writer.nextMtr,
      cpl: everyRecordIsCpl || records.length === drafts.length - 1,
      prevVolumeLsn: records.at(-1)?.lsn ?? writer.prevVolumeLsn,
      prevSegmentLsn: prevInGroup?.lsn ?? writer.groups.at(group)?.points.tail ?? 0,
      prevBlockLsn: prevOnPage?.lsn ?? peekPage(cache, page)?.lsn ?? 0,
      epoch: writer.epoch,
    });
  }
  // Notes and messages keep this array, so drop its spare capacity.
  return records.slice();
}

function addToBoxcar(
  writer: Mutable<Writer>,
  record: LogRecord,
  atUs: Micros,
  effects: Effect[],
): void {
  const group = writer.groups.at(record.group);
  if (group === undefined) return;
  if (group.boxcar.length === 0) effects.push(scheduleFlush(writer, group.id, atUs));
  const next = cloneWriterGroup(group);
  next.points = trackIssuedRecord(group.points, record.lsn, writer.settings.pgclRule);
  next.boxcar = appended(group.boxcar, record);
  writer.groups = writer.groups.with(record.group, next);
}

/** Queues records to be resent, ahead of those already in the group's boxcar. */
export function requeueRecords(
  writer: Mutable<Writer>,
  id: GroupId,
  records: readonly LogRecord[],
  atUs: Micros,
  effects: Effect[],
): void {
  const group = writer.groups.at(id);
  if (group === undefined) return;
  if (group.boxcar.length === 0) effects.push(scheduleFlush(writer, id, atUs));
  const next = cloneWriterGroup(group);
  next.boxcar = [...records, ...group.boxcar];
  writer.groups = writer.groups.with(id, next);
}

/**
 * Sends a group's queued records as one batch, only to the segments of that group (SIGMOD'17 §3.2,
 * §5).
 */
export const flushBoxcar: WriterRule<FlushTimer> = (writer, { message, atUs }) => {
  const group = writer.groups.at(message.group);
  if (group === undefined || group.boxcar.length === 0) return [writer, []];
  const { boxcar } = group;
  const batch = group.batch + 1;
  const write: WriteBatchMessage = {
    type: 'WRITE',
    group: group.id,
    batch,
    records: boxcar,
    epochs: group.epochs,
    ranges: writer.ranges,
    vdl: writer.volume.vdl,
    vdlAtUs: writer.vdlAtUs,
    pgmrpl: minReadPoint(writer),
    allCompleteTo: Math.min(...group.points.scl),
  };
  const effects: Effect[] = mapped(group.members, (segment) => send(segment, write));
  effects.push(
    note({
      type: 'batch-sent',
      group: group.id,
      batch,
      first: boxcar[0]?.lsn ?? 0,
      last: boxcar[boxcar.length - 1]?.lsn ?? 0,
      count: boxcar.length,
      bytes: boxcar.reduce((sum, record) => sum + recordBytes(record), 0),
    }),
  );
  const emptied = cloneWriterGroup(group);
  emptied.boxcar = EMPTY;
  emptied.batch = batch;
  emptied.sentAtUs = atUs;
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(group.id, emptied);
  incrementCounter(next, 'batches', 1);
  schedulePointsUpdate(next, group.id, effects);
  return [next, effects];
};
