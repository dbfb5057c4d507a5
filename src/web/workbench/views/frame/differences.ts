import type { Dirty, Scene } from '../../../../graphics/scene/drawing/display.ts';
import { sameItems } from '../../../../graphics/scene/drawing/same-items.ts';

/** What has to be painted of a scene that follows another. */
export function differences(before: Scene, now: Scene): Dirty {
  const front = !sameItems(before.front, now.front);
  if (now.scrolls) return { ground: true, actors: true, front };
  // Actors alone would be painted behind the screen and copied, which pays only where they then stay.
  const below = !(sameItems(before.actors, now.actors) && sameItems(before.ground, now.ground));
  return { ground: below, actors: below, front };
}
