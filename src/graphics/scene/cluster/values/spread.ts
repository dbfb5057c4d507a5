import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, right } from '../../drawing/geometry.ts';

/** Boxes start to make way for each other at the first distance, and are clear at the second. */
const [FAR_PX, NEAR_PX] = [30, 6];

function minPitchPx(a: Rect, b: Rect): number {
  const apartPx = Math.max(a.x - right(b), b.x - right(a));
  return (a.h + 2) * clamp((FAR_PX - apartPx) / (FAR_PX - NEAR_PX), 0, 1);
}

function pushDown(boxes: readonly Rect[], minY = -Infinity): readonly Rect[] {
  const placed: Rect[] = [];
  for (const box of boxes) {
    const limits = placed.map((above) => above.y + minPitchPx(above, box));
    placed.push({ ...box, y: Math.max(box.y, minY, ...limits) });
  }
  return placed;
}

const mirror = (boxes: readonly Rect[]) =>
  boxes.map((box) => ({ ...box, y: -bottom(box) })).toReversed();

const pushUp = (boxes: readonly Rect[], maxY = Infinity) => mirror(pushDown(mirror(boxes), -maxY));

/** Moves boxes of one height, listed from the top, up and down until none overlaps another. */
export function spreadBoxes(boxes: readonly Rect[], minY: number, maxY: number): readonly Rect[] {
  const raised = pushUp(boxes);
  const centered = pushDown(boxes).map((box, k) => ({
    ...box,
    y: (box.y + (raised[k] ?? box).y) / 2,
  }));
  return pushUp(pushDown(centered, minY), maxY);
}
