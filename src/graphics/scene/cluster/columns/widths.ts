/** Chooses the records that show their value, and gives each column its width. */
import { sum } from 'd3-array';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import type { RowValue } from '../../../../analysis/requests/row/row-value.ts';
import { graphemes } from '../../../../text/graphemes.ts';
import { clamp } from '../../drawing/geometry.ts';
import { WHOLE_LOG_EXTRA_COLUMNS } from '../layout/nodes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { MAX_WORDS, recordText } from '../values/word.ts';

/** In a history, short values share one width, so that each write moves the log equally far. */
const SHORT_WORD_PX = { min: 48, max: 84 };
const SHORT_TEXT_PX = 45;
const SLIM_MARK_PX = 13;
/** The width of a count such as “3 more”, and of the “…” that replaces it in a narrow log. */
const COUNT_PX = { wide: 56, narrow: 20 };

/** A column that shows a value. */
export interface Word {
  readonly index: number;
  /** The width that the record needs. */
  readonly px: number;
  readonly value: RowValue;
}

export interface ColumnWidths {
  /** In units of the layout's pitch. */
  readonly widths: readonly number[];
  /** From left to right. */
  readonly words: readonly Word[];
  /** The column whose value is the latest one that no longer fits, and the width that it gave up. */
  readonly retired?: { readonly index: number; readonly width: number };
  /** The column that counts the records up to itself. Those before it have no width. */
  readonly countIndex?: number;
}

/** Layout has no font metrics. Emoji and East Asian characters are twice as wide as others. */
export const textPx = (value: RowValue): number =>
  sum(graphemes(recordText(value)), (each) => (each < '\u1100' ? 7.5 : 15));

const countPx = (logPx: number): number => COUNT_PX[logPx < 150 ? 'narrow' : 'wide'];

/** Returns the width of a short value in a history, which leaves space for the count of older ones. */
export function shortWordPx({ columns: { pitch, count, cededPx = 0 } }: ClusterLayout): number {
  const { min, max } = SHORT_WORD_PX;
  const logPx = pitch * count + cededPx - countPx(pitch * count);
  const wordCount = clamp(Math.floor(logPx / min), 2, MAX_WORDS);
  return Math.floor(clamp(logPx / wordCount, Math.min(min, Math.max(38, logPx / 2)), max));
}

function sizeWord(value: RowValue, log: LogModel, layout: ClusterLayout, isSubject = false) {
  const { pitch, count } = layout.columns;
  const neededPx = Math.max(textPx(value) + (layout.isNarrow ? 21 : 31), SHORT_WORD_PX.min);
  if (log.isHistory) {
    const isLong = isSubject || textPx(value) > SHORT_TEXT_PX;
    const px = Math.max(shortWordPx(layout), isLong ? neededPx - (layout.isNarrow ? 3 : 8) : 0);
    return { px, width: Math.min(px / pitch, count, 7) };
  }
  const maxWidth = log.isWhole
    ? WHOLE_LOG_EXTRA_COLUMNS + 1
    : Math.min(7, count - (log.valueRecord?.isPinned ? 0 : 1));
  return { px: neededPx, width: clamp(Math.ceil(neededPx / pitch), 1, maxWidth) };
}

/** The followed record always shows its value. Others do, newest first, while they stay in view. */
function fitWords(log: LogModel, layout: ClusterLayout, count: number): ColumnWidths {
  const { columns, valueRecord, isCompact } = log;
  const { pitch } = layout.columns;
  const markWidth = isCompact ? Math.min(1, SLIM_MARK_PX / pitch) : 1;
  const widths = columns.map(() => markWidth);
  const words: Word[] = [];
  if (pitch <= 0) return { widths, words };
  const followed = columns.findIndex(({ lsn }) => lsn === valueRecord?.lsn);
  if (valueRecord && followed >= 0) {
    const { px, width } = sizeWord(valueRecord.value, log, layout, valueRecord.staysInLog);
    widths[followed] = width;
    words.push({ index: followed, px, value: valueRecord.value });
  }
  const lastInView = valueRecord?.isPinned ? followed : columns.length - 1;
  for (const [index, { value }] of [...columns.entries()].reverse()) {
    if (value === undefined || index === followed) continue;
    const { px, width: wanted } = sizeWord(value, log, layout);
    const indexes = [index, ...words.map((word) => word.index)];
    const end = Math.max(...indexes, lastInView) + 1;
    const free = count - sum(widths.with(index, 0).slice(Math.min(...indexes), end));
    // A long value is cut, down to the width of a short one.
    const width = Math.min(wanted, Math.max(free, shortWordPx(layout) / pitch));
    if (words.length === MAX_WORDS || width > free + 1e-9)
      return { widths, words, retired: { index, width: width - markWidth } };
    widths[index] = width;
    words.push({ index, px, value });
    words.sort((a, b) => a.index - b.index);
  }
  return { widths, words };
}

/** In a history, the records that are too old to fit become a count, unless a node lacks one. */
export function measureColumns(
  log: LogModel,
  layout: ClusterLayout,
  count = layout.columns.count,
): ColumnWidths {
  const { pitch } = layout.columns;
  const whole = fitWords(log, layout, count);
  // On a phone, a log with every part of a write has no width for the count.
  if (!whole.retired || (layout.isNarrow && !log.isCompact)) return whole;
  const countWidth = countPx(pitch * layout.columns.count) / pitch;
  const { widths, words, retired } = fitWords(log, layout, count - countWidth);
  const countIndex = (words[0]?.index ?? 0) - 1;
  const older = log.columns.slice(0, (retired?.index ?? 0) + 1);
  if (!retired || retired.index > countIndex || !older.every(({ isSettled }) => isSettled))
    return whole;
  return {
    widths: widths.map((width, k) => (k > countIndex ? width : k === countIndex ? countWidth : 0)),
    words,
    retired: { index: countIndex, width: retired.width + (widths[retired.index] ?? 0) },
    countIndex,
  };
}
