import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';

/** The patterns that the user can search for in the space-time diagram, and the note that ends each. */
const END_NOTES = {
  'Quorum write': 'commit-returned',
  'Gap repair': 'gossip-filled',
  'Page read': 'page-admitted',
  Recovery: 'volume-opened',
  Failover: 'failover',
} as const;

export type MessagePattern = keyof typeof END_NOTES;
export const MESSAGE_PATTERNS = Object.keys(END_NOTES) as readonly MessagePattern[];

type PatternEndNote = NoteOf<(typeof END_NOTES)[MessagePattern]>;

/** Returns the event's note that completes `pattern`, or null if it has none. */
export function findPatternEndNote(
  pattern: MessagePattern,
  { notes }: AuroraEvent,
): PatternEndNote | null {
  const isEnd = (note: AuroraNote): note is PatternEndNote =>
    note.type === END_NOTES[pattern] && (note.type !== 'failover' || note.step === 'reconnecting');
  return notes.find(isEnd) ?? null;
}

/** Access by sequence number to the events of a run that are still cached. */
export interface CachedEventSource {
  cachedRange(): { readonly from: number; readonly to: number };
  eventAt(count: number): AuroraEvent | null;
}

/**
 * Returns the nearest cached event after (`direction` 1) or before (−1) event number `count` that
 * completes `pattern` and is wanted, or null.
 */
export function findNextPatternEvent(
  events: CachedEventSource,
  pattern: MessagePattern,
  count: number,
  direction: 1 | -1,
  isWanted: (event: AuroraEvent) => boolean = () => true,
): AuroraEvent | null {
  const { from, to } = events.cachedRange();
  for (let n = count + direction; n >= from && n <= to; n += direction) {
    const event = events.eventAt(n);
    if (event !== null && findPatternEndNote(pattern, event) !== null && isWanted(event))
      return event;
  }
  return null;
}
