/** “Read it again” repeats a read at once, while its instance still has the pages that it fetched. */

import { type RowRead, startRowRead } from '../../analysis/requests/row/row-read.ts';
import { maxDeliveryUs } from '../../analysis/requests/slowdown.ts';
import { statementAct } from '../../lessons/captions/stepper/word-acts.ts';
import type { SqlAct } from '../../sim/aurora/intervention.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { eventsAhead } from './find-request.ts';
import { idleSession } from './sessions.ts';

/** Returns the same query, if `read` has missed the cache and a copy of the run shows that it would now hit. */
export function repeatAct(player: RunPlayer, read: RowRead | null): SqlAct | null {
  if (!read?.reply?.result || !read.fetched) return null;
  const act = { ...statementAct(read.statement, read.instance), session: idleSession(player) };
  for (const event of eventsAhead(player, player.inspect(maxDeliveryUs), act))
    if (startRowRead(event)?.session === act.session)
      return event.notes.some((note) => note.type === 'replied' && note.session === act.session)
        ? act
        : null;
  return null;
}
