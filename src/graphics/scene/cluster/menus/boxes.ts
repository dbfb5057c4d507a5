/** Divides a machine that has a menu between its three buttons. */
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, contains, insetRect, rect, right } from '../../drawing/geometry.ts';
import type { MachinePlace } from '../layout/types.ts';

export const TOUCH_PX = 44;
/** The smallest target that WCAG 2.2 allows. */
export const MIN_TARGET_PX = 24;

/** Returns a box of at least the smallest target's size around `inner`, as far as the machine allows. */
function targetAround(inner: Rect, box: Rect): Rect {
  const { x, y } = center(inner);
  const [w, h] = [
    Math.max(inner.w, MIN_TARGET_PX),
    clamp(inner.h, Math.min(MIN_TARGET_PX, box.h), box.h),
  ];
  return rect(x - w / 2, clamp(y - h / 2, box.y, bottom(box) - h), w, h);
}

/** A row's menu reaches into the margin beside it, which makes it wide enough for a finger. */
export function menuBox(
  { box, kind, isOpen, name, page, power, magnifier }: MachinePlace,
  menu: Point,
): Rect {
  const neighborX = Math.max(power?.x ?? right(name), magnifier?.x ?? 0);
  const freePx = kind === 'node' ? right(box) - menu.x - 2 : menu.x - neighborX - 11;
  const x = menu.x - (isOpen ? MIN_TARGET_PX / 2 : clamp(freePx, MIN_TARGET_PX / 2, TOUCH_PX / 2));
  if (isOpen) return rect(x, box.y, MIN_TARGET_PX, Math.max(name.h, MIN_TARGET_PX));
  if (kind === 'node') {
    const end = Math.min(x + TOUCH_PX, right(box) + 12);
    const start = page && magnifier ? clamp(magnifier.x + 6, end - TOUCH_PX, x) : x;
    return rect(start, box.y, end - start, box.h);
  }
  // Low cards may stand side by side.
  const w = box.h < TOUCH_PX ? Math.min(TOUCH_PX, right(box) + 5 - x) : TOUCH_PX;
  const isAbovePage = page && right(page) > x;
  const h = isAbovePage ? Math.max(MIN_TARGET_PX, page.y - box.y) : TOUCH_PX;
  return rect(x, box.y, w, Math.min(h, box.h));
}

/** The page and its magnifier are one button. Without `hasPage`, it shrinks to the magnifier. */
export function lookInsideBox(place: MachinePlace, menu: Rect, hasPage: boolean): Rect | null {
  const { box, kind, page, magnifier } = place;
  if (!magnifier) return null;
  if (!page || !hasPage) return targetAround({ ...magnifier, w: 0, h: 0 }, box);
  if (kind === 'node') return { ...box, x: page.x, w: menu.x - page.x };
  // The magnifier juts out of the page, into the part of the card that kills.
  return targetAround(rect(page.x, page.y - 2, page.w + 5, page.h + 2), box);
}

/** A row kills up to its page, and a card everywhere that its other buttons leave free. */
export function killBoxBeside({ box, kind, page }: MachinePlace, menu: Rect): Rect {
  const endsEarly = kind === 'node' || contains(insetRect(menu, -1), center(box));
  return endsEarly ? { ...box, w: (kind === 'node' && page ? page : menu).x - box.x } : box;
}

/**
 * Voice control and screen readers click the middle of a button, so the magnifier's must leave the
 * middle of `kill` uncovered. `kill` gives way, because a click on the page must never kill.
 */
export function clearOf(kill: Rect, lens: Rect | null, mayWiden: boolean): Rect {
  if (!lens || !contains(insetRect(lens, -1), center(kill))) return kill;
  // A card can extend its button a little into the wires' column, and so stay clickable as a whole.
  const w = 2 * (right(lens) + 2 - kill.x);
  if (mayWiden && w - kill.w <= MIN_TARGET_PX) return { ...kill, w };
  const h = 2 * (lens.y - kill.y - 1);
  return h >= MIN_TARGET_PX ? { ...kill, h } : { ...kill, w: 2 * (lens.x - kill.x - 1) };
}
