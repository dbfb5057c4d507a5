import type { Rect } from '../../graphics/scene/drawing/display.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';

const PLACE = 'group:';

/** Every group of a picture can be looked into: its place has the name that the camera goes by. */
export const groupHitTargets = (places: Readonly<Record<string, Rect>>): readonly HitTarget[] =>
  Object.entries(places).flatMap(([name, rect]) => {
    if (!name.startsWith(PLACE)) return [];
    const id = name.slice(PLACE.length);
    const entity = { kind: 'group', id } as const;
    return [
      { id: name, name: `Zoom in on protection group ${id}`, entity, isDeferred: true, ...rect },
    ];
  });
