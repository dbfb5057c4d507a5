/** “Read it again” repeats a read at once, while its instance still has the pages that it fetched. */

import type { FollowedSelect } from '../../analysis/requests/row/followed-select.ts';
import type { AnyMoment } from '../../lessons/captions/stepper/step-moment.ts';
import { isWriteMoment } from '../../lessons/captions/stepper/step-moment.ts';
import { statementAct } from '../../lessons/captions/stepper/word-acts.ts';
import type { SqlAct } from '../../sim/aurora/intervention.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { MAX_IDLE_US, notesOnArrival, scaled, seekTo } from './find-request.ts';
import { findLatestRead } from './latest-read.ts';
import { loneReadKind } from './read-word.ts';
import { RequestHistory } from './request-history.ts';
import { idleSession } from './sessions.ts';
import type { StepAction } from './step-place.ts';

interface Steps {
  moment(): AnyMoment | null;
  nextAction(): StepAction;
}

/**
 * Returns the same query, if the steps are at the end of a read that has missed the cache, or of its
 * page's coalescing, and a copy of the run shows that it would now hit.
 */
export function repeatAct(player: RunPlayer, steps: Steps): SqlAct | null {
  const moment = steps.moment();
  if (!moment || isWriteMoment(moment) || moment.isTyped) return null;
  const read = moment.request.select;
  if (!read?.reply?.result || !read.fetched) return null;
  if (!['coalesce', 'resume'].includes(steps.nextAction().kind)) return null;
  const act = { ...statementAct(read.statement, read.instance), session: idleSession(player) };
  const isHit = notesOnArrival(player, act).some(
    (note) => note.type === 'replied' && note.session === act.session,
  );
  return isHit ? act : null;
}

/** Moves to the result of the read that playback shows, which may have passed. Returns its first event's number. */
export async function finishLatestRead(player: RunPlayer): Promise<number | null> {
  const count = findLatestRead(player);
  if (count === null) return null;
  const kind = loneReadKind(player);
  const history = new RequestHistory(player, kind, count);
  const isOver = (read: FollowedSelect | null): boolean => !read || kind.isFinished(read);
  if (!isOver(history.current()))
    await seekTo(player, scaled(player, MAX_IDLE_US), (event) => isOver(history.after(event)));
  const end = history.current()?.steps.at(-1)?.at;
  if (!end) return null;
  player.seek(end);
  return (await player.settled()) ? count : null;
}
