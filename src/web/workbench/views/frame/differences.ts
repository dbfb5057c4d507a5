import type { DirtyLayers, Scene } from '../../../../graphics/scene/drawing/display.ts';
import { areItemListsEqual } from '../../../../graphics/scene/drawing/same-items.ts';

/** What has to be painted of a scene that follows another. */
export function differences(before: Scene, now: Scene): DirtyLayers {
  const front = !areItemListsEqual(before.front, now.front);
  if (now.scrollArea) return { ground: true, actors: true, front };
  // Actors alone would be painted behind the screen and copied, which pays only where they then stay.
  const below = !(
    areItemListsEqual(before.actors, now.actors) && areItemListsEqual(before.ground, now.ground)
  );
  return { ground: below, actors: below, front };
}
