import { max, range } from 'd3-array';
import type { Climb, ReplicaLine } from '../../../analysis/metrics/replica-lag.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { AxisLayout, TracksLayout } from './layout.ts';
import {
  type DurationScale,
  drawDecades,
  drawDots,
  durationScale,
  TrackLabels,
} from './track-pen.ts';

const LOWEST_US = 100;
const CLIMB_STEP_PX = 3;

const lengthOf = ({ sinceUs, toUs }: Climb): number => toUs - sinceUs;

interface LineCanvas {
  readonly pen: Pen;
  readonly layout: AxisLayout & Pick<TracksLayout, 'lag'>;
  readonly y: DurationScale;
}

interface Canvas extends LineCanvas {
  readonly labels: TrackLabels;
}

const highestOf = (lines: readonly ReplicaLine[]): number | undefined =>
  max(lines, ({ pieces, climbs }) =>
    max([...pieces.flat().map(({ maxUs }) => maxUs), ...climbs.map(lengthOf)]),
  );

export const lagScaleOf = (lines: readonly ReplicaLine[], track: Rect): DurationScale =>
  durationScale(track, LOWEST_US, Math.max(highestOf(lines) ?? 0, 100 * LOWEST_US));

/** The line follows each pixel's highest lag, and a paler stroke reaches down to its lowest. */
export function drawLine(
  { pen, layout: { xOf }, y }: LineCanvas,
  { id, pieces }: ReplicaLine,
  { stroke, width }: { readonly stroke: string; readonly width: number },
): void {
  const x = (us: number): number => Math.round(xOf(us)) + 0.5;
  const spreads = pieces
    .flat()
    .filter(({ count }) => count > 1)
    .flatMap(({ timeUs, minUs, maxUs }) => [x(timeUs), y(minUs), x(timeUs), y(maxUs)]);
  pen.lines(`${id} range`, 'mark', spreads, { stroke, width: 1, cap: 'butt', alpha: 0.4 });
  const dots: [number, number][] = [];
  for (const [k, piece] of pieces.entries()) {
    const points = piece.map(({ timeUs, maxUs }): [number, number] => [x(timeUs), y(maxUs)]);
    if (points.length === 1) dots.push(...points);
    else pen.poly(`${id} ${k}`, 'mark', points.flat(), { stroke, width });
  }
  drawDots(pen, `${id} dots`, dots, stroke, 4);
}

export function drawClimb(
  { pen, layout, y }: LineCanvas,
  name: string,
  climb: Climb,
  stroke: string,
): void {
  const box = layout.boxOf(climb, layout.lag);
  const points = range(box.x, right(box), CLIMB_STEP_PX).flatMap((x) => [
    x,
    y(Math.max(1, layout.usAt(x) - climb.sinceUs)),
  ]);
  pen.poly(name, 'mark', [...points, right(box), y(lengthOf(climb))], { stroke, width: 2 });
}

function drawClimbs(canvas: Canvas, { id, climbs }: ReplicaLine): void {
  const { pen, labels, layout, y } = canvas;
  const stroke = pen.colors.failText;
  for (const [k, climb] of climbs.entries()) {
    const [box, top] = [layout.boxOf(climb, layout.lag), y(lengthOf(climb))];
    drawClimb(canvas, `${id} climb ${k}`, climb, stroke);
    const text = `${id} ${climb.isOpen ? 'is' : 'was'} ${formatSpan(lengthOf(climb))} behind`;
    const x = right(box) - labels.widthOf(text) - 4;
    labels.put(text, stroke, [
      [x, top - 5],
      [right(box) + 6, top + 4],
      [x, top + 17],
    ]);
  }
}

function nameLine(
  { pen, labels, layout, y }: Canvas,
  line: ReplicaLine,
  name: string,
  isFromEnd: boolean,
): void {
  const { isFeatured, pieces } = line;
  const columns = isFromEnd ? pieces.flat().reverse() : pieces.flat();
  // Healthy replicas lie on top of each other, so each name tries other places along its line.
  const places = range(0, 1, 1 / 16).flatMap((share) => {
    const column = columns[Math.floor(share * columns.length)];
    return column ? [[layout.xOf(column.timeUs) + 2, y(column.maxUs) - 7] as const] : [];
  });
  labels.put(
    name,
    isFeatured ? pen.colors.pageText : pen.colors.muted,
    [...places, ...places.map(([x, y]) => [x, y + 22] as const)],
    pen.colors.band,
  );
}

export function drawLagTrack(pen: Pen, { lag }: Tracks, layout: TracksLayout) {
  const { lines, restName, gaps } = lag;
  const { lag: track } = layout;
  const y = lagScaleOf(lines, track);
  const canvas = { pen, labels: new TrackLabels(pen, track), layout, y };
  if (highestOf(lines) !== undefined) drawDecades(pen, track, y);
  const featured = lines.filter(({ isFeatured }) => isFeatured);
  const rest = lines.filter(({ isFeatured }) => !isFeatured);
  for (const line of [...rest, ...featured])
    drawLine(canvas, line, {
      stroke: line.isFeatured ? pen.colors.page : pen.colors.ghost,
      width: 1,
    });
  for (const line of lines) drawClimbs(canvas, line);
  const baselines = [bottom(track) - 5, track.y + 14];
  const { muted, band } = pen.colors;
  const backing = lines.length > 1 ? band : undefined;
  for (const gap of gaps)
    canvas.labels.putWithin([gap.label], muted, layout.boxOf(gap, track), baselines, backing);
  // In a crowd, a line stands out only after the reader's act, so its name starts from the end.
  for (const line of featured) nameLine(canvas, line, line.id, rest.length > 0);
  const newest = rest.findLast(({ pieces }) => pieces.length > 0);
  if (newest) nameLine(canvas, newest, restName, false);
}
