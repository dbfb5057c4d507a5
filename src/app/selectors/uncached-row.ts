import { findUncachedRows, type UncachedRow } from '../../lessons/kit/uncached-rows.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/**
 * Returns the most recently changed row whose page is not in a replica's buffer cache, or undefined
 * if there is no such row or replica. The default is the first running replica.
 */
export function findRowUncachedOnReplica(
  player: ReadonlyPlayer,
  replica = runningReplicas(player.view())[0],
): UncachedRow | undefined {
  const [row] = replica ? findUncachedRows(replica, player.eventsNewestFirst()) : [];
  return row;
}
