import type { Effect } from '../../engine/effect.ts';
import type { AuroraNote } from './notes.ts';

/** A typed fact for the account of this event. */
export const note = (payload: AuroraNote): Effect => ({ kind: 'note', note: payload });
