/** The geometry of an opened storage node: memory above, and the log and its pages on the disk below. */
import type { NodeInterior, PageLane } from '../../../../analysis/cluster-model/interior-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { InteriorFrame } from './frame.ts';
import { placeColumns } from './log-columns.ts';

export interface LaneLayout extends PageLane {
  readonly box: Rect;
  /** True for the page that the node has just worked on, or whose rows changed last. */
  readonly isFocus: boolean;
}

export interface NodeLayout {
  readonly memory: Rect;
  readonly disk: Rect;
  readonly xs: readonly (number | null)[];
  /** The left and right ends of the log. */
  readonly startX: number;
  readonly endX: number;
  readonly headY: number;
  readonly logY: number;
  readonly markH: number;
  readonly lanes: readonly LaneLayout[];
  /** The center of a page's oldest version. */
  readonly pagesX: number;
  readonly pageH: number;
  /** The row that lists the node's segments, if there is room for it. */
  readonly footerY: number | null;
  /** True if the steps have room only for their short names. */
  readonly isCrowded: boolean;
  /** The center of each step's number, and the side on which its label goes. */
  readonly steps: readonly (Point & { readonly side: -1 | 1 })[];
}

export function layoutNode(
  node: NodeInterior,
  frame: InteriorFrame,
  columnCount: number,
): NodeLayout {
  const { body, isNarrow } = frame;
  /** Scales a length between the smallest body and a tall one. */
  const grow = (min: number, max: number) =>
    Math.round(min + (max - min) * clamp((body.h - 110) / 180, 0, 1));
  const memory = { ...body, h: grow(26, 50) };
  const diskY = bottom(memory) + grow(4, 8);
  const disk = rect(body.x, diskY, body.w, bottom(body) - diskY);
  const isWide = body.w >= 480;
  const startX = body.x + (isWide ? 112 : 78);
  const maxX = right(body) - (isWide ? Math.min(186, Math.floor(body.w * 0.27) + 18) : 110);
  const xs = placeColumns(frame, columnCount, { x: startX + 10, w: maxX - startX - 10 });
  const endX = maxX + 18;
  const [headH, logH, labelH] = [grow(21, 28), grow(18, 36), grow(18, 24)];
  const [headY, logY] = [diskY + headH / 2 + 1, diskY + headH + logH / 2];
  const lanesY = diskY + headH + logH + labelH;
  const footerH = body.h >= 210 ? 26 : 0;
  const room = bottom(disk) - lanesY - footerH - 2;
  const minLaneH = isNarrow && room >= 88 ? 44 : grow(20, 28);
  const shown = node.lanes.slice(0, Math.floor(room / minLaneH));
  const laneH = Math.min(44, room / Math.max(1, shown.length));
  const lanes = shown
    .toSorted((a, b) => a.page - b.page)
    .map((lane, k) => ({
      ...lane,
      box: rect(disk.x, lanesY + k * laneH, disk.w, laneH),
      isFocus: lane === shown[0] && (lane.records.length > 0 || lane.waitingCount > 0),
    }));
  const labelY = lanesY - labelH / 2;
  const pagesX = right(body) - (isWide ? 96 : 62);
  return {
    memory,
    disk,
    xs,
    startX,
    endX,
    headY,
    logY,
    markH: grow(14, 28),
    lanes,
    pagesX,
    pageH: Math.min(34, laneH - 4),
    footerY: footerH ? bottom(disk) - footerH / 2 - 2 : null,
    isCrowded: !isWide || body.h < 140,
    steps: [
      { x: endX, y: center(memory).y, side: 1 },
      { x: endX, y: headY, side: -1 },
      { x: body.x + 17, y: labelY, side: 1 },
      { x: endX + 14, y: logY, side: 1 },
      { x: isWide ? pagesX - 4 : pagesX - 22, y: labelY, side: -1 },
      { x: right(body) - 17, y: headY, side: -1 },
      { x: Math.max(startX + 10, body.x + 96), y: headY, side: 1 },
      { x: right(body) - 17, y: labelY, side: -1 },
    ],
  };
}
