import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { GroupId } from '../volume/record.ts';
import type { Writer } from './writer.ts';

/** The timer that fires when the sender is ready to send a group's queued records. */
export interface FlushTimer {
  readonly type: 'FLUSH';
  readonly group: GroupId;
}

/**
 * How long one batch occupies the sender. SIGMOD'17 Table 1 reports 27,378,000 transactions in 30
 * minutes at 0.95 I/Os each. At six I/Os per batch, that is 2,408 batches per second.
 */
export const BATCH_SEND_US = 415;

/**
 * Reserves the instance's single sender when the first record enters a boxcar (a group's send
 * buffer). If the sender is free, the batch is sent right away. Otherwise, the boxcar keeps filling
 * until the earlier batches have been sent (SIGMOD'18 §2.2).
 */
export function scheduleFlush(writer: Mutable<Writer>, group: GroupId, atUs: Micros): Effect {
  const extraUs = Math.max(0, writer.senderFreeUs - atUs);
  if (engineHasRule(writer.settings.engine, 'groups share one batch sender'))
    writer.senderFreeUs = atUs + extraUs + BATCH_SEND_US;
  const message: FlushTimer = { type: 'FLUSH', group };
  return arm(`flush ${group}`, { table: 'build', extraUs }, message);
}
