import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { Position } from '../../sim/engine/time.ts';
import { runToCompletion } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findEvent } from '../tracing/find-event.ts';
import { recordLsnComparator, txnStartComparator } from '../tracing/find-record.ts';

type EventSource = Pick<RunPlayer, 'cachedRange' | 'eventAt'>;

/** A moment in the life of a record or of a transaction. */
export type WriteMilestone =
  | { readonly kind: 'sending'; readonly lsn: Lsn }
  | { readonly kind: 'durability'; readonly lsn: Lsn }
  | { readonly kind: 'answer'; readonly txn: TxnId };

/** So many events later it is not looked for any more. */
const MAX_LOOKAHEAD_EVENTS = 30_000;

/** When a milestone is reached; null when it is not, as far as the run is computed. */
export function milestonePosition(player: EventSource, milestone: WriteMilestone): Position | null {
  const startQuery =
    milestone.kind === 'answer'
      ? txnStartComparator(milestone.txn)
      : recordLsnComparator(milestone.lsn);
  const startEvent = runToCompletion(findEvent(player, startQuery));
  if (typeof startEvent === 'string') return null;
  // From there on: what was sent twice was sent when it was sent first.
  const last = Math.min(player.cachedRange().to, startEvent.count + MAX_LOOKAHEAD_EVENTS);
  for (let count = startEvent.count; count <= last; count++) {
    const event = player.eventAt(count);
    if (event && reachesMilestone(event, milestone)) {
      const { timeUs, n } = event;
      return { timeUs, n };
    }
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
    milestone.kind === 'answer'
      ? note.type === 'commit-returned' && note.txn === milestone.txn
      : note.type === 'vdl' && note.from < milestone.lsn && milestone.lsn <= note.to,
  );
}
