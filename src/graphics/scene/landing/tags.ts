import { pointRadial } from 'd3-shape';
import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, overlaps, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { placeComponents } from './components.ts';
import { flightPosition, type LandingRoutes, routeForFlight, visibleFlights } from './flights.ts';
import { clearsHexagon } from './free-space.ts';
import { clientInstance } from './instances.ts';
import type { LandingDisplayOptions, LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';

/** The distance from the center of a message's glyph to the edge of its tag (its text label). */
const GAP_PX = 15;
const DIRECTION_COUNT = 24;

/** Formats a write's LSN range: `1007–1009`, or `1007` for a single record. */
export const formatWriteLsnRange = ({ records, commitLsn }: WriteLifecycle): string =>
  [...new Set([records[0] ?? commitLsn, commitLsn])].join('–');

function isFree(box: Rect, layout: LandingLayout, occupied: readonly Rect[]): boolean {
  const isOnScreen = box.x >= 0 && right(box) <= layout.widthPx;
  return isOnScreen && clearsHexagon(box, layout) && !occupied.some((each) => overlaps(each, box));
}

/**
 * Returns the preferred direction from a message to its tag, in radians clockwise from the top. A
 * tag goes above its message. On the steep wires below the hexagon it goes to the side, so that it
 * does not cover the message's trail.
 */
const preferredAngle = ({ x, y }: Point, { center, r }: LandingLayout): number =>
  y > center.y + r / 2 ? (Math.sign(x - center.x) * Math.PI) / 2 : 0;

/**
 * Returns the first free position for a tag around a message, starting with the preferred one.
 * Small angular steps let a tag slide around obstacles instead of jumping.
 */
function placeTag(
  mark: Point,
  layout: LandingLayout,
  occupied: readonly Rect[],
  w: number,
  h: number,
): Rect | null {
  for (let k = 0; k < DIRECTION_COUNT; k++) {
    const turn = (Math.ceil(k / 2) * (k % 2 ? 2 : -2) * Math.PI) / DIRECTION_COUNT;
    const angle = preferredAngle(mark, layout) + turn;
    const [dx, dy] = pointRadial(angle, 1);
    const edge = Math.max(Math.abs(dx), Math.abs(dy));
    const [offsetX, offsetY] = [(dx / edge) * (w / 2 + GAP_PX), (dy / edge) * (h / 2 + GAP_PX)];
    const box = { x: mark.x + offsetX - w / 2, y: mark.y + offsetY - h / 2, w, h };
    if (isFree(box, layout, occupied)) return box;
  }
  return null;
}

/**
 * Labels one in-flight redo record and one ack. Each tag goes on the oldest message of its kind
 * that has free space next to it.
 */
export function drawMessageTags(
  pen: Pen,
  moment: LandingMoment,
  hosts: readonly string[],
  routes: LandingRoutes,
  layout: LandingLayout,
  { shownUs }: LandingDisplayOptions,
  obstacles: readonly Rect[] = [],
): void {
  const { write, stepping } = moment;
  const { colors } = pen;
  const face = createCanvasFont('ui', layout.narrow ? 12 : 14, 600);
  const { seats, widthPx } = layout;
  const occupied = [
    ...obstacles,
    ...placeComponents(moment, hosts, layout).map(({ box }) => box),
    { x: 0, y: 0, w: widthPx, h: bottom(seats.A.clientRow) },
    seats[clientInstance(moment)?.az ?? 'A'].clientRow,
  ];
  const redo =
    stepping && write?.stages.length === 2 ? `LSN ${formatWriteLsnRange(write)}` : 'redo record';
  const tags = [
    ['redo', redo, colors.redo, colors.redoText],
    ['ack', 'ack', colors.ack, colors.ackText],
  ] as const;
  for (const [kind, text, color, fill] of tags) {
    const [w, h] = [pen.measure(text, face.font) + face.size + 2, face.size + 10];
    const flights = visibleFlights(moment)
      .filter((flight) => flight.kind === kind && flight.lost === null)
      .sort((a, b) => a.sentUs - b.sentUs || b.dueUs - a.dueUs);
    for (const flight of flights) {
      const route = routeForFlight(flight, moment, hosts, routes, layout);
      const box = route && placeTag(flightPosition(route, flight, shownUs), layout, occupied, w, h);
      if (!box) continue;
      occupied.push(box);
      pen.withOwner(String(flight.id), 1, () => {
        pen.rect('tag', 'label', box, 6, { fill: colors.surface });
        pen.rect('tag-tint', 'label', box, 6, { fill: color }, 0.17);
        const baseline = box.y + h / 2 + face.size * 0.35;
        pen.text('tag-text', text, box.x + w / 2, baseline, { face, fill, align: 'center' });
      });
      break;
    }
  }
}
