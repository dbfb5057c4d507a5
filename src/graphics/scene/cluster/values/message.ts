/** Draws a message that carries the followed row: a batch of redo records, or a page. */

import type { PageValue } from '../../../../analysis/cluster-model/value-model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, overlaps, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Route } from '../../drawing/route.ts';
import { streamLanePx } from '../layout/instances.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawValuePage, drawWord, recordWidth, recordWordings } from './word.ts';

interface Message extends Point {
  readonly flight: FlightView;
  readonly carries?: PageValue | undefined;
  readonly route: Route;
  readonly isLost: boolean;
}

/** The length of the tip that shows which way a message travels. */
const TIP_PX = 7;

/** On a phone, an opened machine lies across the wires, so a message waits above or below it. */
function clearOfOpened(box: Rect, { nodes, instances }: ClusterLayout): Rect {
  const card = [...nodes.values(), ...instances.values()].find(({ isOpen }) => isOpen)?.box;
  if (!card || !overlaps(card, box)) return box;
  return { ...box, y: box.y < card.y ? card.y - box.h : bottom(card) };
}

/** The width of a zone's name and power icon on a phone. */
const NARROW_ZONE_LABEL_PX = 58;

/** Returns the left and right limits within which a message covers no machine's labels. */
function spanOf({ flight: { kind } }: Message, layout: ClusterLayout): readonly [number, number] {
  const { instanceX, instanceW, nodeX, isNarrow, bands, instances } = layout;
  const columnEnd = instanceX + instanceW;
  if (kind === 'redo') return [columnEnd + (isNarrow ? -6 : 4), nodeX];
  if (kind === 'page') return [columnEnd - 2, nodeX + 6];
  // Between two cards, the redo stream leaves a phone's narrow column of wires to the other messages.
  if (isNarrow && instances.size === 2) return [instanceX + NARROW_ZONE_LABEL_PX, columnEnd - 7];
  return [columnEnd - streamLanePx(layout) + (isNarrow ? -4 : 12), right(bands)];
}

function boxOf(pen: Pen, message: Message, { value }: PageValue, layout: ClusterLayout): Rect {
  const { isNarrow } = layout;
  const { kind } = message.flight;
  const [left, end] = spanOf(message, layout);
  const wordPx = recordWidth(pen, value, isNarrow ? 12 : 14) + (kind === 'page' ? 8 : 0);
  const w = Math.min(wordPx, end - left, 120);
  const h = (isNarrow ? 17 : 20) + (kind === 'page' ? 22 : 0);
  const box = rect(clamp(message.x - w / 2, left, end - w), message.y - h / 2, w, h);
  return isNarrow ? clearOfOpened(box, layout) : box;
}

/** Gives each message that carries a value its bounds. Of two that would overlap, one stays small. */
export function withValueBoxes<M extends Message>(
  pen: Pen,
  messages: readonly M[],
  layout: ClusterLayout,
  groupName: Rect | null,
): readonly M[] {
  const taken = groupName && !layout.isNarrow ? [groupName] : [];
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

/** Redo goes right to storage, and a page comes back. Other messages go up or down. */
function tipOf({ flight: { kind }, route, x: wireX }: Message, box: Rect): readonly number[] {
  if (kind === 'redo' || kind === 'page') {
    const [x, dx] = kind === 'redo' ? [right(box) - 1, TIP_PX] : [box.x, -TIP_PX];
    const { y } = center(box);
    return [x, y - 8, x + dx, y, x, y + 8];
  }
  const isDown = route.pointAt(1).y > route.pointAt(0).y;
  const [y, dy] = isDown ? [bottom(box) - 1, TIP_PX + 2] : [box.y + 1, -TIP_PX - 2];
  const x = clamp(wireX, box.x + 10, right(box) - 10);
  return [x - 8, y, x, y + dy, x + 8, y];
}

export function drawValueMessage(pen: Pen, message: Message, box: Rect): void {
  const { colors } = pen;
  const { flight, carries } = message;
  if (!carries) return;
  if (flight.kind === 'page') {
    drawValuePage(pen, 'glyph', carries, box, colors.pageStroke);
    pen.poly('tip', 'mark', tipOf(message, box), { fill: colors.pageStroke }, true);
    return;
  }
  const [fill, stroke, ink] =
    flight.kind === 'gossip-fill'
      ? [colors.gossip, colors.gossipStroke, colors.onGossip]
      : [colors.redo, colors.redoStroke, colors.onRedo];
  pen.rect('glyph', 'flight', box, 3, { fill, stroke, width: 1 });
  pen.poly('tip', 'mark', tipOf(message, box), { fill, stroke, width: 1 });
  drawWord(pen, 'glyph', recordWordings(carries.value), box, ink);
}
