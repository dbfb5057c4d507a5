import type { ReplicaOffer } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { baselineAt, DASH, font } from '../marks.ts';

/** The count stands under the offer or, in a low button, after it. */
export function drawReplicaSlot(pen: Pen, { count, action }: ReplicaOffer, box: Rect): void {
  const { colors } = pen;
  const { x, y } = center(box);
  const edge = { stroke: colors.ghost, width: 1.25, dash: DASH };
  pen.rect('slot', 'band', box, Math.min(11, box.h / 4), edge, 0.6);
  const isStacked = box.h >= 34;
  const [face, small] = [
    font(box.w < 160 ? (isStacked ? 13 : 12) : isStacked ? 15 : 13, 600),
    font(12),
  ];
  const countPx = isStacked ? 0 : pen.measure(count, small.font) + 5;
  const text = pen.pickFittingText(
    ['+ Add a replica', '+ Replica', '+'],
    face,
    box.w - countPx - 4,
  );
  const [textPx, dy] = [isStacked ? 0 : pen.measure(text, face.font) + 5, isStacked ? 8 : 0];
  const fill = action.act ? colors.selected : colors.muted;
  const style = { face: small, fill: colors.muted, align: 'center' } as const;
  pen.text('name', text, x - countPx / 2, baselineAt(y - dy, face), { ...style, face, fill });
  pen.text('count', count, x + textPx / 2, baselineAt(y + dy, face), style);
}
