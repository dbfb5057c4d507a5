import type { Wordings } from '../../../../analysis/cluster/model.ts';
import { baselineAt, fitText, font } from '../../cluster/marks.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, right } from '../../drawing/geometry.ts';
import type { Pen, TextStyle } from '../../drawing/pen.ts';
import type { CanvasFont } from '../../theme/fonts.ts';

interface LabelStyle extends Partial<Pick<TextStyle, 'fill' | 'align'>> {
  readonly face?: CanvasFont;
}

/** Draws the longest wording that fits a box, if any does, and returns its width. */
export function drawLabel(
  pen: Pen,
  name: string,
  wordings: Wordings,
  box: Rect,
  { face = font(12), fill = pen.colors.muted, align = 'left' }: LabelStyle = {},
): number {
  if (box.h < face.size) return 0;
  const x = { left: box.x, center: center(box).x, right: right(box) }[align];
  return pen.text(name, fitText(pen, wordings, face, box.w), x, baselineAt(center(box).y, face), {
    face,
    fill,
    align,
  });
}

/** Returns what is left of a line after its first `px`. */
export const after = (line: Rect, px: number): Rect => ({
  ...line,
  x: line.x + px,
  w: line.w - px,
});
