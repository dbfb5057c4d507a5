import type { DisplayItem, Rect } from '../drawing/display-list.ts';
import { hexagonRect } from './segments.ts';
import type { DiagramFrame } from './transition.ts';

/** Matches the first point of a hexagon's path, its top corner, and captures the radius. */
const HEXAGON_TOP_PATTERN = /^M0,-([\d.]+)/;

/**
 * Recovers the bounds of the cards and the hexagon from the landing scene's items, for the
 * transition to a lesson diagram.
 */
export function landingDiagramFrame(items: readonly DisplayItem[]): DiagramFrame {
  const boxes: Record<string, Rect> = {};
  for (const item of items) {
    if (item.kind === 'rect' && item.role === 'frame' && item.of) {
      const { x, y, w, h } = item;
      boxes[item.of] = { x, y, w, h };
    }
    if (item.kind === 'path' && item.role === 'seal') {
      const r = Number(HEXAGON_TOP_PATTERN.exec(item.d)?.[1] ?? 0);
      boxes['group'] = hexagonRect({ x: item.x, y: item.y, r });
    }
  }
  return { items, boxes };
}
