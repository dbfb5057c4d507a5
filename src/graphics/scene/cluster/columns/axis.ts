/** Places the LSN columns, which scroll. A record that shows a value is wider. */

import { cumsum, sum } from 'd3-array';
import { easeCubicInOut } from 'd3-ease';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { Lsn, Micros } from '../../drawing/view-types.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { isDurableIn } from '../marks.ts';
import { measureColumns, type Word } from './widths.ts';

const SCROLL_SECONDS = 0.4;

/** The columns' positions at one moment. */
export interface Axis {
  readonly lsns: readonly Lsn[];
  readonly xs: readonly number[];
  /** The index of the first column that is fully in view, and shows one record. */
  readonly first: number;
  /** The number of columns, from the oldest, that are durable. */
  readonly durableCount?: number;
  /** Each column's width, in units of the layout's pitch. The default is 1. */
  readonly widths?: readonly number[];
  readonly words?: readonly Word[];
  /** The followed record, which is one of `words`. */
  readonly wide?: Word | undefined;
  readonly countIndex?: number | undefined;
  /** The followed record, if it keeps its value after a page has absorbed it. */
  readonly stayingLsn?: Lsn | undefined;
}

/** The log of one node, on the columns that all logs share. */
export interface LogRow {
  readonly place: NodePlace;
  readonly axis: Axis;
  readonly layout: ClusterLayout;
}

/** Returns how far a short animation has come. `seconds` is its duration in wall-clock time. */
export const progressSince = (atUs: Micros, seconds: number, display: FrameDisplay): number =>
  display.isPlaying && !display.reducedMotion
    ? clamp((display.shownUs - atUs) / (display.rateUs * seconds), 0, 1)
    : 1;

/** Returns by how many pitches the log has yet to scroll, to make space for its newest records. */
export function pendingScroll(log: LogModel, layout: ClusterLayout, display: FrameDisplay): number {
  const shares = log.columns.map(({ issuedUs }) =>
    issuedUs === null ? 0 : 1 - easeCubicInOut(progressSince(issuedUs, SCROLL_SECONDS, display)),
  );
  if (shares.every((share) => share === 0)) return 0;
  const { widths, retired } = measureColumns(log, layout);
  const pending = sum(widths, (width, k) => width * (shares[k] ?? 0));
  return retired ? pending : clamp(sum(widths) - layout.columns.count, 0, pending);
}

/** The last column ends at most `count` pitches from the start of the log. */
export function placeAxis(
  log: LogModel,
  layout: ClusterLayout,
  scroll: number,
  count = layout.columns.count,
): Axis {
  const { columns, valueRecord } = log;
  const { firstX, pitch } = layout.columns;
  const { widths: measured, words, retired, countIndex } = measureColumns(log, layout, count);
  // The oldest value gives up its width as the newest scrolls in, so that no mark jumps.
  const isWordArriving = words.at(-1)?.index === columns.length - 1;
  const keptShare = isWordArriving ? Math.min(1, scroll / (measured.at(-1) ?? 1)) : 0;
  const widths = measured.map((width, k) =>
    Math.min(count, k === retired?.index ? width + retired.width * keptShare : width),
  );
  const starts = [0, ...cumsum(widths)];
  const startOf = (k = 0): number => starts[k] ?? 0;
  const wide = words.find(({ index }) => columns[index]?.lsn === valueRecord?.lsn);
  const newest = startOf(columns.length) - count - scroll;
  const pinned = Math.max(
    startOf(words[0]?.index) - 1,
    startOf((words.at(-1)?.index ?? 0) + 1) - count,
  );
  const offset = Math.max(0, wide && valueRecord?.isPinned ? Math.min(newest, pinned) : newest);
  return {
    lsns: columns.map(({ lsn }) => lsn),
    xs: widths.map((width, k) => firstX + (startOf(k) + (width - 1) / 2 - offset) * pitch),
    first: starts.findIndex((start, k) => start > offset - 1e-6 && k > (countIndex ?? -1)),
    durableCount: columns.filter(({ lsn }) => isDurableIn(log, lsn)).length,
    widths,
    words,
    wide,
    countIndex,
    stayingLsn: valueRecord?.staysInLog ? valueRecord.lsn : undefined,
  };
}

/** Returns how much wider column `k` is than the layout's pitch. */
export const extraWidthPx = ({ widths }: Axis, { columns }: ClusterLayout, k: number): number =>
  ((widths?.[k] ?? 1) - 1) * columns.pitch;

export const wordAt = ({ words }: Axis, k: number): Word | undefined =>
  words?.find(({ index }) => index === k);

/** A column fades as it scrolls past either end of the log. */
export function columnOpacity(axis: Axis, layout: ClusterLayout, k: number): number {
  const { firstX, pitch, count } = layout.columns;
  if (axis.widths?.[k] === 0) return 0;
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
