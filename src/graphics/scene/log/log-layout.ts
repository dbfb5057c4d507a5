import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { clamp } from '../drawing/geometry.ts';
import { NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { buildLogColumns, type LogColumn } from './columns.ts';
import { buildLogTracks, type LogTrack, segmentsCompleteTo } from './tracks.ts';

export interface LogDisplayOptions {
  readonly group: number | 'all';
  /** The LSNs of the selected record and the hovered record, or null if there is none. */
  readonly selected: number | null;
  readonly hovered: number | null;
  /** The column width, or null to use the default for the viewport. */
  readonly columnPx: number | null;
  /** True to spread out a short log and label every record, for a lesson that cites LSNs. */
  readonly numbersRecords?: boolean;
  /** The scroll position, as the number of latest columns hidden past the right edge. */
  readonly scrollColumns: number;
  readonly cursor: { readonly row: number; readonly column: number } | null;
}

export const MIN_COLUMN_PX = 6;
export const MAX_COLUMN_PX = 40;
/** The space for a power button after the latest record. */
export const POWER_BUTTON_SPACE_PX = 44;
/** Below this height, the instance markers and LSN labels get less space. */
const COMPACT_HEIGHT_PX = 340;
/** The width of an annulled range of unused LSNs, in record columns. */
const ANNULLED_RANGE_COLUMNS = 3;
const ZONE_GAP_PX = 8;
const NUMBERED_COLUMN_PX = { min: 34, max: 72 };
/** The height of a record's LSN and protection group below the tracks. */
const RECORD_LABELS_PX = 30;

/** The layout of the log view, along with the data that it shows. */
export interface LogLayout extends PictureSize {
  readonly view: ClusterView;
  readonly options: LogDisplayOptions;
  readonly groups: readonly GroupView[];
  readonly tracks: readonly LogTrack[];
  /** All columns, oldest first. Those from `from` up to but excluding `to` are visible. */
  readonly columns: readonly LogColumn[];
  readonly from: number;
  readonly to: number;
  readonly columnPx: number;
  /** The height of the labels of individual records, or 0 if there are none. */
  readonly recordLabelsPx: number;
  readonly narrow: boolean;
  /**
   * `left` and `right` are the ends of the tracks, and `top` and `bottom` are the edges of the AZ
   * bands.
   */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly rowPx: number;
  /**
   * The VDL and, for each group, the segments that are complete up to it. Null while recovery has
   * not yet determined the VDL.
   */
  readonly durable: {
    readonly lsn: Lsn;
    readonly completeSegments: readonly (readonly SegmentView[])[];
  } | null;
  /** Returns the left edge of a column. */
  xOf(column: number): number;
  /** Returns the top of a track's row. */
  yOf(row: number): number;
}

export function planLogLayout(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  { widthPx, heightPx }: PictureSize,
): LogLayout {
  const groups = view.groups.filter(({ id }) => options.group === 'all' || id === options.group);
  const tracks = buildLogTracks(groups);
  const columns = buildLogColumns(entries, options.group, view);
  const narrow = widthPx < NARROW_VIEWPORT_PX;
  const [left, right] = narrow ? [44, widthPx - 10] : [92, widthPx - 36];
  const availablePx = right - left - POWER_BUTTON_SPACE_PX;
  const spreadPx =
    options.numbersRecords && options.columnPx === null
      ? spreadColumnPx(columns, availablePx)
      : null;
  const recordLabelsPx = spreadPx === null ? 0 : RECORD_LABELS_PX;
  const columnPx = options.columnPx ?? spreadPx ?? (narrow ? 16 : 24);
  const widthOf = (index: number): number => columnPx * spanOf(columns[index]);
  const { from, to, xs } = fitColumns(columns.length, options.scrollColumns, widthOf, availablePx);
  const top = heightPx < COMPACT_HEIGHT_PX ? 34 : clamp(heightPx * 0.15, 56, 100);
  const bottom = heightPx - (heightPx < COMPACT_HEIGHT_PX ? 26 : 42) - recordLabelsPx;
  const zones = [...new Set(tracks.map(({ az }) => az))];
  const rowPx = Math.max(4, (bottom - top - (zones.length - 1) * ZONE_GAP_PX) / tracks.length);
  const recovery = findRecoveringInstance(view)?.recovery;
  const lsn = recovery ? recovery.vdl : view.volume.vdl;
  return {
    ...{ view, options, groups, tracks, columns, from, to, columnPx, narrow },
    ...{ widthPx, heightPx, left, right, top, bottom, rowPx, recordLabelsPx },
    durable:
      lsn === null ? null : { lsn, completeSegments: segmentsCompleteTo(lsn, groups, entries) },
    xOf: (column) => left + (xs[column - from] ?? 0),
    yOf: (row) => top + row * rowPx + zones.indexOf(tracks[row]?.az ?? '') * ZONE_GAP_PX,
  };
}

const spanOf = (column: LogColumn | undefined): number =>
  column?.kind === 'cancelled' ? ANNULLED_RANGE_COLUMNS : 1;

/** Returns a column width that shows the whole log with labels, or null if the log is too long. */
function spreadColumnPx(columns: readonly LogColumn[], availablePx: number): number | null {
  const px = Math.floor(availablePx / columns.reduce((sum, column) => sum + spanOf(column), 0));
  return px < NUMBERED_COLUMN_PX.min ? null : Math.min(px, NUMBERED_COLUMN_PX.max);
}

/**
 * Returns the range of columns that fit in `availablePx`, and the x offset of each. The newest
 * `scrollColumns` columns are scrolled out of view to the right.
 */
function fitColumns(
  count: number,
  scrollColumns: number,
  widthOf: (index: number) => number,
  availablePx: number,
) {
  let to = clamp(count - scrollColumns, Math.min(1, count), count);
  let from = to;
  let usedPx = 0;
  for (; from > 0 && usedPx + widthOf(from - 1) <= availablePx; from--) usedPx += widthOf(from - 1);
  for (; from === 0 && to < count && usedPx + widthOf(to) <= availablePx; to++)
    usedPx += widthOf(to);
  const xs = [0];
  for (let index = from; index < to; index++) xs.push((xs.at(-1) ?? 0) + widthOf(index));
  return { from, to, xs };
}

const lastLsnOf = (column: LogColumn): Lsn =>
  column.kind === 'record' ? column.entry.lsn : column.last;

/**
 * Returns the x coordinate of the right edge of the last column whose LSN is at most `lsn`. Returns
 * null if that column is scrolled out of view to the right.
 */
export function lsnRightEdgeX({ columns, from, to, xOf }: LogLayout, lsn: Lsn): number | null {
  const next = columns[to];
  if (next && lastLsnOf(next) <= lsn) return null;
  for (let index = to - 1; index >= from; index--) {
    const column = columns[index];
    if (column && lastLsnOf(column) <= lsn) return xOf(index + 1);
  }
  return xOf(from);
}

/** Returns the y coordinate of the line on which a track's records stand. */
export const trackBaselineY = ({ yOf, rowPx }: LogLayout, row: number): number =>
  Math.round(yOf(row) + rowPx * 0.82) + 0.5;
