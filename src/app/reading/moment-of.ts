import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { Position } from '../../sim/engine/time.ts';
import { findEvent } from '../accounts/find-event.ts';
import { beginningOf, closingOf } from '../accounts/find-record.ts';
import { finishedAtOnce } from '../clock/errand.ts';
import type { RunPlayer } from '../run/run-player.ts';

type Events = Pick<RunPlayer, 'cachedRange' | 'eventAt'>;

/** A moment in the life of a record or of a transaction. */
export type Milestone =
  | { readonly of: 'sending'; readonly lsn: Lsn }
  | { readonly of: 'durability'; readonly lsn: Lsn }
  | { readonly of: 'answer'; readonly txn: TxnId };

/** So many events later it is not looked for any more. */
const FARTHEST = 30_000;

/** When a milestone is reached; null when it is not, as far as the run is computed. */
export function milestonePosition(player: Events, milestone: Milestone): Position | null {
  const startQuery =
    milestone.of === 'answer' ? beginningOf(milestone.txn) : closingOf(milestone.lsn);
  const begun = finishedAtOnce(findEvent(player, startQuery));
  if (typeof begun === 'string') return null;
  // From there on: what was sent twice was sent when it was sent first.
  const last = Math.min(player.cachedRange().to, begun.count + FARTHEST);
  for (let count = begun.count; count <= last; count++) {
    const event = player.eventAt(count);
    if (event && isAt(event, milestone)) {
      const { timeUs, n } = event;
      return { timeUs, n };
    }
  }
  return null;
}

function isAt({ notes, sent }: AuroraEvent, milestone: Milestone): boolean {
  if (milestone.of === 'sending')
    return sent.some(
      ({ type, message }) =>
        type === 'WRITE' && message.records.some(({ lsn }) => lsn === milestone.lsn),
    );
  return notes.some((note) =>
    milestone.of === 'answer'
      ? note.type === 'commit-returned' && note.txn === milestone.txn
      : note.type === 'vdl' && note.from < milestone.lsn && milestone.lsn <= note.to,
  );
}
