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
}

/** Layout has no font metrics. Emoji and East Asian characters are twice as wide as others. */
export const textPx = (value: RowValue): number =>
  sum(graphemes(recordText(value)), (each) => (each < '\u1100' ? 7.5 : 15));

/** Returns the width of a short value in a history. A wide log leaves space for earlier marks. */
export function shortWordPx({ columns: { pitch, count, cededPx = 0 } }: ClusterLayout): number {
  const { min, max } = SHORT_WORD_PX;
  const logPx = pitch * count + cededPx;
  const wordCount = clamp(Math.floor(logPx / (min + 8)), 2, MAX_WORDS);
  return Math.floor(
    clamp(Math.max(logPx / (wordCount + 0.7), Math.min(64, logPx / wordCount)), min, max),
  );
}

function sizeWord(value: RowValue, log: LogModel, layout: ClusterLayout) {
  const { pitch, count } = layout.columns;
  const neededPx = Math.max(textPx(value) + (layout.isNarrow ? 21 : 31), SHORT_WORD_PX.min);
  if (log.isHistory) {
    const px = Math.max(shortWordPx(layout), textPx(value) > SHORT_TEXT_PX ? neededPx - 10 : 0);
    return { px, width: Math.min(px / pitch, count, 7) };
  }
  const maxWidth = log.isWhole
    ? WHOLE_LOG_EXTRA_COLUMNS + 1
    : Math.min(7, count - (log.valueRecord?.isPinned ? 0 : 1));
  return { px: neededPx, width: clamp(Math.ceil(neededPx / pitch), 1, maxWidth) };
}

/** The followed record always shows its value. Others do, newest first, while they stay in view. */
export function measureColumns(log: LogModel, layout: ClusterLayout): ColumnWidths {
  const { columns, valueRecord, isCompact } = log;
  const { pitch, count } = layout.columns;
  const markWidth = isCompact ? Math.min(1, SLIM_MARK_PX / pitch) : 1;
  const widths = columns.map(() => markWidth);
  const words: Word[] = [];
  if (pitch <= 0) return { widths, words };
  const followed = columns.findIndex(({ lsn }) => lsn === valueRecord?.lsn);
  if (valueRecord && followed >= 0) {
    const { px, width } = sizeWord(valueRecord.value, log, layout);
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
