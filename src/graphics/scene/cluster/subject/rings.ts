import { splitPart } from '../../../../text/subject.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { insetRect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Ring } from '../display.ts';

const STYLES = {
  selected: ['selected', 3],
  hover: ['selected', 1.5],
  changed: ['text', 1.5],
  awaited: ['text', 2],
} as const;

/** Outlines a part. A power icon gets a circle, unless the picture has no such icons. */
export function drawRing(pen: Pen, { part, kind }: Ring, box: Rect | undefined, scale: number) {
  const isRound = kind === 'awaited';
  if (!box || (isRound && Math.abs(box.w - box.h) > 1)) return;
  const [color, width] = STYLES[kind];
  const radius = isRound ? box.h / 2 - 1 : Math.min(12 * scale, box.h / 4 + 1);
  const style = { stroke: pen.colors[color], width: width * scale };
  const name = `${kind}-${splitPart(part)[1] || part}`;
  pen.withOwner('frames', 1, () =>
    pen.rect(name, 'mark', insetRect(box, isRound ? 1 : -1), radius, style),
  );
}
