import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';

/** Patterns that are worth finding again. */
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

/** The note that completes a pattern, if an event does. */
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

/** Events of a run by number, as far as they are kept. */
export interface CachedEventSource {
  cachedRange(): { readonly from: number; readonly to: number };
  eventAt(count: number): AuroraEvent | null;
}

/** The nearest event after (1) or before (−1) the one of a number that completes a pattern. */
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
