import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../status/components/machines.ts';
import { clamp } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { NARROW_PX } from '../drawing/sheets.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { columnsOf, type LogColumn } from './columns.ts';
import { completeTo, type Ruler, rulersOf } from './rulers.ts';

/** How the log is looked at. */
export interface LogDisplayOptions {
  readonly group: number | 'all';
  /** The record selected, and the one pointed at; null for none. */
  readonly selected: number | null;
  readonly hovered: number | null;
  /** Null lets the picture choose. */
  readonly columnPx: number | null;
  /** How many of the newest columns lie off to the right. */
  readonly back: number;
  readonly cursor: { readonly row: number; readonly column: number } | null;
}

export const MIN_COLUMN_PX = 6;
export const MAX_COLUMN_PX = 40;
/** Below this, capsules and figures take less room. */
const LOW_PX = 340;
/** LSNs that nobody was given take the room of so many records. */
const ANNULLED_RANGE_COLUMNS = 3;
const ZONES_APART_PX = 8;

/** Where everything of the log stands. */
export interface LogPlan extends PictureSize {
  readonly view: ClusterView;
  readonly options: LogDisplayOptions;
  readonly groups: readonly GroupView[];
  readonly rulers: readonly Ruler[];
  /** All columns, oldest first, and which of them are in the picture. */
  readonly columns: readonly LogColumn[];
  readonly from: number;
  readonly to: number;
  readonly columnPx: number;
  readonly narrow: boolean;
  /** The ends of the rulers, and of the zones that they lie in. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly rowPx: number;
  /** What is safe, and who has all of that in each group; null while a new writer has to find out. */
  readonly safe: {
    readonly lsn: Lsn;
    readonly completeSegments: readonly (readonly SegmentView[])[];
  } | null;
  /** Where a column begins. */
  xOf(column: number): number;
  /** Where the room of a ruler begins. */
  yOf(row: number): number;
}

export function logPlan(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  { widthPx, heightPx }: PictureSize,
): LogPlan {
  const groups = view.groups.filter(({ id }) => options.group === 'all' || id === options.group);
  const rulers = rulersOf(groups);
  const columns = columnsOf(entries, options.group, view);
  const narrow = widthPx < NARROW_PX;
  const [left, right] = narrow ? [44, widthPx - 10] : [92, widthPx - 36];
  const columnPx = options.columnPx ?? (narrow ? 16 : 24);
  const widthOf = (at: number): number =>
    columnPx * (columns[at]?.kind === 'cancelled' ? ANNULLED_RANGE_COLUMNS : 1);
  // The newest record leaves room for a sign of power.
  const { from, to, xs } = fitted(columns.length, options.back, widthOf, right - left - 44);
  const top = heightPx < LOW_PX ? 34 : clamp(heightPx * 0.15, 56, 100);
  const bottom = heightPx - (heightPx < LOW_PX ? 26 : 42);
  const zones = [...new Set(rulers.map(({ az }) => az))];
  const rowPx = Math.max(4, (bottom - top - (zones.length - 1) * ZONES_APART_PX) / rulers.length);
  const recovery = findRecoveringInstance(view)?.recovery;
  const lsn = recovery ? recovery.vdl : view.volume.vdl;
  return {
    ...{ view, options, groups, rulers, columns, from, to, columnPx, narrow },
    ...{ widthPx, heightPx, left, right, top, bottom, rowPx },
    safe: lsn === null ? null : { lsn, completeSegments: completeTo(lsn, groups, entries) },
    xOf: (column) => left + (xs[column - from] ?? 0),
    yOf: (row) => top + row * rowPx + zones.indexOf(rulers[row]?.az ?? '') * ZONES_APART_PX,
  };
}

/** The columns that fit, up to so many before the newest, and where each begins. */
function fitted(count: number, back: number, widthOf: (at: number) => number, availablePx: number) {
  let to = clamp(count - back, Math.min(1, count), count);
  let from = to;
  let takenPx = 0;
  for (; from > 0 && takenPx + widthOf(from - 1) <= availablePx; from--)
    takenPx += widthOf(from - 1);
  for (; from === 0 && to < count && takenPx + widthOf(to) <= availablePx; to++)
    takenPx += widthOf(to);
  const xs = [0];
  for (let at = from; at < to; at++) xs.push((xs.at(-1) ?? 0) + widthOf(at));
  return { from, to, xs };
}

const lastIn = (column: LogColumn): Lsn =>
  column.kind === 'record' ? column.entry.lsn : column.last;

/** The right edge of the last column at or below an LSN; null where that lies beyond the picture's end. */
export function edgeOf({ columns, from, to, xOf }: LogPlan, lsn: Lsn): number | null {
  const next = columns[to];
  if (next && lastIn(next) <= lsn) return null;
  for (let at = to - 1; at >= from; at--) {
    const column = columns[at];
    if (column && lastIn(column) <= lsn) return xOf(at + 1);
  }
  return xOf(from);
}

/** The line of a ruler: its records stand on it. */
export const lineY = ({ yOf, rowPx }: LogPlan, row: number): number =>
  Math.round(yOf(row) + rowPx * 0.82) + 0.5;
