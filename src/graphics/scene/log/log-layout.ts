import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { knownVdl } from '../../../status/components/durable-lsn.ts';
import { layoutCluster } from '../cluster/layout/layout.ts';
import type { ClusterLayout, NodePlace } from '../cluster/layout/types.ts';
import { bottom, clamp, rect } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { buildLogColumns, type LogColumn } from './columns.ts';
import { buildLogTracks, type LogTrack, segmentsCompleteTo } from './tracks.ts';

/** The redo records of the user's own write. */
export interface MarkedWrite {
  readonly label: string;
  readonly lsns: readonly number[];
}

export interface LogDisplayOptions {
  readonly marked?: MarkedWrite | null;
  readonly group: number | 'all';
  /** The LSNs of the selected record and the hovered record, or null if there is none. */
  readonly selected: number | null;
  readonly hovered: number | null;
  /** The column width, or null to use the default for the viewport. */
  readonly columnPx: number | null;
  /** The scroll position, as the number of latest columns hidden past the right edge. */
  readonly scrollColumns: number;
  readonly cursor: { readonly row: number; readonly column: number } | null;
}

export const MIN_COLUMN_PX = 6;
export const MAX_COLUMN_PX = 56;
/** A wide picture has space for each column's LSN. */
const DEFAULT_COLUMN_PX = { narrow: 17, wide: 34 };
/** The space for a line after the latest record. */
export const END_SPACE_PX = 8;
/** The width of an annulled range of unused LSNs, in record columns. */
const ANNULLED_RANGE_COLUMNS = 3;
const NUMBERED_COLUMN_PX = { min: 34, max: 72 };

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
  /** The bands and rows, which are those of the cluster picture. */
  readonly cluster: ClusterLayout;
  /** The place of each track. */
  readonly rows: readonly NodePlace[];
  /** `left` and `right` are the ends of the logs, and `top` and `bottom` the edges of the bands. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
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
}

function layoutTracks(view: ClusterView, tracks: readonly LogTrack[], size: PictureSize) {
  const zones = view.zones.map(({ az }) => ({
    az,
    instances: [],
    nodes: tracks.filter((track) => track.az === az).map(({ name }) => name),
  }));
  const marginPx = size.widthPx < 700 ? 4 : 12;
  return layoutCluster(
    {
      zones,
      writerId: null,
      openedId: null,
      pinnedId: null,
      hasClient: false,
      hasCount: false,
      pageSubjects: [],
      hasRestoredVolume: false,
      hasValues: false,
      segmentCount: 0,
      disk: 'nothing',
      hasSegmentPages: false,
      hasSpans: true,
      columnCount: null,
      isLogOnly: true,
    },
    rect(marginPx, 2, size.widthPx - 2 * marginPx, size.heightPx - 6),
  );
}

export function planLogLayout(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  size: PictureSize,
): LogLayout {
  const groups = view.groups.filter(({ id }) => options.group === 'all' || id === options.group);
  const tracks = buildLogTracks(view, groups);
  const columns = buildLogColumns(entries, options.group, view);
  const plain = layoutTracks(view, tracks, size);
  const { left, right } = plain.columns;
  const availablePx = right - left - END_SPACE_PX;
  // The caption names a record that holds back the VDL, so its LSN must be on the axis.
  const spreadPx = view.volume.blockingRecord ? spreadColumnPx(columns, availablePx) : null;
  const columnPx =
    options.columnPx ?? spreadPx ?? DEFAULT_COLUMN_PX[plain.isNarrow ? 'narrow' : 'wide'];
  const widthOf = (index: number): number => columnPx * spanOf(columns[index]);
  const { from, to, xs } = fitColumns(columns.length, options.scrollColumns, widthOf, availablePx);
  const count = (xs.at(-1) ?? 0) / columnPx;
  const cluster = {
    ...plain,
    columns: { left, right, firstX: left + columnPx / 2, pitch: columnPx, count },
  };
  const rows = [...cluster.nodes.values()].map((place) => ({
    ...place,
    magnifier: null,
    record: { ...place.record, w: Math.round(Math.min(columnPx * 0.56, place.record.h * 0.7, 17)) },
  }));
  const lsn = knownVdl(view);
  return {
    ...{ view, options, groups, tracks, columns, from, to, columnPx, cluster, rows },
    ...{ widthPx: size.widthPx, heightPx: size.heightPx, left, right },
    top: cluster.bands.y,
    bottom: bottom(cluster.bands),
    durable:
      lsn === null ? null : { lsn, completeSegments: segmentsCompleteTo(lsn, groups, entries) },
    xOf: (column) => left + (xs[column - from] ?? 0),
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

export const lastLsnOf = (column: LogColumn): Lsn =>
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
