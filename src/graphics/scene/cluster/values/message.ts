/** Draws a message that carries the followed row: a batch of redo records, or a page. */

import type { PageValue } from '../../../../analysis/cluster/value-model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, overlaps, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Route } from '../../drawing/route.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawChevron } from '../marks.ts';
import { spreadBoxes } from './spread.ts';
import { drawValuePage, drawWord, recordLine, recordWidth, recordWordings } from './word.ts';

interface Message extends Point {
  readonly flight: FlightView;
  readonly carries?: PageValue | undefined;
  readonly isDurableNotice?: boolean;
  readonly hasWireLabel?: boolean;
  readonly route: Route;
  readonly isLost: boolean;
}

/** The length of the tip that shows which way a message travels. */
const TIP_PX = 7;
const DURABLE_NOTICE = 'durable';

/** On a phone, an opened machine lies across the wires, so a message waits above or below it. */
function clearOfOpened(box: Rect, { nodes, instances, isNarrow }: ClusterLayout): Rect {
  const card = [...nodes.values(), ...instances.values()].find(({ isOpen }) => isOpen)?.box;
  if (!isNarrow || !card || !overlaps(card, box)) return box;
  return { ...box, y: box.y < card.y ? card.y - box.h : bottom(card) };
}

/** The width of a zone's name and power icon on a phone. */
const NARROW_ZONE_LABEL_PX = 58;

/** Returns the left and right limits within which a message covers no machine's labels. */
function spanOf(
  { flight: { kind }, hasWireLabel, route }: Message,
  layout: ClusterLayout,
): readonly [number, number] {
  const { instanceX, instanceW, nodeX, isNarrow, bands, instances } = layout;
  const columnEnd = instanceX + instanceW;
  if (kind === 'redo' && layout.routeToTile) return [columnEnd + 2, route.pointAt(1).x];
  if (kind === 'redo') return [columnEnd + (isNarrow ? -6 : 4), nodeX];
  if (kind === 'page') return [Math.min(columnEnd, route.pointAt(1).x) - 2, nodeX + 6];
  if (kind !== 'stream') return [columnEnd, right(bands)];
  // Between two cards, the redo stream leaves a phone's narrow column of wires to the other messages.
  if (isNarrow && instances.size === 2) return [instanceX + NARROW_ZONE_LABEL_PX, columnEnd - 7];
  if (instances.size === 2 && !hasWireLabel) return [instanceX, columnEnd + 2];
  return [columnEnd - layout.lanePx + (isNarrow ? -4 : 12), right(bands)];
}

/** A message on the redo stream starts outside the writer, where it covers none of the count. */
function topOf({ flight, route, y }: Message, h: number): number {
  const [from, to] = [route.pointAt(0).y, route.pointAt(1).y];
  if (flight.kind !== 'stream' || Math.abs(to - from) < h) return y - h / 2;
  return y - h / 2 + ((h / 2) * (to - y)) / Math.abs(to - from);
}

function boxOf(pen: Pen, message: Message, layout: ClusterLayout): Rect {
  const { isNarrow } = layout;
  const { flight, carries, x } = message;
  const [left, end] = spanOf(message, layout);
  const isPage = flight.kind === 'page';
  const wordPx = carries
    ? recordWidth(pen, carries.value, isNarrow ? 12 : 14)
    : recordWidth(pen, DURABLE_NOTICE, 12) - 8;
  const w = Math.min(wordPx, end - left, 120);
  const h = (isNarrow ? 17 : 20) + (isPage ? 22 : 0);
  // A record leaves with its tail at the writer and arrives with its tip, so it never stands still.
  // Among tiles its tip leads all the way, which keeps it off the tiles until it turns into an aisle.
  const redoShare = layout.routeToTile ? 1 : (x - left) / (end - left);
  const behindPx = w * (flight.kind === 'redo' ? redoShare : 0.5);
  return rect(clamp(x - behindPx, left, end - w), topOf(message, h), w, h);
}

