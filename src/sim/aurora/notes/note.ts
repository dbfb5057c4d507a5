import type { Effect } from '../../engine/effect.ts';
import type { AuroraNote } from './notes.ts';

/** Returns an effect that adds a note (a structured log entry) to the current event. */
export const note = (payload: AuroraNote): Effect => ({ kind: 'note', note: payload });
