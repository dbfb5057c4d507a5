/** Draws a redo record on its way from a node's log into a page. The log keeps its own. */
import { easeSinInOut } from 'd3-ease';
import type { CarriedRecord, TimeSpan } from '../../../../analysis/cluster/value-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, clamp, interpolatePoint, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { type Axis, columnOpacity } from '../columns/axis.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { drawRecordMark } from '../marks.ts';
import { drawValueRecord, recordWidth } from '../values/word.ts';

/** A closed node whose row shows its page on disk. */
export interface PageRow {
  readonly place: NodePlace;
  readonly page: Rect;
  readonly axis: Axis;
  readonly layout: ClusterLayout;
}

const MOVING_RECORD_PX = 18;
const LANED_ROW_PX = 56;

/** True if the row has a free lane above its log, and another below. */
export const hasLanes = ({ box, logY }: NodePlace): boolean =>
  box.h >= LANED_ROW_PX && logY <= center(box).y + 2;

/** Returns the share of `span` that has passed. With reduced motion, nothing leaves its start. */
export const progressIn = (span: TimeSpan | null, display: FrameDisplay): number =>
  span && span.toUs > span.fromUs && !display.reducedMotion
    ? clamp((display.shownUs - span.fromUs) / (span.toUs - span.fromUs), 0, 1)
    : 0;

/** A record that has scrolled out of view starts at the old end of the log. */
function placeInLog({ place, axis, layout }: PageRow, lsn: number): Point {
  const k = axis.lsns.indexOf(lsn);
  const x = columnOpacity(axis, layout, k) === 1 ? axis.xs[k] : undefined;
  return { x: x ?? layout.columns.firstX, y: place.logY };
}

/** Returns where a record is after the share `t` of its way. It passes below the other records. */
export function placeOnWay(row: PageRow, lsn: number, to: Point, t: number): Point {
  const { place } = row;
  const { x, y } = interpolatePoint(placeInLog(row, lsn), to)(easeSinInOut(t));
  const lanePx = hasLanes(place) ? Math.min(24, (place.box.h - MOVING_RECORD_PX) / 2 - 3) : 0;
  return { x, y: y + lanePx * easeSinInOut(Math.min(1, 5 * t, 4 * (1 - t))) };
}

export function drawMovingRecord(
  pen: Pen,
  { lsn, value }: CarriedRecord,
  { x, y }: Point,
  { page, layout }: PageRow,
): void {
  const name = `applied-moving-${lsn}`;
  const wordPx = value === undefined ? 10 : recordWidth(pen, value, layout.isNarrow ? 12 : 14);
  const [w, h] = [Math.min(wordPx, page.w - 4), Math.min(MOVING_RECORD_PX, page.h)];
  const edge = rect(x - w / 2 - 1, y - h / 2 - 1, w + 2, h + 2);
  pen.rect(`${name}-edge`, 'flight', edge, 4, { fill: pen.colors.card });
  if (value === undefined) drawRecordMark(pen, name, 'pending', rect(x, y, w, h));
  else drawValueRecord(pen, name, 'pending', value, rect(x, y, w, h));
}
