/** The axis widens the first request after an action. Left empty, those few milliseconds would look like an outage. */

import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { TracksLayout } from './layout.ts';
import type { DurationScale, TrackLabels } from './track-pen.ts';

const BAR_PX = 5;
const BAND_ALPHA = 0.08;
/** A label may jut out of its span by this much. */
const OVERHANG_PX = 6;

function colorsOf({ colors }: Pen, { isRead, isOpen }: FirstRequest) {
  if (isRead) return { fill: colors.page, ink: colors.pageText };
  return isOpen
    ? { fill: colors.redo, ink: colors.redoText }
    : { fill: colors.ack, ink: colors.ackText };
}

/** A held write has a red line of its own. The bar of an open one ends with what is known of it. */
const boxesOf = (layout: TracksLayout, track: Rect) =>
  layout.widened.flatMap((request) =>
    request.isHeld ? [] : { request, box: layout.boxOf({ ...request, isOpen: false }, track) },
  );

/** Tints each request's span, so that every track shows it as one thing. */
export function tintWidenedRequests(
  pen: Pen,
  name: string,
  layout: TracksLayout,
  track: Rect,
): void {
  for (const [k, { request, box }] of boxesOf(layout, track).entries()) {
    const { fill } = colorsOf(pen, request);
    pen.rect(`${name} widened ${k}`, 'band', box, 0, { fill, alpha: BAND_ALPHA });
  }
}

/** Draws a write as a bar at the height of its wait. A read has no commit time, so it is only named. */
export function drawWidenedRequests(
  pen: Pen,
  labels: TrackLabels,
  layout: TracksLayout,
  scale: DurationScale,
): void {
  for (const [k, { request, box }] of boxesOf(layout, layout.commit).entries()) {
    const { isRead, isOpen, waitUs, names } = request;
    const { fill, ink } = colorsOf(pen, request);
    const y = isRead ? bottom(box) : scale(Math.max(1, waitUs));
    const bar = rect(box.x, y - BAR_PX / 2, box.w, BAR_PX);
    if (!isRead) pen.rect(`widened ${k}`, 'mark', bar, BAR_PX / 2, { fill });
    if (!isRead && !isOpen) pen.circle(`widened ${k} end`, 'mark', right(box), y, 4, { fill });
    const room = { ...box, x: box.x - OVERHANG_PX, w: box.w + 2 * OVERHANG_PX };
    // A time without its name could be taken for the length of a pause.
    const isNamed = labels.putWithin(names, ink, room, [y - 22, y - 8, y + 17]);
    const time = isOpen ? 'under way' : formatSpan(waitUs);
    if (isNamed) labels.putWithin([time], ink, room, [y - 8, y + 17]);
  }
}
