/** Places the LSN columns, which scroll. The record with the followed value takes several. */

import { easeCubicInOut } from 'd3-ease';
import type { LogModel } from '../../../../analysis/cluster-model/model.ts';
import type { RowValue } from '../../../../analysis/history/row/row-value.ts';
import { graphemes } from '../../../../text/graphemes.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { Lsn, Micros } from '../../drawing/view-types.ts';
import type { FrameDisplay } from '../display.ts';
import { WHOLE_LOG_EXTRA_COLUMNS } from '../layout/nodes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { isDurableIn } from '../marks.ts';
import { recordText } from '../values/word.ts';

const SCROLL_SECONDS = 0.4;

/** The columns' positions at one moment. */
export interface Axis {
  readonly lsns: readonly Lsn[];
  readonly xs: readonly number[];
  /** The index of the first column that is fully in view. */
  readonly first: number;
  /** The number of columns, from the oldest, that are durable. */
  readonly durableCount?: number;
  /** The column that shows a value, and the number of further columns' widths that it takes. */
  readonly wide?: {
    readonly index: number;
    readonly extra: number;
    /** The width that the record needs. */
    readonly px: number;
    readonly value: RowValue;
  } | null;
}

/** Returns how far a short animation has come. `seconds` is its duration in wall-clock time. */
export const progressSince = (atUs: Micros, seconds: number, display: FrameDisplay): number =>
  display.isPlaying && !display.reducedMotion
    ? clamp((display.shownUs - atUs) / (display.rateUs * seconds), 0, 1)
    : 1;

/** Layout has no font metrics. Emoji and East Asian characters are twice as wide as others. */
const estimateWidthPx = (text: string): number =>
  graphemes(text).reduce((px, each) => px + (each < '\u1100' ? 7.5 : 15), 21);

function wideColumn({ columns, valueRecord, isWhole }: LogModel, layout: ClusterLayout) {
  const { pitch, count } = layout.columns;
  const index = columns.findIndex(({ lsn }) => lsn === valueRecord?.lsn);
  if (!valueRecord || index < 0 || pitch <= 0) return null;
  const { value } = valueRecord;
  const px = Math.max(estimateWidthPx(recordText(value)) + (layout.isNarrow ? 0 : 10), 48);
  const maxExtra = isWhole
    ? WHOLE_LOG_EXTRA_COLUMNS
    : Math.min(6, count - (valueRecord.isPinned ? 1 : 2));
  return { index, value, px, extra: clamp(Math.ceil(px / pitch) - 1, 0, maxExtra) };
}

/** Returns by how many columns the log has yet to scroll, to make space for its newest records. */
export function pendingScroll(log: LogModel, layout: ClusterLayout, display: FrameDisplay): number {
  const { columns } = log;
  const { index, extra = 0 } = wideColumn(log, layout) ?? {};
  let pending = 0;
  columns.forEach(({ issuedUs }, k) => {
    if (issuedUs === null) return;
    const left = 1 - easeCubicInOut(progressSince(issuedUs, SCROLL_SECONDS, display));
    pending += k === index ? left * (1 + extra) : left;
  });
  return clamp(pending, 0, Math.max(0, columns.length + extra - layout.columns.count));
}

export function placeAxis(log: LogModel, layout: ClusterLayout, scroll: number): Axis {
  const { columns, valueRecord } = log;
  const { firstX, pitch, count } = layout.columns;
  const wide = wideColumn(log, layout);
  const { index = Infinity, extra = 0 } = wide ?? {};
  const newest = Math.max(0, columns.length + extra - count) - scroll;
  const before = Math.min(1, count - extra - 1);
  const offset = valueRecord?.isPinned ? Math.min(newest, Math.max(0, index - before)) : newest;
  const shift = (k: number): number => (k < index ? 0 : k === index ? extra / 2 : extra);
  return {
    lsns: columns.map(({ lsn }) => lsn),
    xs: columns.map((_, k) => firstX + (k + shift(k) - offset) * pitch),
    first: Math.ceil(offset <= index ? offset : Math.max(index + 1, offset - extra)),
    durableCount: columns.filter(({ lsn }) => isDurableIn(log, lsn)).length,
    wide,
  };
}

/** Returns how much wider column `k` is than the others. */
export const extraWidthPx = ({ wide }: Axis, { columns }: ClusterLayout, k: number): number =>
  k === wide?.index ? wide.extra * columns.pitch : 0;

/** A column fades as it scrolls past either end of the log. */
export function columnOpacity(axis: Axis, layout: ClusterLayout, k: number): number {
  const { firstX, pitch, count } = layout.columns;
  const x = axis.xs[k] ?? 0;
  const insidePx = Math.min(x - firstX, firstX + (count - 1) * pitch - x);
  return clamp(1 + (2 * insidePx - extraWidthPx(axis, layout, k)) / pitch + 1e-6, 0, 1);
}

/** Returns the x coordinate between `lsn` and the next column. */
export function boundaryX(axis: Axis, layout: ClusterLayout, lsn: Lsn): number {
  const { firstX, pitch, left, right } = layout.columns;
  const k = axis.lsns.findLastIndex((each) => each <= lsn);
  const [at, side] = k < 0 ? [0, -1] : [k, 1];
  const x = (axis.xs[at] ?? firstX) + (side * (pitch + extraWidthPx(axis, layout, at))) / 2;
  return clamp(x, left, right);
}
