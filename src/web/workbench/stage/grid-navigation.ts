import {
  isArrowKey,
  findNearestInDirection as nearest,
} from '../../../graphics/scene/drawing/spatial-navigation.ts';
import type { GridHitTarget } from '../../../graphics/scene/layout/layout.ts';

/**
 * Where a key of the grid leads: arrows to the nearest spot that way, Home and End within the row,
 * with Ctrl to the first and last of all. Sideways one stays among things of the same kind.
 */
export function nextHitTargetForKey(
  targets: readonly GridHitTarget[],
  from: GridHitTarget,
  key: string,
  ctrl: boolean,
): GridHitTarget | undefined {
  const isSameKind = ({ entity }: GridHitTarget): boolean => entity.kind === from.entity.kind;
  if (isArrowKey(key)) {
    const isSideways = key === 'ArrowLeft' || key === 'ArrowRight';
    const candidates = isSideways ? targets.filter(isSameKind) : targets;
    return nearest(candidates, from, key, (target) => target);
  }
  const candidates = ctrl
    ? targets
    : targets.filter((target) => target.row === from.row && isSameKind(target));
  if (key === 'Home') return candidates[0];
  return key === 'End' ? candidates.at(-1) : undefined;
}
