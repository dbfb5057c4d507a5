import { interpolateNumber } from 'd3-interpolate';
import type {
  AuroraRecording,
  AuroraState,
  FailoverModel,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { drawPageIcon } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import { bottom, center, interpolatePoint, rect, right } from '../drawing/geometry.ts';
import { drawGlyph } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { brickSize, drawPile, pileBounds } from '../drawing/pile.ts';
import { drawBand, drawPlate } from './band.ts';
import { formatOutage } from './chart-frame.ts';
import type { FailoverLayout, NodeLayout } from './layout.ts';
import { auroraText, resultSoFar } from './side-text.ts';
import {
  BURST_TRIP_US,
  drawBrickAt,
  drawWire,
  flowPoints,
  type Wire,
  wireBetween,
} from './wires.ts';

const HEAP_ROWS = 2;
/** Recovery is a few round trips to storage. */
const RECOVERY_TRIP_US = 1_500;

type NodeState = AuroraState['nodes'][number];

function redoWire({ aurora }: FailoverLayout, { box }: NodeLayout): Wire {
  const { y } = center(box);
  const middleY = center(aurora.writer).y;
  return [
    { x: right(aurora.writer), y: interpolateNumber(middleY, y)(0.3) },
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
  served: ServedPage | null,
): void {
  const { colors } = pen;
  const { grid, face } = layout;
  const { box, page } = place;
  drawPlate(
    served ? pen.recolored({ lineStrong: colors.pageStroke, card: colors.chipFocus }) : pen,
    box,
    'node',
  );
  drawLabel(pen, 'name', [id], place.name, { face: face(14, 700), fill: colors.text });
  const rows = Math.min(HEAP_ROWS, Math.max(1, Math.floor(place.pile.h / grid.pitchY)));
  const floorY = center(box).y + ((rows - 1) * grid.pitchY + brickSize(grid).h) / 2;
  const heap = pileBounds(place.pile, grid, pile.records, rows);
  drawPile(pen, { ...heap, y: floorY - heap.h }, grid, pile);
  const line = after({ ...place.pile, w: place.pile.w - 4 }, heap.w + 4);
  const style = { face: face(13, 600), align: 'right' } as const;
  const size = pile.records * layout.recordBytes;
  if (served?.appliedRecords) {
    const source = `page ${served.page} from ${formatCount(served.appliedRecords, 'record')}`;
    const wordings = [`builds ${source}, on demand`, `builds ${source}`];
    drawLabel(pen, 'served', wordings, line, { ...style, fill: colors.pageText });
  } else if (size > 0)
    drawLabel(pen, 'size', [formatRedo(size)], line, { ...style, fill: colors.ackText });
  const [from, to] = buildWire(place);
  const stroke = pile.records > 0 ? colors.ackStroke : colors.wire;
  const wingPx = Math.min(4, box.h / 4);
  const wings = [-wingPx, wingPx].flatMap((dy) => [to.x - wingPx, to.y + dy, to.x, to.y]);
  pen.lines('builds', 'edge', [from.x, from.y, to.x, to.y, ...wings], { stroke, width: 1.5 });
  const pagePx = Math.min(box.h - (box.h > 20 ? 6 : 4), page.w);
  drawPageIcon(pen, 'page', center(page), pagePx, {
    stroke: colors.pageStroke,
    isSolid: served !== null,
  });
}

/** They take the half of the gap that the served page will leave free. */
function recoveryWires(
  { aurora: { storage, target }, px }: FailoverLayout,
  { nodes }: AuroraState,
  served: ServedPage | null,
) {
  const isLow = nodes.slice(0, nodes.length / 2).some(({ id }) => id === served?.node);
  const y = Math.round(storage.y + storage.h * (isLow ? 0.76 : 0.24));
  const halfPx = Math.max(6, px(7));
  const all = { ...storage, w: storage.w + px(7) };
  return {
    all,
    ask: wireBetween(target, all, y - halfPx),
    answer: wireBetween(all, target, y + halfPx),
  };
}

function drawRecovery(
  pen: Pen,
  layout: FailoverLayout,
  side: Side<AuroraRecording>,
  served: ServedPage | null,
): void {
  const { text, muted, ackText, ackStroke } = pen.colors;
  const { all, ask, answer } = recoveryWires(layout, side.state, served);
  const [x, tipX] = [right(all), right(layout.aurora.storage) + 2];
  const bracket = [tipX, all.y + 1, x, all.y + 1, x, bottom(all) - 1, tipX, bottom(all) - 1];
  pen.poly('all-nodes', 'edge', bracket, { stroke: muted, width: 1.25 });
  const above = ['where does the log end?', 'where is the end?', 'log’s end?'];
  drawWire(pen, layout, 'ask', ask, { stroke: muted, above, fill: text });
  const result = resultSoFar(side);
  const span = result && formatOutage(result.openUs - result.restartedUs);
  const below = span ? [`found in ${span}`, span] : [];
  drawWire(pen, layout, 'answer', answer, { stroke: ackStroke, below, fill: ackText });
}

function drawServedPage(
  pen: Pen,
  layout: FailoverLayout,
  { box }: NodeLayout,
  index: number,
): void {
  const { pageStroke: stroke, pageText: fill } = pen.colors;
  const wire = wireBetween(box, layout.aurora.target, center(box).y);
  // The label keeps away from the band's edges, and from the recovery's wires.
  const side = [0, 3, 4].includes(index) ? 'below' : 'above';
  drawWire(pen, layout, 'served', wire, { stroke, fill, [side]: ['a requested page', 'a page'] });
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
  const { writer: card, storage } = layout.aurora;
  const corner = rect(right(card) + 8, bottom(card) - 18, (storage.x - right(card)) / 2, 18);
  const labelStyle = { face: layout.face(13, 600), fill: pen.colors.ackText };
  if (writer.status === 'open') drawLabel(pen, 'redo-label', ['redo'], corner, labelStyle);
  drawBand(pen, layout.aurora, side.state, auroraText(side, isServed ? served : null), layout);
  layout.nodes.forEach((place, k) => {
    const [node, isServing] = [nodes[k], isServed && k === servingIndex];
    if (node)
      pen.withOwner(node.id, 1, () =>
        drawNode(pen, layout, place, node, isServing ? served : null),
      );
    if (isServing) drawServedPage(pen, layout, place, k);
  });
  if (target.status === 'recovering' || target.status === 'open')
    drawRecovery(pen, layout, side, served);
}

export function drawRecoveryFlow(
  pen: Pen,
  layout: FailoverLayout,
  state: AuroraState,
  { servedPage, timeUs }: FailoverModel,
): void {
  const { ask, answer } = recoveryWires(layout, state, servedPage);
  const share = (timeUs / RECOVERY_TRIP_US) % 1;
  const isAsking = share < 0.5;
  const { x, y } = interpolatePoint(...(isAsking ? ask : answer))((2 * share) % 1);
  drawGlyph(pen, isAsking ? 'recovery' : 'recovery-answer', x, y, { scale: 1.3 });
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
    drawBrickAt(
      pen,
      `build-${k}`,
      layout,
      interpolatePoint(from, center(place.page))(trips % 1),
      ack,
    );
  });
}
