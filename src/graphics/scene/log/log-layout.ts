import { cumsum, range, sum } from 'd3-array';
import type { LogCopies } from '../../../analysis/log/model.ts';
import { clamp } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { buildLogColumns, type LogColumn } from './columns.ts';
import { fitStretches } from './fit-stretches.ts';
import { type LogFrame, layoutLogFrame } from './log-frame.ts';

export interface LogDisplayOptions {
  /** The LSNs of the selected record and the hovered record, or null if there is none. */
  readonly selected: number | null;
  readonly hovered: number | null;
  /** The width of a record's column. Without it or a scroll position, the log is fitted. */
  readonly columnPx: number | null;
  /** The scroll position, as the number of latest columns hidden past the right edge. */
  readonly scrollColumns: number;
  /** Overrides the scroll position with the LSN at the right edge, which new records do not move. */
  readonly anchorLsn?: Lsn | undefined;
  readonly cursor: { readonly row: number; readonly lsn: Lsn } | null;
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

export interface LogLayout extends LogCopies, LogFrame {
  readonly options: LogDisplayOptions;
  /** True if the columns are the stretches of the whole log, instead of single records. */
  readonly isFitted: boolean;
  /** All columns, oldest first. Those from `from` up to but excluding `to` are visible. */
  readonly columns: readonly LogColumn[];
  readonly from: number;
  readonly to: number;
  /** The width of a record's column, which a fitted log gets when it is opened. */
  readonly columnPx: number;
  /** Returns the left edge of a column. */
  xOf(column: number): number;
}

export function planLogLayout(
  copies: LogCopies,
  options: LogDisplayOptions,
  size: PictureSize,
): LogLayout {
  const frame = layoutLogFrame(copies, size);
  const columnPx = DEFAULT_COLUMN_PX[frame.cluster.isNarrow ? 'narrow' : 'wide'];
  const isFitted = options.columnPx === null && !options.scrollColumns && !copies.isWorkedExample;
  const common = { ...copies, ...frame, options, isFitted, columnPx };
  if (!isFitted) return layoutRecords(common);
  const xs = fitStretches(copies, frame.right - frame.left, frame.isPhone);
  const columns = copies.stretches.map((stretch): LogColumn => {
    const { first, last } = stretch;
    return { kind: 'stretch', stretch, first, last };
  });
  const xOf = (column: number): number => Math.round(frame.left + (xs[column] ?? 0));
  return { ...common, columns, from: 0, to: columns.length, xOf };
}

function layoutRecords(common: Omit<LogLayout, 'columns' | 'from' | 'to' | 'xOf'>): LogLayout {
  const { view, entries, group, options, left, right } = common;
  const columns = buildLogColumns(entries, group, view);
  const availablePx = right - left - END_SPACE_PX;
  // The caption names a record that holds back the VDL, so its LSN must be on the axis.
  const spreadPx = view.volume.blockingRecord ? spreadColumnPx(columns, availablePx) : null;
  const columnPx = options.columnPx ?? spreadPx ?? common.columnPx;
  const widthOf = (index: number): number => columnPx * spanOf(columns[index]);
  const { anchorLsn, scrollColumns } = options;
  const scroll = anchorLsn === undefined ? scrollColumns : countColumnsAfter(columns, anchorLsn);
  const { from, to, xs } = fitColumns(columns.length, scroll, widthOf, availablePx);
  const count = (xs.at(-1) ?? 0) / columnPx;
  const cluster = {
    ...common.cluster,
    columns: { left, right, firstX: left + columnPx / 2, pitch: columnPx, count },
  };
  const rows = common.rows.map((place) => ({
    ...place,
    record: { ...place.record, w: Math.round(Math.min(columnPx * 0.56, place.record.h * 0.7, 17)) },
  }));
  const xOf = (column: number): number => left + (xs[column - from] ?? 0);
  return { ...common, columns, from, to, columnPx, cluster, rows, xOf };
}

const spanOf = (column: LogColumn | undefined): number =>
  column?.kind === 'cancelled' ? ANNULLED_RANGE_COLUMNS : 1;

/** Returns a column width that shows the whole log with labels, or null if the log is too long. */
function spreadColumnPx(columns: readonly LogColumn[], availablePx: number): number | null {
  const px = Math.floor(availablePx / sum(columns, spanOf));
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
  return { from, to, xs: [0, ...cumsum(range(from, to), widthOf)] };
}

export const lastLsnOf = (column: LogColumn): Lsn =>
  column.kind === 'record' ? column.entry.lsn : column.last;

export const firstLsnOf = (column: LogColumn): Lsn =>
  column.kind === 'record' ? column.entry.lsn : column.first;

export const countColumnsAfter = (columns: readonly LogColumn[], lsn: Lsn): number =>
  columns.length - 1 - columns.findLastIndex((column) => firstLsnOf(column) <= lsn);

/** Returns the index of the column that includes an LSN, or -1. */
export const findColumn = ({ columns }: LogLayout, lsn: Lsn | null | undefined): number =>
  lsn ? columns.findLastIndex((each) => firstLsnOf(each) <= lsn && lsn <= lastLsnOf(each)) : -1;

/** Returns the right edge of the last visible column whose LSN is at most `lsn`. */
export function lsnX({ columns, from, to, xOf }: LogLayout, lsn: Lsn): number {
  for (let index = to - 1; index >= from; index--) {
    const column = columns[index];
    if (column && lastLsnOf(column) <= lsn) return xOf(index + 1);
  }
  return xOf(from);
}

/** Returns `lsnX`, or null if that place is out of view. */
export function visibleLsnX(layout: LogLayout, lsn: Lsn): number | null {
  const { columns, from, to, isFitted, stretches } = layout;
  const [before, next] = [columns[from - 1], columns[to]];
  const older = isFitted ? undefined : stretches.findLast(({ kind }) => kind === 'older');
  const minLsn = before ? lastLsnOf(before) : (older?.last ?? 0);
  return lsn < minLsn || (next && lastLsnOf(next) <= lsn) ? null : lsnX(layout, lsn);
}
