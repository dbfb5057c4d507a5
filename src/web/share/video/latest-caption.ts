import { EventNarrator } from '../../../app/feeds/event-narrator.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { Redactor } from '../../../scenario/redaction/redactor.ts';
import type { KeyEventKind } from '../../../sim/aurora/narration/key-events.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';

/**
 * The kinds of event that are skipped when choosing a caption. They are routine steps that the
 * picture already shows, and their captions would displace those of more important events.
 */
const ROUTINE_EVENT_KINDS: ReadonlySet<KeyEventKind | null> = new Set<KeyEventKind | null>([
  ...([null, 'txn-begun', 'mtr-closed', 'ack', 'persisted', 'group-durable'] as const),
  ...(['volume-durable', 'stream-received', 'replica-applied', 'replica-skipped'] as const),
  ...(['read-view', 'coalesced', 'collected'] as const),
]);

/** The maximum number of past events to search for a caption. */
const MAX_LOOKBACK_EVENTS = 900;

/**
 * Returns a function that gives the caption of the latest non-routine event. If there is none, it
 * falls back to the latest key event of any kind.
 */
export function createLatestCaptionReader(
  player: ReadonlyPlayer,
  redactor: Redactor,
): () => string {
  const narrator = new EventNarrator(
    (event, lookups) => narrateEvent(redactor.event(event), lookups),
    player,
  );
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
