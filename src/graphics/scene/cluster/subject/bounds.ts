import { extent } from 'd3-array';
import type { DisplayItem, Rect } from '../../drawing/display-list.ts';
import { bottom, rect, right } from '../../drawing/geometry.ts';

const ALIGN_SHARES = { left: 0, center: 0.5, right: 1 };

function pointBounds(points: readonly number[]): Rect {
  const [x = 0, endX = 0] = extent(points.filter((_, k) => k % 2 === 0));
  const [y = 0, endY = 0] = extent(points.filter((_, k) => k % 2 === 1));
  return rect(x, y, endX - x, endY - y);
}

export const unionOf = (boxes: readonly Rect[]): Rect =>
  pointBounds(boxes.flatMap((box) => [box.x, box.y, right(box), bottom(box)]));

/** Returns the tight bounds of an item. Any path but an icon or a hexagon counts as a small glyph. */
export function boundsOf(item: DisplayItem): Rect {
  switch (item.kind) {
    case 'lines':
    case 'poly':
    case 'tail':
      return pointBounds(item.points);
    case 'circle':
      return rect(item.x - item.r, item.y - item.r, 2 * item.r, 2 * item.r);
    case 'text': {
      const { x, y, w, size, align } = item;
      return rect(x - w * ALIGN_SHARES[align], y - size * 0.8, w, size);
    }
    case 'path': {
      const { x, y, d, role, scale } = item;
      if (role === 'icon') return rect(x, y, 24 * scale, 24 * scale);
      const corners = role === 'seal' && d.match(/-?[\d.]+/g)?.map(Number);
      return pointBounds((corners || [-5, -5, 5, 5]).map((at, k) => at * scale + (k % 2 ? y : x)));
    }
    case 'sprite': {
      const box = unionOf(item.items.map(boundsOf));
      return { ...box, x: box.x + item.x };
    }
    default:
      return rect(item.x, item.y, item.w, item.h);
  }
}
