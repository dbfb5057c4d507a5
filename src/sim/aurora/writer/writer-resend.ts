import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import type { Signal } from '../../engine/signal.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import { detectQuorumLoss } from './lost-quorum.ts';
import { cloneWriter, type Writer } from './writer.ts';
import { requeueRecords } from './writer-issue.ts';
import { scheduleResend } from './writer-wake.ts';

/** Records sent again in one turn, so that a long outage does not end in one huge batch. */
const MAX_RESEND_RECORDS = 512;

/**
 * Gossip fills a hole that some member can fill; what no member holds, or too few have acknowledged,
 * only the writer can send again (protocol choice: the papers leave it to the network). Records still
 * short of their quorum since the turn before go back into their group's boxcar: operations are
 * idempotent, and who has them already answers with its SCL (SIGMOD'18 §2.3).
 */
export function resendOverdueRecords(
  writer: Writer,
  { atUs }: Delivery<Signal<'RESEND'>>,
): RuleResult<Writer> {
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
}

/** By group, records sent at least one turn ago that have no quorum yet. */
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
