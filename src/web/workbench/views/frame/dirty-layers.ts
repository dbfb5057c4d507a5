import { deepEqual } from '../../../../base/json-values.ts';
import type { DirtyLayers, Scene } from '../../../../graphics/scene/drawing/display-list.ts';

/** Returns the layers that must be repainted to turn the previous scene into the current one. */
export function findDirtyLayers(previous: Scene, current: Scene): DirtyLayers {
  const front = !deepEqual(previous.front, current.front);
  // The cached layers are not clipped, so a scene with a scroll area must not be painted from them.
  if (current.scrollArea && front) return { ground: true, actors: true, front };
  // Always repaint the `ground` and `actors` layers together. Repainting `actors` alone requires
  // drawing it offscreen and copying it, which pays off only if the layer is then reused.
  const lowerLayersChanged = !(
    deepEqual(previous.actors, current.actors) && deepEqual(previous.ground, current.ground)
  );
  return { ground: lowerLayersChanged, actors: lowerLayersChanged, front };
}
