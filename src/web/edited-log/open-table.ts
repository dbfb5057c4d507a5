/** Opens a table that is pasted or dropped on another screen as the reader's own log. */
import { isTooLarge, MAX_TABLE_BYTES, parseTable } from '../../analysis/edited-log/table.ts';
import type { AppServices } from '../../app/app.ts';
import { plainState } from '../../lessons/edited-log/log-state.ts';
import { takeTable } from './table-store.ts';

/** Other data can have the shape of a log, so the text must also use one of these names. */
const LOG_NAMES = /\b(LSNs?|[ABC][12]|SN\d+|(node|segment)s?\d*)\b/i;
/** A SQL table may well have a column named node or segment, so those do not stop an import. */
const ONLY_LOG_NAMES = /\bLSNs?\b|\bA1\b.*\bC2\b/is;
const LSN_HEADER = /^\W{0,9}LSN\b.*[\r\n]/im;
/** The start of each layout, which identifies a log even if it has a mistake further down. */
const LOG_STARTS = [
  /\bLSN\b.{0,40}\bA1\W+A2\W+B1\b/i,
  /^\W{0,9}LSN[ \t:,;|]+\d+[ \t,;|]+\d/im,
  /^\W{0,9}A1: *\d.*[\r\n]\W{0,9}A2:/im,
];

/**
 * Returns false, and does nothing, if the text is not meant as a log. `canImport` is true if the
 * text could also become a SQL table, which a column named LSN must not prevent.
 */
export async function openTable(
  { lessons, store }: Pick<AppServices, 'lessons' | 'store'>,
  text: string,
  { canImport = false } = {},
): Promise<boolean> {
  const start = text.slice(0, MAX_TABLE_BYTES);
  if (!(canImport ? ONLY_LOG_NAMES : LOG_NAMES).test(start)) return false;
  const table = parseTable(text);
  if (!table.ok && (isTooLarge(text) || !LOG_STARTS.some((pattern) => pattern.test(text)))) {
    if (canImport || !LSN_HEADER.test(start)) return false;
    store.getState().toast(`The table is not a valid log. ${table.problem}`, { tone: 'problem' });
    return true;
  }
  await lessons.log.edit(table.ok ? plainState(table.value.log) : undefined);
  // The user may have opened another screen while this one was loading.
  const editor = store.getState().lesson === 'log' && lessons.log.editor();
  if (editor) takeTable(editor, text);
  return true;
}
