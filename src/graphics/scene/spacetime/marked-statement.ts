/** Labels the user's own statement at its query or, if that has scrolled out of view, at its reply. */
import { boundsOf } from '../cluster/subject/bounds.ts';
import { drawMarkLabel } from '../cluster/subject/mark-label.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { messageLineOf } from './message-lines.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

const DOT_PX = 5;

export function drawMarkedStatement(pen: Pen, layout: SpacetimeLayout): void {
  const { options, messages, leftPx, widthPx, bottomPx } = layout;
  const { marked } = options;
  if (!marked) return;
  const later = messages.filter(({ message }) => message.sentUs >= marked.sentUs);
  const query = later.find(({ message }) => message.from === marked.client);
  const reply = later.find(({ message }) => message.to === marked.client);
  const ends = [query, reply].flatMap((visible) => {
    if (!visible) return [];
    const { x0, y0, x1, y1 } = messageLineOf(layout, visible);
    pen.poly(`marked-${visible.message.kind}`, 'mark', [x0, y0, x1, y1], {
      stroke: pen.colors.text,
      width: 2,
    });
    return visible === query ? { x: x0, y: y0 } : { x: x1, y: y1 };
  });
  const end = ends.find(({ x }) => x >= leftPx && x <= widthPx);
  if (!end) return;
  const anchor = rect(end.x - DOT_PX, end.y - DOT_PX, 2 * DOT_PX, 2 * DOT_PX);
  const texts = pen.items.flatMap((item) => (item.kind === 'text' ? boundsOf(item) : []));
  drawMarkLabel(pen, marked.label, anchor, texts, rect(leftPx, 0, widthPx - leftPx, bottomPx));
}
