import type { ActorId } from '../../engine/effect.ts';
import type { AuroraEvent } from '../aurora-event.ts';

/**
 * Who is the writer from this event on; null for an event that leaves that as it is. It is whoever the
 * volume epoch was last raised for (SIGMOD'18 §2.4), whatever another takes itself for.
 */
export function findNewWriter({ notes }: AuroraEvent): ActorId | null {
  let writer: ActorId | null = null;
  for (const note of notes) if (note.type === 'epoch-raised') writer = note.instance;
  return writer;
}
