import type { ActorId } from '../../engine/effect.ts';
import type { AuroraEvent } from '../aurora-event.ts';

/**
 * Returns the instance that becomes the writer in this event, or null if the writer does not
 * change. The writer is the instance for which the volume epoch was last raised (SIGMOD'18 §2.4),
 * even if a stale instance still acts as the writer.
 */
export function findNewWriter({ notes }: AuroraEvent): ActorId | null {
  let writer: ActorId | null = null;
  for (const note of notes) if (note.type === 'epoch-raised') writer = note.instance;
  return writer;
}
