import type { Point, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, clamp, overlaps, right } from '../../../graphics/scene/drawing/geometry.ts';

type Size = Pick<Rect, 'w' | 'h'>;

/** Returns the corner of a menu that stands near its button, inside `bounds` and clear of the most `names`. */
export function placeMenu(
  { w, h }: Size,
  button: Rect,
  names: readonly Rect[],
  bounds: Rect,
): Point {
  const besideButton = [
    { x: button.x, y: bottom(button) },
    { x: button.x - w, y: button.y },
    { x: right(button), y: button.y },
    { x: button.x, y: button.y - h },
  ];
  const besideNames = names
    .flatMap((name) => [name.x - w, right(name)])
    .toSorted((a, b) => Math.abs(a + w / 2 - button.x) - Math.abs(b + w / 2 - button.x))
    .map((x) => ({ x, y: bottom(button) }));
  const boxes = [...besideButton, ...besideNames].map(({ x, y }) => ({
    x: clamp(x, bounds.x, right(bounds) - w),
    y: clamp(y, bounds.y, bottom(bounds) - h),
    w,
    h,
  }));
  const coveredCount = (box: Rect): number =>
    [button, ...names].filter((each) => overlaps(box, each)).length;
  return boxes.reduce((best, box) => (coveredCount(box) < coveredCount(best) ? box : best));
}
