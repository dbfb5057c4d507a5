import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** The looks of a run of records in the fitted log. */
export type Block =
  'durable' | 'older' | 'own' | 'pending' | 'arriving' | 'missed' | 'fetched' | 'annulled';

/** Returns a block's style, and the color of its label. */
export function blockStyle(colors: SceneColors, block: Block): readonly [PaintStyle, string] {
  const dashed = (stroke: string) => ({ fill: colors.card, stroke, width: 1.25, dash: [4, 3] });
  switch (block) {
    case 'durable':
      return [{ fill: colors.ackTint }, colors.text];
    case 'older':
      return [{ fill: colors.zone, stroke: colors.record, width: 1 }, colors.muted];
    case 'own':
      return [{ fill: colors.ack }, colors.onAck];
    case 'pending':
      return [{ fill: colors.redo }, colors.onRedo];
    case 'arriving':
      return [{ ...dashed(colors.lineStrong), dash: [1, 3] }, colors.muted];
    case 'missed':
      return [dashed(colors.failStroke), colors.failText];
    case 'fetched':
      return [{ fill: colors.gossip }, colors.onGossip];
    case 'annulled':
      return [{ fill: colors.line, stroke: colors.failStroke, width: 1.25 }, colors.text];
  }
}

/** A fetched block has round ends, so that it differs by more than its color. */
export function drawBlock(pen: Pen, name: string, block: Block, box: Rect): void {
  const radius = Math.min(box.w / 2, box.h / 2, block === 'fetched' ? Infinity : 4);
  pen.rect(name, 'pip', box, radius, blockStyle(pen.colors, block)[0]);
}
