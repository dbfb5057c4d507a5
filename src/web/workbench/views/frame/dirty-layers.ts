import type { DirtyLayers, Scene } from '../../../../graphics/scene/drawing/display-list.ts';
import { areItemListsEqual } from '../../../../graphics/scene/drawing/same-items.ts';

/** What has to be painted of a scene that follows another. */
export function findDirtyLayers(previous: Scene, current: Scene): DirtyLayers {
  const front = !areItemListsEqual(previous.front, current.front);
  if (current.scrollArea) return { ground: true, actors: true, front };
  // Actors alone would be painted behind the screen and copied, which pays only where they then stay.
  const lowerLayersChanged = !(
    areItemListsEqual(previous.actors, current.actors) &&
    areItemListsEqual(previous.ground, current.ground)
  );
  return { ground: lowerLayersChanged, actors: lowerLayersChanged, front };
}
