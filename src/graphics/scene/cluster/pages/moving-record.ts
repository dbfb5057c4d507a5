/** Draws a redo record on its way from a node's log into a page. The log keeps its own. */
import type { CarriedRecord, TimeSpan } from '../../../../analysis/cluster-model/value-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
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

export const MOVING_RECORD_PX = 18;

/** Returns the share of `span` that has passed. With reduced motion, nothing leaves its start. */
export const progressIn = (span: TimeSpan | null, display: FrameDisplay): number =>
  span && span.toUs > span.fromUs && !display.reducedMotion
    ? clamp((display.shownUs - span.fromUs) / (span.toUs - span.fromUs), 0, 1)
    : 0;

/** A record that has scrolled out of view starts at the old end of the log. */
export function placeInLog({ place, axis, layout }: PageRow, lsn: number): Point {
  const k = axis.lsns.indexOf(lsn);
  const x = columnOpacity(axis, layout, k) === 1 ? axis.xs[k] : undefined;
  return { x: x ?? layout.columns.firstX, y: place.logY };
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
