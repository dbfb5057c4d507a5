import type { Rect } from '../drawing/display-list.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { Pen, TextStyle } from '../drawing/pen.ts';
import { canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import type { LogColumn } from './columns.ts';
import { type LogLayout, lsnRightEdgeX, trackBaselineY } from './log-layout.ts';
import { drawConsistencyPoint } from './record-bars.ts';

const VDL_FONT = createCanvasFont('mono', 15, 650);
/** If both carry their LSNs, the VDL and VCL labels move apart so that both fit. */
const LABEL_SHIFT_PX = 32;

/** A label on the axis below the tracks. */
interface AxisLabel extends Pick<TextStyle, 'fill'> {
  readonly x: number;
  readonly text: string;
  readonly isVdl?: boolean;
}

/** Draws the VDL, VCL and PGCL lines across the tracks, and the LSN labels below them. */
export function drawLsnMarkers(pen: Pen, layout: LogLayout): void {
  const { colors } = pen;
  const { durable, top, bottom, groups, view } = layout;
  const vdlX = durable && lsnRightEdgeX(layout, durable.lsn);
  const labels: AxisLabel[] = [];
  if (durable && vdlX !== null) {
    drawVdlLine(pen, layout, vdlX);
    labels.push({ x: vdlX, text: `VDL ${durable.lsn}`, fill: colors.ackText, isVdl: true });
  }
  // The VCL and PGCL are drawn only if they are ahead of the VDL.
  const [only] = groups.length === 1 ? groups : [];
  const completeLsns = [
    ['VCL', view.volume.vcl],
    ...(only ? [['PGCL', only.pgcl] as const] : []),
  ] as const;
  for (const [name, lsn] of durable ? completeLsns : []) {
    const x = lsnRightEdgeX(layout, lsn);
    if (x === null || x <= (labels.at(-1)?.x ?? 0)) continue;
    pen.lines(name, 'ruler', [x, top, x, bottom], {
      stroke: colors.ackStroke,
      width: 1.25,
      dash: [5, 4],
    });
    labels.push({ x, text: markerText(name, lsn, layout), fill: colors.ackText });
  }
  drawAxisLabels(pen, layout, [...moveApart(labels, layout), ...recordAxisLabels(pen, layout)]);
}

const markerText = (name: string, lsn: number, { recordLabelsPx, view }: LogLayout): string =>
  recordLabelsPx > 0 || view.volume.blockingRecord ? `${name} ${lsn}` : name;

function moveApart(labels: readonly AxisLabel[], layout: LogLayout): readonly AxisLabel[] {
  const hasLsns = layout.recordLabelsPx > 0 || layout.view.volume.blockingRecord;
  if (!hasLsns || labels.length < 2) return labels;
  return labels.map((each) => ({ ...each, x: each.x + LABEL_SHIFT_PX * (each.isVdl ? -1 : 1) }));
}

function drawVdlLine(pen: Pen, layout: LogLayout, x: number): void {
  const { colors } = pen;
  const { top, bottom, tracks, durable, groups, rowPx } = layout;
  pen.lines('safe', 'seal', [x, top - 2, x, bottom + 2], { stroke: colors.ackStroke, width: 3 });
  tracks.forEach(({ segmentOf }, row) => {
    const isComplete = groups.every(({ id }, i) =>
      durable?.completeSegments[i]?.some((segment) => segment === segmentOf(id)),
    );
    const dot = { fill: colors.ack, stroke: colors.band, width: 2 };
    if (isComplete)
      pen.circle(
        `safe ${row}`,
        'mark',
        x,
        trackBaselineY(layout, row),
        Math.min(6.5, rowPx / 4),
        dot,
      );
  });
}

/**
 * Draws the consistency points. Returns labels for the selected record and for the last and first
 * visible records, unless it has numbered every record.
 */
function recordAxisLabels(pen: Pen, layout: LogLayout): readonly AxisLabel[] {
  const { columns, from, to, xOf, columnPx, bottom, options } = layout;
  const records = columns
    .slice(from, to)
    .flatMap((column, i) =>
      column.kind === 'record' ? { ...column.entry, x: xOf(from + i) + columnPx / 2 } : [],
    );
  for (const { lsn, cpl, x } of records)
    if (cpl) drawConsistencyPoint(pen, `cpl ${lsn}`, x, bottom + 6);
  if (layout.recordLabelsPx > 0) {
    const style = { face: canvasFonts.figure, fill: pen.colors.muted, align: 'center' } as const;
    for (const { lsn, group, x } of records) {
      pen.text(`lsn ${lsn}`, String(lsn), x, bottom + 24, style);
      pen.text(`group of ${lsn}`, `PG${group}`, x, bottom + 38, style);
    }
    return [];
  }
  const labeled = [records.find(({ lsn }) => lsn === options.selected), records.at(-1), records[0]];
  return labeled.flatMap((record, i) =>
    record
      ? {
          x: record.x,
          text: String(record.lsn),
          fill: i === 0 ? pen.colors.selected : pen.colors.muted,
        }
      : [],
  );
}

/** Draws the labels in order of priority, skipping any that would overlap an earlier one. */
function drawAxisLabels(
  pen: Pen,
  { bottom, heightPx, widthPx, recordLabelsPx }: LogLayout,
  labels: readonly AxisLabel[],
): void {
  const occupied: (readonly [number, number])[] = [];
  for (const { x, text, fill, isVdl } of labels) {
    const face = isVdl ? VDL_FONT : canvasFonts.figure;
    const half = pen.measure(text, face.font) / 2 + 4;
    const middle = clamp(x, half, widthPx - half);
    if (occupied.some(([left, right]) => middle + half > left && middle - half < right)) continue;
    occupied.push([middle - half, middle + half]);
    const y = Math.min(heightPx - 3, bottom + recordLabelsPx + 26);
    pen.text(`figure ${occupied.length}`, text, middle, y, { face, fill, align: 'center' });
  }
}

const isAnnulled = (
  column: LogColumn | undefined,
  { above, upTo }: { above: number; upTo: number },
) => {
  const lsn = column?.kind === 'record' ? column.entry.lsn : (column?.last ?? 0);
  return lsn > above && lsn <= upTo;
};

/** Returns the bounds and label of each visible annulled range. A range spans all tracks. */
export function annulledRangeRects(
  layout: LogLayout,
): readonly (Rect & { readonly label: string })[] {
  const { view, columns, from, to, xOf, top, bottom } = layout;
  const visible = columns.slice(from, to);
  return view.volume.ranges.flatMap((range) => {
    const first = visible.findIndex((column) => isAnnulled(column, range));
    if (first < 0) return [];
    const last = visible.findLastIndex((column) => isAnnulled(column, range));
    const [x, endX] = [xOf(from + first), xOf(from + last + 1)];
    return { ...rect(x, top, endX - x, bottom - top), label: `${range.above + 1}–${range.upTo}` };
  });
}
