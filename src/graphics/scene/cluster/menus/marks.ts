import type { Point, Rect } from '../../drawing/display-list.ts';
import { center } from '../../drawing/geometry.ts';
import { DOTS_PATH, drawIcon } from '../../drawing/icons.ts';
import type { Pen } from '../../drawing/pen.ts';
import { baselineAt, DASH, fitText, font } from '../marks.ts';

export function drawMenuIcon(pen: Pen, { x, y }: Point, sizePx: number, color: string): void {
  drawIcon(pen, ['menu', DOTS_PATH], x, y, sizePx, color);
}

export function drawReplicaSlot(pen: Pen, box: Rect): void {
  const { colors } = pen;
  const [face, { x, y }] = [font(box.w < 160 ? 13 : 15, 600), center(box)];
  const edge = { stroke: colors.ghost, width: 1.25, dash: DASH };
  pen.rect('slot', 'band', box, Math.min(11, box.h / 4), edge, 0.6);
  const text = fitText(pen, ['+ Add a replica', '+ Replica'], face, box.w - 4);
  pen.text('slot.name', text, x, baselineAt(y, face), {
    face,
    fill: colors.selected,
    align: 'center',
  });
}
