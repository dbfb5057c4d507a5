import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../../sim/engine/time.ts';

const MAX_LOOKBACK_EVENTS = 600;

/** Yields the latest cached events up to the playhead, newest first. */
export function* recentEvents(player: ReadonlyPlayer): Generator<AuroraEvent> {
  const count = player.count();
  const oldest = Math.max(player.cachedRange().from, count - MAX_LOOKBACK_EVENTS);
  for (let at = count; at >= oldest; at--) {
    const event = player.eventAt(at);
    if (event) yield event;
  }
}

/** Returns the latency of a storage node's last disk write, or null if it has no recent one. */
export function lastDiskWriteLatencyUs(player: ReadonlyPlayer, host: string): Micros | null {
  for (const { notes } of recentEvents(player))
    for (const note of notes)
      if (note.type === 'persisted' && note.host === host) return note.diskUs;
  return null;
}
