import {
  isArrowKey,
  findNearestInDirection as nearest,
} from '../../../graphics/scene/drawing/spatial-navigation.ts';
import type { GridTarget } from './grid-targets.ts';

/**
 * Returns the target that a navigation key moves focus to. Arrow keys move to the nearest target in
 * that direction, and up and down prefer one of the same kind. Home and End move to the first and
 * last of that kind, or with Ctrl to the ends of the grid.
 */
export function nextTargetForKey(
  targets: readonly GridTarget[],
  from: GridTarget,
  key: string,
  ctrl: boolean,
): GridTarget | undefined {
  const sameKind = targets.filter(({ entity }) => entity?.kind === from.entity?.kind);
  if (isArrowKey(key)) {
    const nearestOf = (candidates: readonly GridTarget[]) =>
      nearest(candidates, from, key, (target) => target);
    const isVertical = key === 'ArrowUp' || key === 'ArrowDown';
    return (isVertical ? nearestOf(sameKind) : undefined) ?? nearestOf(targets);
  }
  const candidates = ctrl ? targets : sameKind;
  if (key === 'Home') return candidates[0];
  return key === 'End' ? candidates.at(-1) : undefined;
}
