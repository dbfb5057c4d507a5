import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { Micros } from '../../../../sim/engine/time.ts';

/** How many recent events to search for a node's last disk write. */
const MAX_LOOKBACK_EVENTS = 600;

/**
 * Returns the latency of a storage node's last disk write, or null if there is none among the
 * recent events.
 */
export function lastDiskWriteLatencyUs(player: RunPlayer, host: string): Micros | null {
  const count = player.count();
  const oldest = Math.max(player.cachedRange().from, count - MAX_LOOKBACK_EVENTS);
  for (let at = count; at >= oldest; at--) {
    for (const note of player.eventAt(at)?.notes ?? [])
      if (note.type === 'persisted' && note.host === host) return note.diskUs;
  }
  return null;
}
