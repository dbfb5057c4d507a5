/** A machine's button covers its whole box, so its menu, magnifier and records lie on top of it. */
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, contains, insetRect } from '../../drawing/geometry.ts';
import type { HitTarget } from '../../drawing/picture.ts';

const isMachine = ({ action, entity }: HitTarget): boolean =>
  action !== undefined && (entity?.kind === 'node' || entity?.kind === 'instance');

export const machineAt = <S extends HitTarget>(targets: readonly S[], at: Point): S | undefined =>
  targets.findLast((each) => isMachine(each) && contains(each, at));

/** Returns the ID of the menu of the machine or zone that a button lies on. */
export function menuIdUnder(target: HitTarget, targets: readonly HitTarget[]): string {
  const at = center(target);
  const owner = targets.findLast((each) => each.action && !each.drawn && contains(each, at));
  return `menu:${(target.menuOf ?? owner)?.id.replace('body:', '')}`;
}

/**
 * Returns the bounds of a target's element. Voice control and screen readers click an element's
 * middle, so a machine's ends before any button that covers its middle. The style sheet extends it
 * over the rest of the box.
 */
export function elementBox(target: HitTarget, targets: readonly HitTarget[]): Rect {
  // The offer's middle must differ from that of the replica that replaces it (`coverRestingPointer`).
  if (target.id === 'add:replica') return { ...target, w: target.w - 40 };
  if (!isMachine(target)) return target;
  const { x, y } = center(target);
  const covers = targets.filter(
    (each) =>
      !each.action &&
      !each.drawn &&
      each.x > target.x &&
      contains(insetRect(each, -1), { x: each.x, y }),
  );
  if (!covers.some((each) => contains(insetRect(each, -1), { x, y }))) return target;
  return { ...target, w: Math.min(...covers.map((each) => each.x)) - target.x };
}

/** For the arrow keys, the buttons of a machine stand side by side, each as high as the machine. */
export function navigationBox(target: HitTarget, targets: readonly HitTarget[]): Rect {
  if (isMachine(target)) return { ...target, w: target.w / 4 };
  const { y, h } = (!target.drawn && machineAt(targets, center(target))) || target;
  return { ...insetRect(target, 2, 0), y, h };
}
