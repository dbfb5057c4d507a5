import { EventNarrator } from '../../../app/feeds/event-narrator.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { KeyEventKind } from '../../../sim/aurora/narration/key-events.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';

/** Steps that every write takes: the picture shows them, and words for each would hide what comes of them. */
const ROUTINE_EVENT_KINDS: ReadonlySet<KeyEventKind | null> = new Set<KeyEventKind | null>([
  ...([null, 'txn-begun', 'mtr-closed', 'ack', 'persisted', 'group-durable'] as const),
  ...(['volume-durable', 'stream-received', 'replica-applied', 'replica-skipped'] as const),
  ...(['read-view', 'coalesced', 'collected'] as const),
]);

/** Events back that are looked through. */
const MAX_LOOKBACK_EVENTS = 900;

/** The last thing that happened and is worth a sentence of its own; the last of all where there is none. */
export function createLatestCaptionReader(player: RunPlayer): () => string {
  const narrator = new EventNarrator(narrateEvent, player);
  let [caption, scannedCount] = ['', 0];
  return () => {
    const count = player.count();
    const oldest = Math.max(1, scannedCount + 1, count - MAX_LOOKBACK_EVENTS);
    for (let at = count; at >= oldest; at--) {
      const event = player.eventAt(at);
      const row =
        event && narrator.rows(event).findLast(({ beat }) => !ROUTINE_EVENT_KINDS.has(beat));
      if (!row) continue;
      caption = row.sentence;
      break;
    }
    scannedCount = count;
    return caption || (narrator.lastKeyEventRow(player)?.sentence ?? '');
  };
}
