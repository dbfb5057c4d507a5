/** Places the volume map at the top of the picture. It gives up its height before the cluster does. */
import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { GroupId } from '../../../../sim/aurora/volume/record.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect } from '../../drawing/geometry.ts';
import { NARROW_PX } from '../layout/frame.ts';

const TITLE_PX = 24;
export const LANE_PX = 12;
/** Such a foot has space for bars, but not for text. */
export const THIN_FOOT_PX = 7;
const MAX_LANES = 6;
const PITCH_PX = { min: 2.4, max: 40 };
/** The height that the cluster keeps below a map with all its lanes, and below one with a single lane. */
const CLUSTER_PX = { narrow: 300, wide: 380, min: 240 };

export interface MapLayout {
  readonly isNarrow: boolean;
  readonly box: Rect;
  readonly title: Rect;
  /** The columns, including the spare places. */
  readonly lanes: Rect;
  /** Zero if one lane stands for all databases. */
  readonly namedLaneCount: number;
  /** Holds the groups' numbers, or their lost copies. */
  readonly foot: Rect;
  /** A low map has no line for the route, which then takes the title's place. */
  readonly routeLine: Rect | null;
  readonly pitchPx: number;
  readonly groupsPerColumn: number;
}

/** The map as one frame shows it. The layout's coordinates must be multiplied by `scale`. */
export interface DrawnMap {
  readonly model: VolumeMapModel;
  readonly layout: MapLayout;
  readonly scale: number;
}

const clusterPxOf = (isNarrow: boolean, keepsLanes: boolean): number =>
  keepsLanes ? CLUSTER_PX.min : CLUSTER_PX[isNarrow ? 'narrow' : 'wide'];

function fitColumns(places: number, widthPx: number) {
  const needed = (places * PITCH_PX.min) / widthPx;
  const groupsPerColumn = [1, 2, 5, 10].find((each) => each >= needed) ?? Math.ceil(needed);
  const count = Math.ceil(places / groupsPerColumn);
  const exactPx = Math.min(PITCH_PX.max, widthPx / count);
  // Whole pixels keep the gaps even.
  const pitchPx = exactPx >= 6 ? Math.floor(exactPx) : exactPx;
  return { groupsPerColumn, pitchPx, w: count * pitchPx };
}

/**
 * Returns null if the cluster needs the whole area. On a phone, a line of commits displaces the route.
 * With `keepsLanes`, the cluster shrinks before the databases lose their lanes.
 */
export function layoutMap(
  area: Rect,
  placeCount: number,
  databaseCount: number,
  hasLine = false,
  keepsLanes = false,
): MapLayout | null {
  const isNarrow = area.w < NARROW_PX;
  const [footPx, routePx, namesPx] = isNarrow ? [12, 17, 44] : [15, 13, 84];
  const sparePx = area.h - clusterPxOf(isNarrow, keepsLanes) - TITLE_PX - footPx - routePx;
  const fitting = Math.min(Math.floor(sparePx / LANE_PX), MAX_LANES);
  const isLow = fitting < clamp(databaseCount, 1, 3);
  const namedLaneCount = isLow ? 0 : Math.min(databaseCount, fitting);
  const { w, ...columns } = fitColumns(placeCount, area.w - namesPx);
  const line = isNarrow ? area : { ...area, x: area.x + namesPx, w: area.w - namesPx };
  const title = { ...line, h: TITLE_PX };
  const lanes = rect(area.x + namesPx, bottom(title), w, Math.max(1, namedLaneCount) * LANE_PX);
  const foot = { ...lanes, y: bottom(lanes), h: isLow && isNarrow ? THIN_FOOT_PX : footPx };
  const routeLine =
    isLow || (isNarrow && hasLine) ? null : { ...line, y: bottom(foot), h: routePx };
  const box = { ...area, h: bottom(routeLine ?? foot) - area.y };
  if (area.h - box.h < CLUSTER_PX.min) return null;
  return { isNarrow, box, title, lanes, namedLaneCount, foot, routeLine, ...columns };
}

export function columnOf({ lanes, pitchPx, groupsPerColumn }: MapLayout, group: GroupId): Rect {
  const gapPx = pitchPx >= 6 ? 2 : pitchPx / 4;
  const x = lanes.x + Math.floor(group / groupsPerColumn) * pitchPx;
  return rect(x, lanes.y, pitchPx - gapPx, lanes.h);
}

/** The databases that have no lane of their own share the last. */
export function cellOf(layout: MapLayout, group: GroupId, databaseIndex: number): Rect {
  const { x, y, w, h } = columnOf(layout, group);
  return rect(x, y + Math.min(databaseIndex * LANE_PX, h - LANE_PX), w, LANE_PX);
}

/** The result lies outside the volume if `x` does. */
export const groupAt = ({ lanes, pitchPx, groupsPerColumn }: MapLayout, x: number): GroupId =>
  Math.floor(((x - lanes.x) / pitchPx) * groupsPerColumn);
