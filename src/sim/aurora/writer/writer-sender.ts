import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { GroupId } from '../volume/record.ts';
import type { Writer } from './writer.ts';

/** "The sender has a turn for this group's boxcar." */
export interface FlushTimer {
  readonly type: 'FLUSH';
  readonly group: GroupId;
}

/**
 * So long a batch keeps the sender. SIGMOD'17 Table 1 has 27,378,000 transactions of 0.95 I/Os in 30 minutes: at six
 * I/Os a batch, 2,408 batches a second.
 */
export const BATCH_SEND_US = 415;

/**
 * The first record in a boxcar asks the instance's one sender for its next turn. That is at once when it is free; else
 * the boxcar fills until the batches before it have left (SIGMOD'18 §2.2).
 */
export function scheduleFlush(writer: Mutable<Writer>, group: GroupId, atUs: Micros): Effect {
  const extraUs = Math.max(0, writer.senderFreeUs - atUs);
  if (engineHasRule(writer.settings.engine, 'one sender'))
    writer.senderFreeUs = atUs + extraUs + BATCH_SEND_US;
  const message: FlushTimer = { type: 'FLUSH', group };
  return arm(`flush ${group}`, { table: 'build', extraUs }, message);
}
