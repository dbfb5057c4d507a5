/** The geometry of an opened storage node: memory above, and below it the disk, where each page precedes its records. */

import { interpolateRound } from 'd3-interpolate';
import type { NodeInterior, PageLane } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { InteriorFrame } from './frame.ts';
import { placeColumns, widthBetween, wordWidth } from './log-columns.ts';
import type { Labels } from './parts.ts';

export interface LaneLayout extends PageLane {
  readonly box: Rect;
  /** True for the followed row's page, or else the one that the node has worked on last. */
  readonly isFocus: boolean;
}

export type NodeLayout = ReturnType<typeof layoutNode>;

/** What drawing an opened node needs. */
export interface NodeDrawing extends NodeLayout {
  readonly pen: Pen;
  readonly labels: Labels;
  readonly node: NodeInterior;
  readonly row: NodeModel;
  readonly log: LogModel;
}

/** The followed row's record stays at the start of the log once its column has left the view. */
function placeLog(
  { row }: NodeInterior,
  { columns }: LogModel,
  frame: InteriorFrame,
  span: Pick<Rect, 'x' | 'w'>,
) {
  const wordLsn = (row?.queued ?? row?.logged)?.lsn ?? row?.discardedLsn;
  const column = columns.findIndex(({ lsn }) => lsn === wordLsn);
  const xs = placeColumns(frame, columns.length, span, column);
  if (wordLsn == null) return { xs, word: null };
  const [x, w] = [xs[column], wordWidth(frame)];
  if (x != null) return { xs, word: { x, w: Math.min(w, widthBetween(xs, x)), column } };
  const rest = placeColumns(frame, columns.length, { x: span.x + w + 10, w: span.w - w - 10 });
  return {
    xs: rest.map((each, k) => (k > column ? each : null)),
    word: { x: span.x - 8 + w / 2, w, column: -1 },
  };
}

export function layoutNode(node: NodeInterior, frame: InteriorFrame, log: LogModel) {
  const { body, isNarrow } = frame;
  /** Scales a length between the smallest body and a tall one. */
  const grow = (min: number, max: number) =>
    interpolateRound(min, max)(clamp((body.h - 110) / 180, 0, 1));
  // In the smallest body, each line gives up some height, so that one page still fits.
  const squeezePx = body.h < 110 ? 3 : 0;
  const memory = { ...body, h: grow(26, 50) - squeezePx };
  const diskY = bottom(memory) + grow(4, 8) - squeezePx / 3;
  const disk = rect(body.x, diskY, body.w, bottom(body) - diskY);
  const isWide = body.w >= 480;
  const [pagesX, wordPageW] = isWide ? [body.x + 112, 80] : [body.x + 68, 56];
  const startX = pagesX + wordPageW + 8;
  const maxX = right(body) - (isWide ? Math.min(186, Math.floor(body.w * 0.27) + 18) : 100);
  const { xs, word } = placeLog(node, log, frame, { x: startX + 10, w: maxX - startX - 10 });
  const endX = maxX + 18;
  const [headH, logH, labelH] = [
    grow(21, 28) - squeezePx,
    grow(18, 36) - squeezePx,
    grow(18, 24) - squeezePx,
  ];
  const [headY, logY] = [diskY + headH / 2 + 1, diskY + headH + logH / 2];
  const lanesY = diskY + headH + logH + labelH;
  const footerH = body.h >= 210 ? 26 : 0;
  const room = bottom(disk) - lanesY - footerH - 2;
  const minLaneH = isNarrow && room >= 88 ? 44 : grow(20, 28);
  const isOfRow = ({ page }: PageLane): boolean => page === node.row?.page;
  // A lesson about a step is about the page that the step worked on.
  const ranked = node.labeledSteps
    ? node.lanes
    : node.lanes.toSorted((a, b) => Number(isOfRow(b)) - Number(isOfRow(a)));
  const shown = ranked.slice(0, Math.floor(room / minLaneH));
  const laneH = Math.min(44, room / Math.max(1, shown.length));
  const lanes = shown
    .toSorted((a, b) => a.page - b.page)
    .map((lane, k) => ({
      ...lane,
      box: rect(disk.x, lanesY + k * laneH, disk.w, laneH),
      isFocus:
        lane === shown[0] && (isOfRow(lane) || lane.records.length > 0 || lane.waitingCount > 0),
    }));
  const labelY = lanesY - labelH / 2;
  return {
    memory,
    disk,
    xs,
    /** The center and greatest width of the followed row's record. Its column is -1 if that is out of view. */
    word,
    /** The width of a page that shows the row's value. */
    wordPageW,
    /** The left and right ends of the log. */
    startX,
    endX,
    headY,
    logY,
    markH: grow(14, 28),
    lanes,
    /** The left edge of the pages. */
    pagesX,
    pageH: Math.min(34, laneH - 4),
    /** The row that lists the node's segments, if there is room for it. */
    footerY: footerH ? bottom(disk) - footerH / 2 - 2 : null,
    /** True if the steps have room only for their short names. */
    isCrowded: !isWide || body.h < 140,
    /** The center of each step's marker, and the side on which its label goes. */
    steps: [
      { x: endX, y: center(memory).y, side: 1 },
      { x: endX, y: headY, side: -1 },
      { x: startX + 10, y: labelY, side: 1 },
      { x: endX + 14, y: logY, side: 1 },
      { x: body.x + 17, y: labelY, side: 1 },
      { x: right(body) - 17, y: headY, side: -1 },
      { x: body.x + (isWide ? 122 : 96), y: headY, side: 1 },
      { x: right(body) - 17, y: labelY, side: -1 },
    ],
  };
}
