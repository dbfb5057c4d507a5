/**
 * The log view: a grid with a column per redo record and a row per storage node, which shows where
 * each record is stored and how the VDL advances (SIGMOD'17 §4.1).
 *
 * Its bands, rows, marks and lines are drawn by the cluster picture's functions. `columns.ts` and
 * `tracks.ts` build the two axes, and `log-layout.ts` fits them into the viewport. `draw-track.ts`
 * draws each row, and `log-axis.ts` describes the LSNs, brackets and lines. `rows.ts` classifies each
 * record's state at a segment, for both the picture and its table.
 */

import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { drawHeadings, drawLogHeadings, headingsOf } from '../cluster/columns/headings.ts';
import { drawAxis, drawMarkers } from '../cluster/log.ts';
import { baselineAt, font } from '../cluster/marks.ts';
import { drawBand, drawZoneLabel } from '../cluster/zones.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { drawLogTrack, restartAction } from './draw-track.ts';
import { annulledRanges, buildLogAxis } from './log-axis.ts';
import { type LogDisplayOptions, type LogLayout, planLogLayout } from './log-layout.ts';
import { describeDurableLsn, describeRecord } from './log-text.ts';
import { drawMarkedWrite } from './marked-write.ts';
import { buildRecordMarks } from './record-marks.ts';

export interface LogPicture extends Picture {
  readonly layout: LogLayout;
  readonly description: string;
}

/** Builds the log view, with one row per storage node and a vertical line across them at the VDL. */
export function renderLogPicture(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  viewport: Viewport,
): LogPicture {
  const layout = planLogLayout(view, entries, options, viewport);
  const { ground, actors, scene } = createSceneLayers(viewport);
  const { cluster } = layout;
  const { log, axis } = buildLogAxis(layout);
  drawZones(ground, layout);
  const headings = {
    ...headingsOf({ log, disk: 'nothing', databases: [], zones: [], client: null }),
    hasLogs: true,
  };
  drawHeadings(ground, headings, cluster);
  drawLogHeadings(ground, headings, log, axis, cluster);
  for (const [row, marks] of buildRecordMarks(layout).entries())
    drawLogTrack(actors, layout, row, marks, axis);
  for (const { label, box } of annulledRanges(layout))
    actors.hatch(`annulled ${label}`, box, 0, actors.colors.fail, 0.2, 12);
  drawAxis(actors, log, axis, cluster);
  const still = { theme: viewport.theme, shownUs: view.timeUs, rateUs: 1, reducedMotion: true };
  drawMarkers(actors, log, axis, cluster, still, []);
  drawMarkedWrite(actors, layout);
  drawCursor(actors, layout);
  drawEmptyState(actors, layout);
  const hitTargets = [...recordTargets(layout), ...trackTargets(layout)];
  return { scene, layout, description: describeDurableLsn(layout, entries), hitTargets };
}

function drawZones(pen: Pen, { cluster }: LogLayout): void {
  for (const place of cluster.zones) {
    const { az } = place;
    const zone = { az, failure: null, action: null, instances: [], nodes: [] };
    pen.withOwner(`zone:${az}`, 1, () => {
      drawBand(pen, place, false);
      drawZoneLabel(pen, zone, place, false);
    });
  }
}

function drawCursor(pen: Pen, layout: LogLayout): void {
  const { colors } = pen;
  const { options, xOf, rows, columnPx, columns, from, to, top, bottom } = layout;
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
  const place = rows[row];
  if (!place || column < from || column >= to) return;
  const box = { ...place.box, x: xOf(column), w: xOf(column + 1) - xOf(column) };
  pen.rect('cursor', 'frame', box, 4, { stroke: colors.focus, width: 2 });
}

/** If there are no records, draws a message that says which writes will appear here. */
function drawEmptyState(pen: Pen, { columns, groups, left, right, rows, top }: LogLayout): void {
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
      face: font(right - left < 300 ? 12 : 14),
      fill: pen.colors.muted,
      align: 'center',
      maxWidth: right - left,
    } as const;
    const place = rows[row];
    const y = place ? place.logY : top + 20 * (row + 1);
    pen.text(`empty ${row}`, text, (left + right) / 2, baselineAt(y, textStyle.face), textStyle);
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

const TOUCH_TARGET_PX = 44;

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
    const power = { ...box, x: place.power.x - TOUCH_TARGET_PX / 2, w: TOUCH_TARGET_PX };
    return [
      label,
      { ...power, id: `power ${label.id}`, name: `Restart ${host.id}`, entity: node, action },
    ];
  });