/**
 * Gives each message that carries a value its bounds. The records on their way to storage make way
 * for each other. Any other message stays small while it would overlap one.
 */
export function withValueBoxes<M extends Message>(
  pen: Pen,
  messages: readonly M[],
  layout: ClusterLayout,
  groupName: Rect | null,
): readonly M[] {
  const { bands, isNarrow } = layout;
  // An aisle between tiles has space for a record's word at most, and a node's lane for no page's.
  const fits = ({ flight: { kind }, x }: M) =>
    layout.routeToTile
      ? kind === 'stream' || (kind === 'redo' && !isNarrow)
      : kind !== 'page' || isNarrow || x <= layout.nodeX + 1;
  const hasText = (each: M) => !each.isLost && (each.carries || each.isDurableNotice) && fits(each);
  const isRecord = (each: M) => hasText(each) && each.flight.kind === 'redo';
  const records = messages.filter(isRecord).sort((a, b) => a.y - b.y);
  const spread = spreadBoxes(
    records.map((each) => boxOf(pen, each, layout)),
    isNarrow && groupName && groupName.y < bands.y + groupName.h ? bottom(groupName) : bands.y,
    bottom(bands),
  );
  const taken = groupName && !isNarrow ? [groupName] : [];
  const [small, large]: [M[], M[]] = [messages.filter((each) => !hasText(each)), []];
  const others = messages.filter((each) => hasText(each) && !isRecord(each));
  for (const [k, message] of [...records, ...others].entries()) {
    const valueBox = clearOfOpened(spread[k] ?? boxOf(pen, message, layout), layout);
    if (taken.some((other) => overlaps(other, valueBox))) small.push(message);
    else {
      taken.push(valueBox);
      large.push({ ...message, valueBox });
    }
  }
  return [...small, ...large];
}

/** A page comes back from storage, to the left. Other messages go up or down. */
function tipOf({ flight: { kind }, route, x: wireX }: Message, box: Rect): readonly number[] {
  if (kind === 'page') {
    const [{ x }, { y }] = [box, center(box)];
    return [x, y - 8, x - TIP_PX, y, x, y + 8];
  }
  const isDown = route.pointAt(1).y > route.pointAt(0).y;
  const [y, dy] = isDown ? [bottom(box) - 1, TIP_PX + 2] : [box.y + 1, -TIP_PX - 2];
  const x = clamp(wireX, box.x + 10, right(box) - 10);
  return [x - 8, y, x, y + dy, x + 8, y];
}

export function drawValueMessage(pen: Pen, message: Message, box: Rect): void {
  const { colors } = pen;
  const { flight, carries } = message;
  if (!carries) {
    const style = { fill: colors.card, stroke: colors.ackStroke, width: 1.5 };
    pen.polygon('tip', 'mark', tipOf(message, box), { fill: colors.ackStroke });
    pen.rect('glyph', 'flight', box, box.h / 2, style);
    drawWord(pen, 'notice', [DURABLE_NOTICE], insetRect(box, 3, 0), colors.ackText);
    return;
  }
  if (flight.kind === 'page') {
    drawValuePage(pen, 'glyph', carries, box, colors.pageStroke);
    pen.polygon('tip', 'mark', tipOf(message, box), { fill: colors.pageStroke });
    return;
  }
  const [fill, stroke, ink] =
    flight.kind === 'gossip-fill'
      ? [colors.gossip, colors.gossipStroke, colors.onGossip]
      : [colors.redo, colors.redoStroke, colors.onRedo];
  drawChevron(pen, 'glyph', box, { fill, stroke, width: 1 }, 'flight');
  if (flight.kind !== 'redo')
    pen.poly('tip', 'mark', tipOf(message, box), { fill, stroke, width: 1 });
  drawWord(pen, 'glyph', recordWordings(carries.value), recordLine(box), ink);
}
