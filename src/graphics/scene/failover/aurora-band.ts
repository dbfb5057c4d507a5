import type {
  AuroraRecording,
  AuroraState,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { drawPageIcon } from '../cluster/marks.ts';
import { drawLabel } from '../compare/clusters/label.ts';
import { center, pointBetween, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawBand, drawPlate } from './band.ts';
import type { FailoverLayout, NodeLayout } from './layout.ts';
import { brickSize, drawPile, pileBounds } from './pile.ts';
import { auroraText, resultSoFar } from './side-text.ts';
import {
  BURST_TRIP_US,
  drawBrickAt,
  drawWire,
  flowPoints,
  type Wire,
  wireBetween,
} from './wires.ts';

type NodeState = AuroraState['nodes'][number];

function redoWire({ aurora }: FailoverLayout, { box }: NodeLayout): Wire {
  const { y } = center(box);
  const middleY = center(aurora.writer).y;
  return [
    { x: right(aurora.writer), y: middleY + (y - middleY) * 0.3 },
    { x: box.x, y },
  ];
}

const buildWire = ({ arrow }: NodeLayout): Wire => [
  { x: arrow.x + 2, y: center(arrow).y },
  { x: right(arrow), y: center(arrow).y },
];

function drawNode(
  pen: Pen,
  layout: FailoverLayout,
  place: NodeLayout,
  { id, pile }: NodeState,
  isServing: boolean,
): void {
  const { colors } = pen;
  const { grid, face } = layout;
  const { box, page } = place;
  drawPlate(
    isServing ? pen.recolored({ lineStrong: colors.pageStroke, card: colors.chipFocus }) : pen,
    box,
    'node',
  );
  drawLabel(pen, 'name', [id], place.name, { face: face(14, 700), fill: colors.text });
  // The rows are centered in the card, and nearly always there is only one.
  const h = Math.min(place.pile.h, pileBounds(place.pile, grid, pile.records).h);
  const floorY = center(box).y + (h - grid.pitchY + brickSize(grid).h) / 2;
  drawPile(pen, { ...place.pile, y: floorY - h, h }, grid, pile);
  const [from, to] = buildWire(place);
  const stroke = pile.records > 0 ? colors.ackStroke : colors.wire;
  const wingPx = Math.min(4, box.h / 4);
  const wings = [-wingPx, wingPx].flatMap((dy) => [to.x - wingPx, to.y + dy, to.x, to.y]);
  pen.lines('builds', 'edge', [from.x, from.y, to.x, to.y, ...wings], { stroke, width: 1.5 });
  const pagePx = Math.min(box.h - (box.h > 20 ? 6 : 4), page.w);
  drawPageIcon(pen, 'page', center(page), pagePx, {
    stroke: colors.pageStroke,
    isSolid: isServing,
  });
}

/** The question goes in the half of the gap that the served page will leave free. */
function drawRecovery(
  pen: Pen,
  layout: FailoverLayout,
  side: Side<AuroraRecording>,
  isLow: boolean,
) {
  const { storage, target } = layout.aurora;
  const { text, muted, ackText, ackStroke } = pen.colors;
  const y = Math.round(storage.y + storage.h * (isLow ? 0.76 : 0.24));
  const halfPx = Math.max(6, layout.px(7));
  const above = ['where does the log end?', 'where is the end?', 'log’s end?'];
  drawWire(pen, layout, 'ask', wireBetween(target, storage, y - halfPx), {
    stroke: muted,
    above,
    fill: text,
  });
  const result = resultSoFar(side);
  if (!result) return;
  const span = formatSpan(result.openUs - result.restartedUs);
  const answer = { stroke: ackStroke, below: [`open in ${span}`, span], fill: ackText };
  drawWire(pen, layout, 'answer', wireBetween(storage, target, y + halfPx), answer);
}

function drawServedPage(pen: Pen, layout: FailoverLayout, place: NodeLayout, served: ServedPage) {
  const { pageStroke: stroke, pageText: fill } = pen.colors;
  const { page, appliedRecords } = served;
  const { target } = layout.aurora;
  const { y } = center(place.box);
  const above = [`page ${page}, built on request`, `page ${page}, on request`, `page ${page}`];
  const hasSpace = appliedRecords > 0 && y + layout.px(24) < target.y + target.h;
  const below = hasSpace ? [`from ${formatCount(appliedRecords, 'record')}`] : [];
  drawWire(pen, layout, 'served', wireBetween(place.box, target, y), {
    stroke,
    fill,
    above,
    below,
  });
}

/** `served` may still be to come. */
export function drawAurora(
  pen: Pen,
  layout: FailoverLayout,
  side: Side<AuroraRecording>,
  served: ServedPage | null,
  isServed: boolean,
): void {
  const { nodes, writer, target } = side.state;
  const servingIndex = nodes.findIndex(({ id }) => id === served?.node);
  const { ackStroke, wire } = pen.colors;
  const wires = layout.nodes.flatMap((place) =>
    redoWire(layout, place).flatMap(({ x, y }) => [x, y]),
  );
  const wireStyle =
    writer.status === 'open' ? { stroke: ackStroke } : { stroke: wire, dash: [3, 4] };
  pen.lines('redo', 'edge', wires, { ...wireStyle, width: 1.25 });
  drawBand(pen, layout.aurora, side.state, auroraText(side, isServed ? served : null), layout);
  layout.nodes.forEach((place, k) => {
    const [node, isServing] = [nodes[k], isServed && k === servingIndex];
    if (node) pen.withOwner(node.id, 1, () => drawNode(pen, layout, place, node, isServing));
    if (served && isServing) drawServedPage(pen, layout, place, served);
  });
  if (target.status === 'recovering' || target.status === 'open')
    drawRecovery(pen, layout, side, servingIndex >= 0 && servingIndex < nodes.length / 2);
}

/** Draws redo on its way to each node, and from each node's pile into its pages. */
export function drawAuroraFlow(pen: Pen, layout: FailoverLayout, timeUs: number): void {
  const { redo, ack } = pen.colors;
  layout.nodes.forEach((place, k) => {
    const trips = timeUs / BURST_TRIP_US + k * 0.37;
    flowPoints(redoWire(layout, place), trips, 60).forEach((at, i) => {
      drawBrickAt(pen, `redo-${k}-${i}`, layout, at, redo);
    });
    const [from] = buildWire(place);
    drawBrickAt(pen, `build-${k}`, layout, pointBetween(from, center(place.page), trips % 1), ack);
  });
}
