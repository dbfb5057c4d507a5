import type { ReadonlyPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';

/** From this rate on, many transactions share each of MySQL's hops. */
const HEAVY_LOAD_PER_SECOND = 1_000;

/** True if Compare must draw one commit's messages as arcs, in place of the two clusters. */
export function hasNoWriteToFollow(player: ReadonlyPlayer): boolean {
  const { on, perSecond } = currentWorkload(player);
  return (
    player.run().scenario.config.source === 'records' || (on && perSecond >= HEAVY_LOAD_PER_SECOND)
  );
}
