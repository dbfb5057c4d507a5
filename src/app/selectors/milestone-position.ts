import { positionOf } from '../../analysis/events/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { Position } from '../../sim/engine/time.ts';
import { runToCompletion } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import { findEvent } from '../tracing/find-event.ts';
import { recordLsnComparator, txnStartComparator } from '../tracing/find-record.ts';

type EventSource = Pick<ReadonlyPlayer, 'cachedRange' | 'eventAt'>;

/**
 * A milestone of a write: a record is first sent, a record becomes durable, or a transaction's
 * commit is acknowledged (`answer`).
 */
export type WriteMilestone =
  | { readonly kind: 'sending'; readonly lsn: Lsn }
  | { readonly kind: 'durability'; readonly lsn: Lsn }
  | { readonly kind: 'reply'; readonly txn: TxnId };

/** How many events to search after the record was created or the transaction began. */
const MAX_LOOKAHEAD_EVENTS = 30_000;

/**
 * Returns the position of a milestone, or null if the computed part of the run does not reach it.
 */
export function milestonePosition(player: EventSource, milestone: WriteMilestone): Position | null {
  const startQuery =
    milestone.kind === 'reply'
      ? txnStartComparator(milestone.txn)
      : recordLsnComparator(milestone.lsn);
  const startEvent = runToCompletion(findEvent(player, startQuery));
  if (typeof startEvent === 'string') return null;
  // Scan forward, so that a record that was resent reports its first send.
  const last = Math.min(player.cachedRange().to, startEvent.count + MAX_LOOKAHEAD_EVENTS);
  for (let count = startEvent.count; count <= last; count++) {
    const event = player.eventAt(count);
    if (event && reachesMilestone(event, milestone)) return positionOf(event);
  }
  return null;
}

function reachesMilestone({ notes, sent }: AuroraEvent, milestone: WriteMilestone): boolean {
  if (milestone.kind === 'sending')
    return sent.some(
      ({ type, message }) =>
        type === 'WRITE' && message.records.some(({ lsn }) => lsn === milestone.lsn),
    );
  return notes.some((note) =>
    milestone.kind === 'reply'
      ? note.type === 'commit-returned' && note.txn === milestone.txn
      : note.type === 'vdl' && note.from < milestone.lsn && milestone.lsn <= note.to,
  );
}
