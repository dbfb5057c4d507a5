import type { DisplayItem, Rect } from '../../drawing/display-list.ts';
import { ALIGN_SHARES, pointBounds, rect, rectAround, unionOf } from '../../drawing/geometry.ts';

/** Returns the tight bounds of an item. Any path but an icon or a hexagon counts as a small glyph. */
export function boundsOf(item: DisplayItem): Rect {
  switch (item.kind) {
    case 'lines':
    case 'poly':
    case 'tail':
      return pointBounds(item.points);
    case 'circle':
      return rectAround(item, 2 * item.r);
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
