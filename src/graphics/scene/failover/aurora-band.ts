import { interpolateNumber } from 'd3-interpolate';
import type {
  AuroraRecording,
  AuroraState,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { drawMark, drawPile } from '../compare/clusters/pile.ts';
import {
  after,
  bottom,
  center,
  clamp,
  interpolatePoint,
  type LineEnds,
  right,
} from '../drawing/geometry.ts';
import { drawGlyph } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { flattenPoints } from '../drawing/route.ts';
import { drawBand, drawPlate, drawStoredPage } from './band.ts';
import { type FailoverLayout, markCount, type RowLayout } from './layout.ts';
import { auroraText } from './side-text.ts';
import { BURST_TRIP_US, drawWire, flightGrid, flowPoints, wireBetween } from './wires.ts';

/** Recovery is a few round trips to storage. */
const RECOVERY_TRIP_US = 1_500;

type NodeState = AuroraState['nodes'][number];

function redoWire({ aurora }: FailoverLayout, { box }: RowLayout): LineEnds {
  const { y } = center(box);
  const middleY = center(aurora.writer).y;
  return [
    { x: right(aurora.writer), y: interpolateNumber(middleY, y)(0.3) },
    { x: box.x, y },
  ];
}

function drawNode(
  pen: Pen,
  layout: FailoverLayout,
  place: RowLayout,
  { id, pile }: NodeState,
  recordBytes: number,
  served: ServedPage | null,
): void {
  const { colors } = pen;
  const { face } = layout;
  const { box, name, log } = place;
  const serving = { lineStrong: colors.pageStroke, card: colors.chipFocus };
  drawPlate(served ? pen.recolored(serving) : pen, box, 'node');
  pen.labelIn('name', id, name, { face: face(14, 700), fill: colors.text });
  drawStoredPage(pen, layout, place, served !== null);
  const grid = { ...layout.grid, markPx: Math.min(layout.grid.markPx, box.h - 3) };
  const bytes = pile.records * recordBytes;
  const count = Math.min(markCount(bytes), grid.columns);
  drawPile(pen, grid, log, count);
  const line = after(log, count * grid.pitchX + 6);
  const style = { face: face(14, 600), align: 'right' } as const;
  if (served) {
    const wordings = [
      `builds page ${served.page} when asked`,
      `builds page ${served.page}`,
      'builds a page',
    ];
    pen.labelIn('served', wordings, line, { ...style, fill: colors.pageText });
  } else if (bytes > 0)
    pen.labelIn('size', formatRedo(bytes), line, { ...style, fill: colors.ackText });
}

/** The new writer asks all nodes, which a bracket joins. */
function recoveryWire({ aurora: { storage, target }, px }: FailoverLayout): LineEnds {
  return wireBetween(target, { ...storage, w: storage.w + px(7) }, center(storage).y);
}

function drawRecovery(pen: Pen, layout: FailoverLayout): void {
  const { text, muted } = pen.colors;
  const [{ storage }, wire] = [layout.aurora, recoveryWire(layout)];
  const [x, tipX] = [wire[1].x - 1, right(storage) + 2];
  const [top, end] = [storage.y + 1, bottom(storage) - 1];
  pen.poly('all-nodes', 'edge', [tipX, top, x, top, x, end, tipX, end], {
    stroke: muted,
    width: 1.25,
  });
  drawWire(pen, layout, 'ask', wire, { stroke: muted, below: ['log’s end?'], fill: text });
}

function drawServedPage(pen: Pen, layout: FailoverLayout, { box }: RowLayout): void {
  const { pageStroke: stroke, pageText: fill } = pen.colors;
  const { target } = layout.aurora;
  const [from, to] = wireBetween(box, target, center(box).y);
  const y = clamp(to.y, target.y + 10, bottom(target) - 10);
  drawWire(pen, layout, 'served', [from, { ...to, y }], { stroke, fill, below: ['a page'] });
}

export function drawAurora(
  pen: Pen,
  layout: FailoverLayout,
  side: Side<AuroraRecording>,
  recordBytes: number,
  served: ServedPage | null,
): void {
  const { nodes, writer, target } = side.state;
  const { ackStroke, wire } = pen.colors;
  const wires = flattenPoints(layout.nodes.flatMap((place) => redoWire(layout, place)));
  const wireStyle =
    writer.status === 'open' ? { stroke: ackStroke } : { stroke: wire, dash: [3, 4] };
  pen.lines('redo', 'edge', wires, { ...wireStyle, width: 1.25 });
  drawBand(pen, layout.aurora, side.state, auroraText(side), layout);
  layout.nodes.forEach((place, k) => {
    const node = nodes[k];
    if (!node) return;
    const own = node.id === served?.node ? served : null;
    pen.withOwner(node.id, 1, () => drawNode(pen, layout, place, node, recordBytes, own));
    if (own) drawServedPage(pen, layout, place);
  });
  if (target.status === 'recovering') drawRecovery(pen, layout);
}

export function drawRecoveryFlow(pen: Pen, layout: FailoverLayout, timeUs: number): void {
  const share = (timeUs / RECOVERY_TRIP_US) % 1;
  const { x, y } = interpolatePoint(...recoveryWire(layout))(1 - Math.abs(1 - 2 * share));
  drawGlyph(pen, share < 0.5 ? 'recovery' : 'recovery-answer', x, y, { scale: 1.3 });
}

/** Draws redo on its way to each node. */
export function drawAuroraFlow(pen: Pen, layout: FailoverLayout, timeUs: number): void {
  layout.nodes.forEach((place, k) => {
    flowPoints(redoWire(layout, place), timeUs / BURST_TRIP_US + k * 0.37, 60).forEach((at, i) => {
      drawMark(pen, `redo-${k}-${i}`, flightGrid(layout), at, pen.colors.redo);
    });
  });
}
