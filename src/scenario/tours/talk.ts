/**
 * The talk is a tour that comes with the app, so its address has a name in place of a packed tour.
 * `web/tours/talk` generates it from the current engine.
 */
import talk from '../prebuilt/talk.json' with { type: 'json' };

/** Stands for the talk wherever a tour's body is expected. */
export const TALK_BODY = 'talk';
export const TALK_FRAGMENT = `#q=${TALK_BODY}`;

export const PACKED_TALK = talk.packed;
