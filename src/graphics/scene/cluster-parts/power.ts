import type { Point } from '../drawing/display-list.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';

/** The sign by which a thing is switched off and on. */
export function drawPowerButton(pen: Pen, { x, y }: Point, sizePx: number, isOff: boolean): void {
  drawIcon(pen, 'power', x, y, sizePx, isOff ? pen.colors.failText : pen.colors.faint);
}

/** A ring around the sign that everybody waits for. */
export function drawPowerButtonHighlight(pen: Pen, { x, y }: Point, sizePx: number): void {
  pen.circle('awaited', 'mark', x, y, sizePx * 0.8, { stroke: pen.colors.redoStroke, width: 2.5 });
}
