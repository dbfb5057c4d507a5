import type { Note } from '../../../../analysis/cluster/model.ts';
import { right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { baselineAt, fitText, font, textColor } from '../marks.ts';

/** Says why a node's row has no log and no page. */
export function drawDiskNotice(
  pen: Pen,
  { wordings, tone }: Note,
  { box, logY, note, valuePage, memory }: NodePlace,
  { columns, hasStackedRows }: ClusterLayout,
): void {
  if (box.h < 14) return;
  const face = font(box.h < 56 ? 12 : 14, 650);
  // In a low row, a note such as “destroyed” runs on into the log's space.
  const left =
    (valuePage ? columns.left : (columns.page?.x ?? columns.left - (columns.cededPx ?? 0))) + 3;
  const x = hasStackedRows || !note ? left : Math.max(left, note.x + 72);
  const endX = memory?.x ?? right(box) - (hasStackedRows && valuePage ? 0 : 30);
  const text = fitText(pen, wordings, face, endX - x - 2);
  pen.text('state-of-disk', text, x, baselineAt(logY, face), {
    face,
    fill: textColor(pen.colors, tone),
  });
}
