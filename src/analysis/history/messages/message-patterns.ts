import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';

/** The protocol patterns that the user can search for in the space-time diagram. */
export const MESSAGE_PATTERNS = [
  'Quorum write',
  'Gap repair',
  'Page read',
  'Recovery',
  'Failover',
] as const;
export type MessagePattern = (typeof MESSAGE_PATTERNS)[number];

type PatternEndNote = NoteOf<
  'commit-returned' | 'gossip-filled' | 'page-admitted' | 'volume-opened' | 'failover'
>;

/** Returns the event's note that completes `pattern`, or null if it has none. */
export function findPatternEndNote(
  pattern: MessagePattern,
  { notes }: AuroraEvent,
): PatternEndNote | null {
  for (const note of notes) {
    const endNote = matchPatternEnd(pattern, note);
    if (endNote !== null) return endNote;
  }
  return null;
}

function matchPatternEnd(pattern: MessagePattern, note: AuroraNote): PatternEndNote | null {
  switch (pattern) {
    case 'Quorum write':
      return note.type === 'commit-returned' ? note : null;
    case 'Gap repair':
      return note.type === 'gossip-filled' ? note : null;
    case 'Page read':
      return note.type === 'page-admitted' ? note : null;
    case 'Recovery':
      return note.type === 'volume-opened' ? note : null;
    case 'Failover':
      return note.type === 'failover' && note.step === 'reconnecting' ? note : null;
  }
}

/** Access by sequence number to the events of a run that are still cached. */
export interface CachedEventSource {
  cachedRange(): { readonly from: number; readonly to: number };
  eventAt(count: number): AuroraEvent | null;
}

/**
 * Returns the nearest cached event after (`direction` 1) or before (−1) event number `count` that
 * completes `pattern`, or null.
 */
export function findNextPatternEvent(
  events: CachedEventSource,
  pattern: MessagePattern,
  count: number,
  direction: 1 | -1,
): AuroraEvent | null {
  const { from, to } = events.cachedRange();
  for (let n = count + direction; n >= from && n <= to; n += direction) {
    const event = events.eventAt(n);
    if (event !== null && findPatternEndNote(pattern, event) !== null) return event;
  }
  return null;
}
