/** Places the small buttons that lie on a machine. The rest of its box kills or restarts it. */
import type { Point, Rect } from '../../drawing/display-list.ts';
import {
  bottom,
  center,
  clamp,
  contains,
  insetRect,
  overlaps,
  rect,
  right,
} from '../../drawing/geometry.ts';
import type { MachinePlace } from '../layout/types.ts';

export const TOUCH_PX = 44;
/** The smallest target that WCAG 2.2 allows. */
export const MIN_TARGET_PX = 24;
const ICON_TARGET_PX = 32;

/** Returns the top and the height of a button around `y`, as far as the machine's box allows. */
function spanAround(y: number, heightPx: number, box: Rect) {
  const h = Math.min(heightPx, box.h);
  return { y: clamp(y - h / 2, box.y, bottom(box) - h), h };
}

/** Returns a button that holds an icon at `at`. */
export const withIconAt = (box: Rect, at: Point) => ({
  ...box,
  iconAt: { x: (at.x - box.x) / box.w, y: (at.y - box.y) / box.h },
});

const coversMiddle = (button: Rect, box: Rect): boolean =>
  contains(insetRect(button, -1), center(box));

/**
 * Returns the button of a closed machine's last icon, which is its menu or else its magnifier. At
 * the machine's edge, it grows outward to be wide enough for a finger.
 */
export function iconBox({ box, kind, power }: MachinePlace, icon: Point): Rect {
  const isAtEdge = right(box) - icon.x < 18;
  const isRoomy = !isAtEdge && power !== null && icon.x - power.x >= ICON_TARGET_PX;
  const w = isRoomy ? ICON_TARGET_PX : MIN_TARGET_PX;
  const x = icon.x - w / 2;
  // Low cards may stand side by side.
  const marginPx = kind === 'instance' && box.h < TOUCH_PX ? 5 : 12;
  return {
    x,
    w: isAtEdge ? Math.max(w, right(box) + marginPx - x) : w,
    ...spanAround(icon.y, kind === 'node' ? TOUCH_PX : isAtEdge ? ICON_TARGET_PX : w, box),
  };
}

/**
 * Returns the magnifier's button on a machine that also has a menu. It is left out if it would cover
 * the menu or the power icon, because the menu offers the same.
 */
export function magnifierBeside({ box, magnifier, power }: MachinePlace, menu: Rect): Rect | null {
  if (!magnifier) return null;
  const { y, h } = spanAround(magnifier.y, MIN_TARGET_PX, box);
  const isFree = (button: Rect): boolean =>
    !overlaps(insetRect(button, 0.5), menu) &&
    !coversMiddle(button, box) &&
    !(power && contains(button, power));
  return (
    [magnifier.x - MIN_TARGET_PX / 2, menu.x - MIN_TARGET_PX, center(box).x + 2]
      .map((x) => rect(x, y, MIN_TARGET_PX, h))
      .find(isFree) ?? null
  );
}
