import type { Point } from '../../../graphics/scene/drawing/display-list.ts';
import { glyphColors } from '../../../graphics/scene/drawing/glyphs.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';

const CLIENT_RADIUS_PX = 9;
const CHECK_PATH = 'M-4.4 0.2 -1.2 3.6 4.6 -2.8';
const CROSS_PATH = 'M-3.4 -3.4 3.4 3.4M3.4 -3.4 -3.4 3.4';

/** The color, icon and label for each reply that a client can receive. */
const REPLY_STYLES = {
  waiting: ['redo', '', 'waiting'],
  committed: ['ack', CHECK_PATH, 'committed'],
  found: ['ack', CHECK_PATH, 'row found'],
  missing: ['fail', CROSS_PATH, 'no such row'],
} as const;

export type ClientReplyKind = keyof typeof REPLY_STYLES;

/**
 * Draws a client as a dot, with its reply as a label on the left (`side` is -1) or on the right
 * (1).
 */
export function drawClientReply(
  pen: Pen,
  { x, y }: Point,
  reply: ClientReplyKind,
  { side, sizePx }: { readonly side: 1 | -1; readonly sizePx: number },
): void {
  const [color, iconPath, label] = REPLY_STYLES[reply];
  const { fill, stroke, text, foreground } = glyphColors(pen.colors, color);
  const isSuccess = color === 'ack';
  const dotFill = isSuccess ? fill : pen.colors.surface;
  pen.circle('client', 'port', x, y, CLIENT_RADIUS_PX, { fill: dotFill, stroke, width: 2.5 });
  if (iconPath)
    pen.path('sign', 'mark', iconPath, [x, y, 1], {
      stroke: isSuccess ? foreground : text,
      width: 2,
    });
  pen.text('heard', label, x + side * 18, y + sizePx * 0.36, {
    face: createCanvasFont('ui', sizePx, 650),
    fill: text,
    align: side < 0 ? 'right' : 'left',
  });
}
