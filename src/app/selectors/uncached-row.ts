import { findUncachedRows, type UncachedRow } from '../../lessons/questions/uncached-rows.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { LifecycleTracker } from './lifecycle-tracker.ts';

/** The row that was changed last of those whose page a replica lacks; none when no replica is up. */
export function findRowUncachedOnReplica(player: RunPlayer): UncachedRow | undefined {
  const [replica] = runningReplicas(player.view());
  const [row] = replica
    ? findUncachedRows(replica, new LifecycleTracker(player).eventsNewestFirst())
    : [];
  return row;
}
