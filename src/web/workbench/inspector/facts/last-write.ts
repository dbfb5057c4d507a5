import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { Micros } from '../../../../sim/engine/time.ts';

/** Events looked back at: of a machine that has stored nothing for longer, nothing is said. */
const MAX_LOOKBACK_EVENTS = 600;

/** How long the last write to the disk of a storage node took; null if that was long ago. */
export function lastDiskWriteLatencyUs(player: RunPlayer, host: string): Micros | null {
  const count = player.count();
  const oldest = Math.max(player.cachedRange().from, count - MAX_LOOKBACK_EVENTS);
  for (let at = count; at >= oldest; at--) {
    for (const note of player.eventAt(at)?.notes ?? [])
      if (note.type === 'persisted' && note.host === host) return note.diskUs;
  }
  return null;
}
