import type { Point } from '../drawing/display-list.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';

/** Draws the power icon that kills or restarts a node or instance. */
export function drawPowerButton(pen: Pen, { x, y }: Point, sizePx: number, isOff: boolean): void {
  drawIcon(pen, 'power', x, y, sizePx, isOff ? pen.colors.failText : pen.colors.faint);
}

/**
 * Draws a ring around the power button of a node or instance that must be restarted before writes
 * can resume.
 */
export function drawPowerButtonHighlight(pen: Pen, { x, y }: Point, sizePx: number): void {
  pen.circle('awaited', 'mark', x, y, sizePx * 0.8, { stroke: pen.colors.redoStroke, width: 2.5 });
}
