/** Draws what moves with the LSN columns: the axis, its brackets, and the lines through the logs. */

import { easeCubicOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { LogMarker, LogModel, LogSpan } from '../../../analysis/cluster/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, overlaps, rect, right } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { type Axis, boundaryX, columnOpacity, progressSince } from './columns/axis.ts';
import type { FrameDisplay } from './display.ts';
import type { ClusterLayout, MachinePlace } from './layout/types.ts';
import { DASH, drawMtrEnd, drawTag, TAG_HEIGHT_PX, tagWidth, textColor } from './marks.ts';

const SLIDE_SECONDS = 0.3;
const MAX_FULLY_LABELED_COLUMNS = 16;

export const isSliding = ({ markers }: LogModel, display: FrameDisplay): boolean =>
  markers.some(({ moved }) => moved && progressSince(moved.atUs, SLIDE_SECONDS, display) < 1);

function drawSpan(pen: Pen, span: LogSpan, axis: Axis, layout: ClusterLayout): void {
  const { first, last, isClosed, name } = span;
  const { colors } = pen;
  const { bands, columns } = layout;
  const y = bands.y - 28;
  const face = font(12, 600);
  const [start = 0, end = 0] = [first, last].map((lsn) => axis.xs[axis.lsns.indexOf(lsn)]);
  if (columnOpacity(axis, layout, axis.lsns.indexOf(last)) < 1) return;
  const x = Math.max(columns.left, start);
  const text = pen.fit(name ? [name] : [], face, end - x + columns.pitch - 12);
  const textW = pen.text(`span-${last}-name`, text, x - 6, y + 4, { face, fill: colors.text });
  const bracket = text ? [Math.min(end, x + textW - 2), y, end, y] : [x, y + 5, x, y, end, y];
  pen.poly(`span-${last}`, 'ruler', bracket, { stroke: colors.lineStrong, width: 1.25 });
  if (isClosed && x + textW < end + 2) drawMtrEnd(pen, `span-${last}-end`, end, y);
}

export function drawAxis(pen: Pen, log: LogModel, axis: Axis, layout: ClusterLayout): void {
  const { colors } = pen;
  const { bands, columns } = layout;
  const face = createCanvasFont('mono', 12, 500);
  const labelPx = pen.measure(String(axis.lsns.at(-1)), face.font) + 6;
  // In a long, dense log, labels that touch would read as one line of digits.
  const isDense = log.columns.length > MAX_FULLY_LABELED_COLUMNS && columns.pitch < labelPx * 1.25;
  const every = Math.ceil(((isDense ? 2.5 : 1) * labelPx) / columns.pitch);
  // Counting from a fixed LSN keeps the same labels while the log scrolls.
  const lastPhase = Math.round((axis.lsns.at(-1) ?? 0) / log.lsnsPerColumn) - axis.lsns.length + 1;
  const phase = axis.wide && log.valueRecord?.isPinned ? -axis.wide.index : lastPhase;
  log.columns.forEach(({ lsn, isAnnulled, followsJump }, k) => {
    const x = axis.xs[k] ?? 0;
    if (columnOpacity(axis, layout, k) < 1) return;
    if (followsJump && k > axis.first) {
      const gapX = x - columns.pitch / 2;
      const style = { stroke: colors.lineStrong, width: 1.25, dash: [1, 5] };
      pen.lines(`jump-${lsn}`, 'ruler', [gapX, bands.y, gapX, bottom(bands)], style);
    }
    const fill = isAnnulled ? colors.failText : colors.muted;
    const isInside = x - labelPx / 2 >= columns.left - 8 && x + labelPx / 2 <= columns.right + 10;
    if (log.hasAxis && isInside && (phase + k) % every === 0)
      pen.text(`lsn-${lsn}`, String(lsn), x, bands.y - 8, { face, fill, align: 'center' });
  });
  for (const span of log.spans ?? []) drawSpan(pen, span, axis, layout);
}

/** Returns the pieces of a vertical line that leave out opened machines, stopped logs and, on a phone, names. */
function linePieces(
  x: number,
  { bands, nodes, instances, hasStackedRows }: ClusterLayout,
  stoppedIds: readonly string[],
): number[] {
  const isSkipped = ({ id, isOpen }: MachinePlace): boolean => isOpen || stoppedIds.includes(id);
  const covered = [...nodes.values(), ...instances.values()]
    .filter((each) => (isSkipped(each) || hasStackedRows) && each.box.x < x && x < right(each.box))
    .map((each) =>
      isSkipped(each) ? each.box : { ...(each.note ?? each.name), y: each.box.y + 2 },
    )
    .sort((a, b) => a.y - b.y);
  const ys = [bands.y, ...covered.flatMap((box) => [box.y, bottom(box)]), bottom(bands) + 4];
  return ys.flatMap((y) => [x, y]);
}

interface MarkerTag {
  readonly text: string;
  readonly box: Rect;
}

/** Returns the possible labels of a line at `x`, best first. Each touches the line. */
const markerTagChoices = (
  pen: Pen,
  { id, wordings }: LogMarker,
  x: number,
  { bands }: ClusterLayout,
): readonly MarkerTag[] =>
  wordings.flatMap((text) => {
    const w = tagWidth(pen, text);
    // Right of its line, “durable” would stand under records that are not.
    const lefts = [id === 'vdl' ? x - w + 2 : x - w / 2, x - w + 8, x - w / 2, x - 8, x - w];
    return lefts
      .map((left) => Math.round(clamp(left, bands.x, right(bands) - w)))
      .map((left) => ({ text, box: rect(left, bottom(bands) + 4, w, TAG_HEIGHT_PX) }));
  });

/** Chooses labels that do not overlap. If not all fit, the later ones are left out. */
function placeMarkerTags(
  choices: readonly (readonly MarkerTag[])[],
  taken: readonly Rect[],
): readonly (MarkerTag | null)[] {
  const [own, ...rest] = choices;
  if (!own) return [];
  const free = own.filter(({ box }) => !taken.some((other) => overlaps(other, box)));
  let best: readonly (MarkerTag | null)[] | null = null;
  for (const tag of free) {
    const placed = [tag, ...placeMarkerTags(rest, [...taken, insetRect(tag.box, -2)])];
    if (!placed.includes(null)) return placed;
    best ??= placed;
  }
  return best ?? [null, ...placeMarkerTags(rest, taken)];
}

/** Returns the frame around the column that ends at `endX`, from above the axis to below the logs. */
function columnFrame(endX: number, { spans }: LogModel, { bands, columns }: ClusterLayout): Rect {
  const top = bands.y - (spans ? 36 : 22);
  const w = Math.min(columns.pitch, 44);
  return rect(endX - (columns.pitch + w) / 2, top, w, bottom(bands) + 2 - top);
}

/** On a phone, a node's segments can leave the logs too little space to be drawn. */
export const hasLogSpace = ({ columns }: ClusterLayout): boolean =>
  columns.right - columns.left > 16;

export function drawMarkers(
  pen: Pen,
  log: LogModel,
  axis: Axis,
  layout: ClusterLayout,
  display: FrameDisplay,
  services: readonly string[],
  stoppedIds: readonly string[] = [],
): void {
  const placed = log.markers.map((marker) => {
    const { lsn, moved, isFrame } = marker;
    const progress = moved ? easeCubicOut(progressSince(moved.atUs, SLIDE_SECONDS, display)) : 1;
    const x = interpolateNumber(
      boundaryX(axis, layout, moved?.fromLsn ?? lsn),
      boundaryX(axis, layout, lsn),
    )(progress);
    const frame = isFrame ? columnFrame(x, log, layout) : null;
    return { marker, frame, x: frame ? center(frame).x : x };
  });
  const tags = placeMarkerTags(
    placed.map(({ marker, x }) => markerTagChoices(pen, marker, x, layout)),
    services.flatMap((id) => layout.services.get(id) ?? []),
  );
  placed.forEach(({ marker: { id, tone, isDashed }, frame, x }, k) => {
    const stroke = tone === 'ack' ? pen.colors.ackStroke : textColor(pen.colors, tone);
    pen.withOwner(`marker:${id}`, 1, () => {
      const style = isDashed ? { width: 1.5, dash: DASH } : { width: 2.5 };
      // The column is tinted instead of outlined, because on a phone an outline would cross the
      // labels.
      if (frame) pen.rect('frame', 'mark', frame, 6, { fill: stroke, alpha: 0.16 });
      else if (hasLogSpace(layout))
        pen.lines('line', 'mark', linePieces(x, layout, stoppedIds), {
          stroke,
          cap: 'butt',
          ...style,
        });
      if (tags[k]) drawTag(pen, tags[k].text, tags[k].box, tone);
    });
  });
}
