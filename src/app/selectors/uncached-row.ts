import { findUncachedRows, type UncachedRow } from '../../lessons/kit/uncached-rows.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';

/**
 * Returns the most recently changed row whose page is not in the first running replica's buffer
 * cache, or undefined if there is no such row or replica.
 */
export function findRowUncachedOnReplica(player: RunPlayer): UncachedRow | undefined {
  const [replica] = runningReplicas(player.view());
  const [row] = replica ? findUncachedRows(replica, player.eventsNewestFirst()) : [];
  return row;
}
