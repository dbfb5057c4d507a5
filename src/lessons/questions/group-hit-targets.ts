import type { Rect } from '../../graphics/scene/drawing/display-list.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';

const GROUP_KEY_PREFIX = 'group:';

/**
 * Returns a hit target for each protection group in `boxes`, which zooms in on that group when
 * clicked. Each target's id is its key in `boxes`, because the zoom transition identifies the group
 * by that key.
 */
export const groupHitTargets = (boxes: Readonly<Record<string, Rect>>): readonly HitTarget[] =>
  Object.entries(boxes).flatMap(([name, rect]) => {
    if (!name.startsWith(GROUP_KEY_PREFIX)) return [];
    const id = name.slice(GROUP_KEY_PREFIX.length);
    const entity = { kind: 'group', id } as const;
    return [
      { id: name, name: `Zoom in on protection group ${id}`, entity, isDeferred: true, ...rect },
    ];
  });
