import {
  isArrowKey,
  findNearestInDirection as nearest,
} from '../../../graphics/scene/drawing/spatial-navigation.ts';
import type { GridHitTarget } from '../../../graphics/scene/layout/layout.ts';

/**
 * Returns the hit target that a navigation key moves focus to. Arrow keys move to the nearest
 * target in that direction, with left and right restricted to the same entity kind. Home and End
 * move to the ends of the row, or with Ctrl to the ends of the grid.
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
