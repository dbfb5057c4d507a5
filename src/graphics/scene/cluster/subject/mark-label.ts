import type { Rect } from '../../drawing/display-list.ts';
import type { Pen } from '../../drawing/pen.ts';
import { drawCallout, placeCallout } from './callout.ts';
import { COSTS } from './obstacles.ts';

const FONT_PX = 13;

/** Labels one mark of a view that keeps its own colors, and avoids covering the `avoided` boxes. */
export function drawMarkLabel(
  pen: Pen,
  label: string,
  anchor: Rect,
  avoided: readonly Rect[],
  area: Rect,
): void {
  const obstacles = [
    ...avoided.map((box) => ({ box, cost: COSTS.name })),
    { box: anchor, cost: COSTS.subject },
  ];
  const request = { label, anchors: [anchor], obstacles, area, fontPx: FONT_PX };
  const callout = placeCallout(request, pen.measure);
  if (callout) drawCallout(pen, callout);
}
