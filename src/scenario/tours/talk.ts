/**
 * The talk is a tour that comes with the app, so its address has a name in place of a packed tour.
 * `web/tours/talk` generates it from the current engine.
 */

/** Stands for the talk wherever a tour's body is expected. */
export const TALK_BODY = 'talk';
export const TALK_FRAGMENT = `#q=${TALK_BODY}`;

let packedTalk: string | null = null;

export async function loadTalk(): Promise<true> {
  packedTalk = (await import('../prebuilt/talk.json')).default.packed;
  return true;
}

/** Returns the packed tour, or null until `loadTalk` has finished. */
export const loadedTalk = (): string | null => packedTalk;
