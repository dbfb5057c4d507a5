/**
 * The log view: a grid with a column per redo record and a track per segment, which shows where
 * each record is stored and how the VDL advances (SIGMOD'17 §4.1).
 *
 * `columns.ts` and `tracks.ts` build the two axes, and `log-layout.ts` fits them into the viewport
 * as a `LogLayout`. `draw-track.ts` draws each segment's records and gaps, `lsn-markers.ts` the
 * VDL, VCL and PGCL, and `instance-markers.ts` the positions of the writer and replicas. `rows.ts`
 * classifies each record's state at a segment, for both the picture and its table.
 */
import { groups as groupedBy } from 'd3-array';
import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { overlaps, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { columnsAckedByAll, drawLogTrack, powerButtonCenter } from './draw-track.ts';
import {
  drawInstanceMarkers,
  type InstanceMarker,
  instanceMarkerTargets,
  layoutInstanceMarkers,
} from './instance-markers.ts';
import { type LogDisplayOptions, type LogLayout, planLogLayout } from './log-layout.ts';
import { describeDurableLsn, describeRecord } from './log-text.ts';
import { annulledRangeRects, drawLsnMarkers } from './lsn-markers.ts';

export interface LogPicture extends Picture {
  readonly layout: LogLayout;
  readonly description: string;
}

/** Builds the log view, with one track per segment and a vertical line across them at the VDL. */
export function renderLogPicture(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  viewport: Viewport,
): LogPicture {
  const layout = planLogLayout(view, entries, options, viewport);
  const { ground, actors, scene } = createSceneLayers(viewport);
  const markers = layoutInstanceMarkers(layout, actors);
  drawZones(ground, layout);
  drawAnnulledRanges(ground, layout, markers);
  drawInstanceMarkers(actors, layout, markers);
  const ackedByAll = columnsAckedByAll(layout);
  layout.tracks.forEach(({ name, segment }, row) => {
    actors.withOwner(segment?.id ?? name, 1, () => drawLogTrack(actors, layout, row, ackedByAll));
  });
  drawLsnMarkers(actors, layout);
  drawCursor(actors, layout);
  drawEmptyState(actors, layout);
  const hitTargets = [
    ...recordTargets(layout),
    ...instanceMarkerTargets(layout, markers),
    ...trackTargets(layout),
  ];
  return { scene, layout, description: describeDurableLsn(layout), hitTargets };
}

function drawZones(pen: Pen, { tracks, yOf, rowPx, widthPx }: LogLayout): void {
  for (const [az, zoneTracks] of groupedBy(tracks, (track) => track.az)) {
    const y = yOf(tracks.findIndex((track) => track.az === az));
    pen.rect(`zone ${az}`, 'band', rect(0, y, widthPx, zoneTracks.length * rowPx), 0, {
      fill: pen.colors.band,
    });
  }
}

function drawAnnulledRanges(pen: Pen, layout: LogLayout, markers: readonly InstanceMarker[]): void {
  const { colors } = pen;
  const occupied = markers.map(({ x, w }) => rect(x, 0, w, 1));
  for (const { label, ...box } of annulledRangeRects(layout).toReversed()) {
    pen.rect(`annulled ${label}`, 'state', box, 0, { fill: colors.stage });
    pen.hatch(`annulled hatch ${label}`, box, 0, colors.fail, 0.3, 12);
    const w = pen.measure(label, canvasFonts.figure.font);
    const middle = box.x + box.w / 2;
    // Center the label on the annulled range if possible. Otherwise shift it left, because the
    // instance markers tend to be at the right end of the range.
    const x = [middle, middle - w / 2, middle - w, middle - 2 * w].find(
      (at) => at > w / 2 && !occupied.some((other) => overlaps(other, rect(at - w / 2, 0, w, 1))),
    );
    if (x === undefined) continue;
    occupied.push(rect(x - w / 2, 0, w, 1));
    const textStyle = { fill: colors.failText, align: 'center' } as const;
    pen.text(`annulled word ${label}`, 'truncated', x, box.y - 22, { ...textStyle, face: 'name' });
    pen.text(`annulled lsns ${label}`, label, x, box.y - 7, { ...textStyle, face: 'figure' });
  }
}

function drawCursor(pen: Pen, layout: LogLayout): void {
  const { colors } = pen;
  const { options, xOf, yOf, rowPx, columnPx, columns, from, to, top, bottom } = layout;
  const outlineColumn = (lsn: number | null, name: string, stroke: string): void => {
    const at = columns
      .slice(from, to)
      .findIndex((each) => each.kind === 'record' && each.entry.lsn === lsn);
    if (at >= 0)
      pen.rect(name, 'frame', rect(xOf(from + at), top, columnPx, bottom - top), 4, {
        stroke,
        width: 1.5,
      });
  };
  outlineColumn(options.hovered, 'hovered', colors.lineStrong);
  outlineColumn(options.selected, 'selected', colors.selected);
  const { row = 0, column = -1 } = options.cursor ?? {};
  if (column < from || column >= to) return;
  const box = rect(xOf(column), yOf(row), xOf(column + 1) - xOf(column), rowPx);
  pen.rect('cursor', 'frame', box, 4, { stroke: colors.focus, width: 2 });
}

/** If there are no records, draws a message that says which writes will appear here. */
function drawEmptyState(pen: Pen, { columns, groups, left, right, yOf, rowPx }: LogLayout): void {
  if (columns.some(({ kind }) => kind === 'record')) return;
  const [group] = groups.length === 1 ? groups : [];
  const lines = group
    ? [
        `PG ${group.id} has no redo records yet.`,
        `Writes to pages ${group.firstPage}–${group.lastPage} appear here.`,
      ]
    : ['There are no redo records yet.', 'The next write appears here.'];
  lines.forEach((text, row) => {
    const textStyle = {
      face: 'client',
      fill: pen.colors.muted,
      align: 'center',
      maxWidth: right - left,
    } as const;
    pen.text(`empty ${row}`, text, (left + right) / 2, yOf(row) + rowPx * 0.55, textStyle);
  });
}

function recordTargets(layout: LogLayout): readonly HitTarget[] {
  const { columns, from, to, xOf, columnPx, top, heightPx } = layout;
  return columns.slice(from, to).flatMap((column, i) => {
    if (column.kind !== 'record') return [];
    const id = String(column.entry.lsn);
    return {
      id: `record ${id}`,
      // Computed lazily, because only the hovered record's name is ever read.
      get name() {
        return describeRecord(column.entry, layout);
      },
      entity: { kind: 'record', id } as const,
      ...rect(xOf(from + i), top, columnPx, heightPx - top),
    };
  });
}

const TOUCH_TARGET_PX = 44;

/**
 * Returns the tracks' hit targets. Clicking a track's name selects its segment, and clicking the
 * power button of a segment that is down restarts its node.
 */
const trackTargets = (layout: LogLayout): readonly HitTarget[] =>
  layout.tracks.flatMap(({ segment }, row): readonly HitTarget[] => {
    if (!segment) return [];
    const { id, host, member, scl } = segment;
    const name = `Segment ${member} on ${host} is complete up to LSN ${scl} (its SCL).`;
    const box = rect(0, layout.yOf(row), layout.left, layout.rowPx);
    const trackTarget: HitTarget = { id, name, entity: { kind: 'segment', id }, ...box };
    if (!isDownOrDestroyed(segment)) return [trackTarget];
    const { x, y } = powerButtonCenter(layout, row);
    const h = Math.min(TOUCH_TARGET_PX, layout.rowPx);
    const power: HitTarget = {
      id: `power ${id}`,
      name: `Restart ${host}`,
      entity: { kind: 'node', id: host },
      action: { act: { op: 'restore', target: host }, reason: null, on: true },
      ...rect(x - TOUCH_TARGET_PX / 2, y - h / 2, TOUCH_TARGET_PX, h),
    };
    return [trackTarget, power];
  });
