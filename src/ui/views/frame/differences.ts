import type { Dirty, Scene } from '../../../scene/drawing/display.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Display items are plain data. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const [mine, theirs] = [a as Fields, b as Fields];
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length && keys.every((key) => isSame(mine[key], theirs[key]))
  );
}

/** What has to be painted of a scene that follows another. */
export function differences(before: Scene, now: Scene): Dirty {
  const front = !isSame(before.front, now.front);
  if (now.scrolls) return { ground: true, actors: true, front };
  // Actors alone would be painted behind the screen and copied, which pays only where they then stay.
  const below = !(isSame(before.actors, now.actors) && isSame(before.ground, now.ground));
  return { ground: below, actors: below, front };
}
