import type { Account } from '../../../analysis/account/account.ts';
import { comparePositions, endOfInstant, type Position } from '../../../sim/engine/time.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import { accountFeedOf } from '../account-feed.ts';

/** How far to look beyond a last action that is still ahead. The longest covers a failover, and MySQL's replay. */
const TAILS_US = [1.5e6, 4e6, 8e6, 26e6];

/**
 * Returns where a replay ends, with the account up to there. That is `reached`, unless actions lie
 * beyond it. Null if the user has stopped the computation or changed the run.
 */
export async function findReplayEnd(
  handle: PlayerHandle,
  reached: Position,
): Promise<{ readonly end: Position; readonly account: Account } | null> {
  const last = handle.player.run().interventions.at(-1)?.at;
  const ends =
    last && comparePositions(last, reached) >= 0
      ? TAILS_US.map((tailUs) => endOfInstant(last.timeUs + tailUs))
      : [reached];
  let first = null;
  for (const end of ends) {
    const account = await accountFeedOf(handle).reach(end);
    if (!account) return null;
    if (account.writes.at(-1)?.kind !== 'stopped') return { end, account };
    first ??= { end, account };
  }
  return first;
}
