/**
 * The log view: a row per copy, which shows where each redo record is stored and how the VDL advances
 * (SIGMOD'17 §4.1). Fitted, a column is a stretch of records that have fared alike (`draw-runs.ts`).
 * Zoomed in, it is one record (`draw-track.ts`). Both have the same rows, actions and crossings.
 */

import type { LogCopies } from '../../../analysis/log/model.ts';
import { TOUCH_PX } from '../cluster/menus/boxes.ts';
import { drawBand, drawZoneLabel } from '../cluster/zones.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { drawCrossings } from './crossings.ts';
import { drawActions } from './draw-actions.ts';
import { drawRunLabels, drawRuns } from './draw-runs.ts';
import { drawTrackCard, drawTrackRecords, restartAction } from './draw-track.ts';
import { buildLogAxis, drawLogHeadings } from './log-axis.ts';
import { fittedKey, footnoteKey, recordsKey } from './log-key.ts';
import { findColumn, type LogDisplayOptions, type LogLayout, planLogLayout } from './log-layout.ts';
import { describeLog, describeLogCursor, describeRecord } from './log-text.ts';
import { drawKey } from './mark-legend.ts';
import { buildRecordMarks } from './record-marks.ts';

/** A click on a stretch opens the records from `opensLsn` on. */
export interface LogTarget extends HitTarget {
  readonly opensLsn?: number;
}

export interface LogPicture extends Picture<LogTarget> {
  readonly layout: LogLayout;
  readonly description: string;
}

export function renderLogPicture(
  copies: LogCopies,
  options: LogDisplayOptions,
  viewport: Viewport,
): LogPicture {
  const layout = planLogLayout(copies, options, viewport);
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  const { isFitted, tracks } = layout;
  const axis = buildLogAxis(layout);
  const marks = isFitted ? [] : buildRecordMarks(layout);
  const drawRows = (draw: (row: number) => void): void => {
    for (const [row, { segment, name }] of tracks.entries())
      pen.withOwner(segment?.id ?? name, 1, () => draw(row));
  };
  drawZones(ground, layout);
  drawLogHeadings(pen, layout, axis);
  drawRows((row) => drawTrackCard(pen, layout, row));
  // The lines pass behind the blocks, so that they cross no label.
  const labels = [...drawActions(pen, layout), ...drawCrossings(pen, layout)];
  if (!isFitted) drawRows((row) => drawTrackRecords(pen, layout, row, marks[row] ?? [], axis));
  drawRows((row) => (isFitted ? drawRuns : drawRunLabels)(pen, layout, row));
  const key = isFitted ? fittedKey(layout) : recordsKey(layout, marks);
  const footnotes = labels.some(({ name }) => name.includes('*')) ? footnoteKey(layout) : [];
  // Once there are actions, their marks need the key's space.
  const hasHint = isFitted && !viewport.isExport && layout.actions.length === 0 && key.length > 0;
  const hint = hasHint ? [{ name: 'Select a block to open it.' }] : [];
  drawKey(pen, [...hint, ...footnotes, ...key], layout.legend, false);
  drawCursor(pen, layout);
  drawEmptyState(pen, layout);
  const columns = isFitted ? stretchTargets(layout) : recordTargets(layout);
  const hitTargets = [...columns, ...labels, ...trackTargets(layout)];
  // The picture has its own key.
  return {
    scene: { ...scene, legendNames: [] },
    layout,
    description: describeLog(copies),
    hitTargets,
  };
}

function drawZones(pen: Pen, { cluster, isPhone }: LogLayout): void {
  for (const place of cluster.zones) {
    const { az } = place;
    const zone = { az, failure: null, action: null };
    pen.withOwner(`zone:${az}`, 1, () => {
      drawBand(pen, place, false);
      if (!isPhone) drawZoneLabel(pen, zone, place, false);
    });
  }
}

function drawCursor(pen: Pen, layout: LogLayout): void {
  const { colors } = pen;
  const { options, xOf, rows, columns, from, to, top, bottom } = layout;
  const outlineColumn = (lsn: number | null, name: string, stroke: string): void => {
    const at = findColumn(layout, lsn);
    if (at >= from && at < to && columns[at]?.kind !== 'others')
      pen.rect(name, 'frame', rect(xOf(at), top, xOf(at + 1) - xOf(at), bottom - top), 4, {
        stroke,
        width: 1.5,
      });
  };
  outlineColumn(options.hovered, 'hovered', colors.lineStrong);
  outlineColumn(options.selected, 'selected', colors.selected);
  const [place, column] = [rows[options.cursor?.row ?? 0], findColumn(layout, options.cursor?.lsn)];
  if (!place || column < from || column >= to) return;
  const box = { ...place.box, x: xOf(column), w: xOf(column + 1) - xOf(column) };
  pen.rect('cursor', 'frame', box, 4, { stroke: colors.focus, width: 2 });
}

function drawEmptyState(pen: Pen, { stretches, groups, left, right, rows, top }: LogLayout): void {
  if (stretches.some(({ kind }) => kind !== 'skipped')) return;
  const [group] = groups.length === 1 ? groups : [];
  const lines = group
    ? [
        `Group ${group.id} has no redo records yet.`,
        `Writes to pages ${group.firstPage}–${group.lastPage} appear here.`,
      ]
    : ['There are no redo records yet.', 'The next write appears here.'];
  lines.forEach((text, row) => {
    const textStyle = {
      face: font(right - left < 300 ? 12 : 14),
      align: 'center',
      maxWidth: right - left,
    } as const;
    const place = rows[row];
    const y = place ? place.logY : top + 20 * (row + 1);
    pen.label(`empty ${row}`, text, (left + right) / 2, y, textStyle);
  });
}

function recordTargets(layout: LogLayout): readonly HitTarget[] {
  const { columns, from, to, xOf, columnPx, bottom } = layout;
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
      ...rect(xOf(from + i), 0, columnPx, bottom),
    };
  });
}

const stretchTargets = (layout: LogLayout): readonly LogTarget[] =>
  layout.stretches.flatMap(({ kind, first }, k) =>
    layout.rows.map(({ box }, row) => ({
      id: `stretch ${first} ${row}`,
      get name() {
        return describeLogCursor(layout, row, k);
      },
      entity: null,
      ...(kind === 'records' && { opensLsn: first }),
      ...rect(layout.xOf(k), box.y, layout.xOf(k + 1) - layout.xOf(k), box.h),
    })),
  );

/**
 * Returns the rows' hit targets. Clicking a row's name selects its segment or node, and clicking
 * the power button of a node that is down restarts it.
 */
const trackTargets = ({ tracks, rows, left }: LogLayout): readonly HitTarget[] =>
  tracks.flatMap(({ host, segment }, row): readonly HitTarget[] => {
    const place = rows[row];
    if (!host || !place) return [];
    const box = { ...place.box, w: left - place.box.x };
    const node = { kind: 'node', id: host.id } as const;
    const label: HitTarget = segment
      ? {
          ...box,
          id: segment.id,
          name: `${host.id} is complete up to LSN ${segment.scl} (its SCL).`,
          entity: { kind: 'segment', id: segment.id },
        }
      : { ...box, id: host.id, name: `Storage node ${host.id}`, entity: node };
    const action = restartAction(host);
    if (!action || !place.power) return [label];
    const power = { ...box, x: place.power.x - TOUCH_PX / 2, w: TOUCH_PX };
    return [
      label,
      { ...power, id: `power ${label.id}`, name: `Restart ${host.id}`, entity: node, action },
    ];
  });
