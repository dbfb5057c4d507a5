/** Draws a message that carries the followed row: a batch of redo records, or a page. */

import type { PageValue } from '../../../../analysis/cluster-model/value-model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { clamp, overlaps, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { streamLanePx } from '../layout/instances.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawValuePage, drawWord, recordText, recordWidth } from './word.ts';

interface Message extends Point {
  readonly flight: FlightView;
  readonly carries?: PageValue | undefined;
  readonly isLost: boolean;
}

/** The width of each of the bars that stand for the batch's other records. */
const barPx = ({ flight }: Message, { isNarrow }: ClusterLayout): number =>
  flight.kind === 'redo' && flight.count > 2 && !isNarrow ? 7 : 0;

function boxOf(pen: Pen, message: Message, { value }: PageValue, layout: ClusterLayout): Rect {
  const { instanceX, instanceW, nodeX, isNarrow, bands } = layout;
  const { kind } = message.flight;
  const isToStorage = kind === 'redo' || kind === 'page';
  // A message waits at either end of the wires, so that it never covers a machine's labels.
  const [left, end] = isToStorage
    ? [instanceX + instanceW - 4, nodeX + 4]
    : [instanceX + instanceW - streamLanePx(layout) + (isNarrow ? -4 : 12), right(bands)];
  const wordPx = recordWidth(pen, value, isNarrow ? 12 : 14) + (kind === 'page' ? 8 : 0);
  const w = Math.min(wordPx + 2 * barPx(message, layout), end - left, 120);
  const h = (isNarrow ? 17 : 20) + (kind === 'page' ? 16 : 0);
  return rect(clamp(message.x - w / 2, left, end - w), message.y - h / 2, w, h);
}

/** Gives each message that carries a value its bounds. Of two that would overlap, one stays small. */
export function withValueBoxes<M extends Message>(
  pen: Pen,
  messages: readonly M[],
  layout: ClusterLayout,
): readonly M[] {
  const taken: Rect[] = [];
  const [small, large]: [M[], M[]] = [[], []];
  for (const message of messages) {
    const { carries, isLost } = message;
    const valueBox = carries && !isLost && boxOf(pen, message, carries, layout);
    if (!valueBox || taken.some((other) => overlaps(other, valueBox))) small.push(message);
    else {
      taken.push(valueBox);
      large.push({ ...message, valueBox });
    }
  }
  return [...small, ...large];
}

export function drawValueMessage(
  pen: Pen,
  message: Message,
  box: Rect,
  layout: ClusterLayout,
): void {
  const { colors } = pen;
  const { flight, carries } = message;
  if (!carries) return;
  if (flight.kind === 'page') {
    drawValuePage(pen, 'glyph', carries, box, colors.pageStroke);
    return;
  }
  const [fill, stroke, ink] =
    flight.kind === 'gossip-fill'
      ? [colors.gossip, colors.gossipStroke, colors.onGossip]
      : [colors.redo, colors.redoStroke, colors.onRedo];
  const bar = barPx(message, layout);
  const record = { ...box, x: box.x + bar, w: box.w - 2 * bar };
  for (const [k, x] of (bar ? [box.x, right(record) + 2] : []).entries())
    pen.rect(`record-${k}`, 'mark', { ...box, x, w: bar - 2 }, 1.5, { fill, stroke, width: 1 });
  pen.rect('glyph', 'flight', record, 3, { fill, stroke, width: 1 });
  drawWord(pen, 'glyph', recordText(carries.value), record, ink);
}
