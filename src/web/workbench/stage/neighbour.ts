import { isMove, neighbour as nearest } from '../../../graphics/scene/drawing/neighbour.ts';
import type { GridSpot } from '../../../graphics/scene/layout/layout.ts';

/**
 * Where a key of the grid leads: arrows to the nearest spot that way, Home and End within the row,
 * with Ctrl to the first and last of all. Sideways one stays among things of the same kind.
 */
export function spotAfterKey(
  spots: readonly GridSpot[],
  from: GridSpot,
  key: string,
  ctrl: boolean,
): GridSpot | undefined {
  const isAlike = ({ stands }: GridSpot): boolean => stands.kind === from.stands.kind;
  if (isMove(key)) {
    const isSideways = key === 'ArrowLeft' || key === 'ArrowRight';
    const among = isSideways ? spots.filter(isAlike) : spots;
    return nearest(among, from, key, (spot) => spot);
  }
  const among = ctrl ? spots : spots.filter((spot) => spot.row === from.row && isAlike(spot));
  if (key === 'Home') return among[0];
  return key === 'End' ? among.at(-1) : undefined;
}
