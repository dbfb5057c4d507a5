/** Draws the waiting commits as cards in the client's margin or, on a phone, as one line above it. */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { LineEntry } from '../../../../analysis/cluster/tiles/line-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import { baselineAt, font, type Pen } from '../../drawing/pen.ts';
import { clientPoint } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawArrowhead } from '../marks.ts';
import { part } from '../parts.ts';
import type { LineDrawing } from '../prepare.ts';
import { drawWord } from '../values/word.ts';
import {
  describeLine,
  entryWordings,
  formatAcks,
  laterWordings,
  MAX_CARDS,
  shownEntries,
} from './words.ts';

const [PLAIN, STRONG] = [font(12), font(12, 650)];
const TEXT_PX = 14;
const CARD_PX = { min: 33, withValue: 47, max: 56 };
/** The client's name and status take this much above and below its dot. */
const CLIENT_PX = { above: 42, below: 54 };
const INKS = { stuck: 'failText', collecting: 'text', acked: 'ackText' } as const;

function drawPlate(pen: Pen, { state, isFollowed }: LineEntry, box: Rect): void {
  const { card, cardDown, failStroke, lineStrong } = pen.colors;
  const [fill, stroke] = state === 'stuck' ? [cardDown, failStroke] : [card, lineStrong];
  pen.rect('plate', 'frame', box, 6, { fill, stroke, width: isFollowed ? 2.25 : 1 });
}

function drawCard(pen: Pen, entry: LineEntry, box: Rect): void {
  const { colors } = pen;
  const padPx = 2 + (box.h < CARD_PX.withValue ? 0 : Math.floor((box.h - CARD_PX.withValue) / 3));
  const [{ x }, y] = [center(box), bottom(box) - padPx - 2];
  const style = { align: 'center', maxWidth: box.w - 2 } as const;
  drawPlate(pen, entry, box);
  if (box.h >= CARD_PX.withValue) {
    const record = rect(box.x + 6, box.y + padPx, box.w - 12, box.h - 2 * padPx - 29);
    pen.rect('record', 'mark', record, 3, { fill: colors.redo, stroke: colors.redoStroke });
    drawWord(pen, 'record', entryWordings(entry), record, colors.onRedo);
  }
  pen.text('name', `group ${entry.group}`, x, y - 13, { ...style, face: PLAIN, fill: colors.text });
  const fill = colors[INKS[entry.state]];
  pen.text('acks', formatAcks(entry), x, y, { ...style, face: STRONG, fill });
}

/** The cards stand below the client, unless a failover has left more space above it. */
function cardSpace(layout: ClusterLayout, instanceId: string): Rect {
  const { area, bands } = layout;
  const { y } = clientPoint(layout, instanceId);
  const between = (top: number, end: number) =>
    rect(area.x + 2, Math.round(top), bands.x - area.x - 6, end - top);
  const above = between(area.y, y - CLIENT_PX.above);
  const below = between(y + CLIENT_PX.below, bottom(area));
  return above.h > below.h ? above : below;
}

function drawCards(pen: Pen, line: readonly LineEntry[], space: Rect): void {
  const { muted, text } = pen.colors;
  const { x } = center(space);
  // Each card has a line of text above it, and one more follows the last.
  const cardsPx = space.h - TEXT_PX;
  const fittingPx = Math.min(CARD_PX.max, Math.floor(cardsPx / MAX_CARDS) - TEXT_PX);
  const h = fittingPx < CARD_PX.withValue ? CARD_PX.min : fittingPx;
  const shown = shownEntries(line, clamp(Math.floor(cardsPx / (h + TEXT_PX)), 1, MAX_CARDS));
  const topOf = (k: number): number => space.y + TEXT_PX + k * (h + TEXT_PX);
  const style = { face: PLAIN, fill: muted, align: 'center' } as const;
  pen.text('order', 'in log order', x, topOf(0) - 4, style);
  for (const [k, entry] of shown.entries())
    pen.withOwner(`line:${entry.place}`, 1, () => {
      const y = topOf(k);
      drawCard(pen, entry, { ...space, y, h });
      if (k === 0) return;
      const label = entry.place > k ? `+${entry.place - k} more` : 'waits for';
      pen.text('waits', label, x - 8, y - 3, { ...style, fill: text });
      drawArrowhead(pen, { x: x + 27, y }, { x: x + 27, y: y - 10 }, text, 1.5);
    });
  const rest = line.length - 1 - (shown.at(-1)?.place ?? 0);
  if (rest > 0) pen.text('more', `+${rest} more`, x, topOf(shown.length) - 3, style);
}

function drawOneLine(pen: Pen, [first, ...later]: readonly LineEntry[], space: Rect): void {
  if (!first) return;
  const { text, failText } = pen.colors;
  const label = `group ${first.group}: ${formatAcks(first)}`;
  const box = { ...space, w: pen.widthOf(label, STRONG) + 10 };
  const [x, { y }] = [right(box) + 19, center(box)];
  const baseline = baselineAt(y, PLAIN);
  drawPlate(pen, first, box);
  pen.text('name', label, box.x + 5, baseline, { face: STRONG, fill: failText });
  if (later.length === 0) return;
  drawArrowhead(pen, { x, y }, { x: x - 16, y }, text, 1.5);
  pen.lines('shaft', 'mark', [x - 16, y, x - 3, y], { stroke: text, width: 1.5 });
  pen.text('later', laterWordings(later), x, baseline, { fill: text, fitWidth: right(space) - x });
}

export function drawLine({ client }: ClusterModel, layout: ClusterLayout): LineDrawing | null {
  if (!client?.line) return null;
  const { line, instanceId } = client;
  const draw = (pen: Pen): void => {
    if (layout.lineBox) drawOneLine(pen, line, layout.lineBox);
    else if (!layout.isNarrow) drawCards(pen, line, cardSpace(layout, instanceId));
  };
  return { parts: [part('line', [line, instanceId], draw)], description: describeLine(line) };
}
