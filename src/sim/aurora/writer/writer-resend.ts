import type { Effect } from '../../engine/effect.ts';
import type { Signal } from '../../engine/signal.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import { detectQuorumLoss } from './lost-quorum.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, type Writer } from './writer.ts';
import { requeueRecords } from './writer-issue.ts';
import { scheduleResend } from './writer-wake.ts';

/**
 * The maximum number of records resent per interval, so that a long outage does not end in one huge
 * batch.
 */
const MAX_RESEND_RECORDS = 512;

/**
 * Resends the records that have lacked a write quorum for a full resend interval. Gossip can only
 * fill a gap from a segment that has the record, so the writer must resend records that were lost
 * or that too few segments acknowledged (protocol choice: the papers leave this to the network).
 *
 * Writes are idempotent: a segment that already has a record just responds with its SCL (SIGMOD'18
 * §2.3).
 */
export const resendOverdueRecords: WriterRule<Signal<'RESEND'>> = (writer, { atUs }) => {
  const { pending } = writer.volume;
  const next = cloneWriter(writer);
  next.resendArmed = false;
  const effects: Effect[] = [];
  const late = findOverdueRecords(writer);
  detectQuorumLoss(next, new Set(late.keys()), atUs, effects);
  if (pending.length === 0) return [next, effects];
  if (hasMutation(writer.settings.mutations, 'never-resend')) return [next, effects];
  for (const [id, records] of late) requeueRecords(next, id, records, atUs, effects);
  scheduleResend(next, effects);
  return [next, effects];
};

/**
 * Returns, by group, the records that were issued at least one resend interval ago and still lack a
 * write quorum.
 */
function findOverdueRecords(writer: Writer): ReadonlyMap<GroupId, readonly LogRecord[]> {
  const byGroup = new Map<GroupId, LogRecord[]>();
  let count = 0;
  for (const record of writer.volume.pending) {
    if (record.lsn > writer.resendUpToLsn || count === MAX_RESEND_RECORDS) break;
    const group = writer.groups.at(record.group);
    const firstQueued = group?.boxcar[0];
    if (group === undefined || record.lsn <= group.points.pgcl) continue;
    if (firstQueued !== undefined && firstQueued.lsn <= record.lsn) continue;
    const records = byGroup.get(record.group) ?? [];
    records.push(record);
    byGroup.set(record.group, records);
    count++;
  }
  return byGroup;
}
