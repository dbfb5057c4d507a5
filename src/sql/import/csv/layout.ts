/** Extracts the table from a file's records, and reports every line and column that it skips. */

import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatCount, plural } from '../../../text/format.ts';
import { isMissing } from './cell-kind.ts';
import { chooseTableStart, commonWidth, repeatsHeader } from './header.ts';
import { type CsvRecord, filledCells, isFilled, textAt, usedWidth } from './records.ts';
import { formatSome, type Report } from './report.ts';
import { findSummaryRows } from './summary-rows.ts';
import { dropSuspects, type Suspects } from './suspect-rows.ts';

export interface Layout {
  readonly header: CsvRecord | null;
  readonly rows: readonly CsvRecord[];
  /** The positions of the columns that have a name or a value. */
  readonly columns: readonly number[];
}

/** A piece of the horizontal rule that database clients print. */
const DECORATION = /^[-=+:]{3,}$/;

const isDecoration = ({ cells }: CsvRecord): boolean =>
  cells.every((cell) => !isFilled(cell) || (cell.form !== 'quoted' && DECORATION.test(cell.text)));

/** A line that starts with `#` is data if it has the table's width, as in `#ff0000,red`. */
function isComment(record: CsvRecord, width: number): boolean {
  const [first] = record.cells;
  if (!first?.text.startsWith('#') || first.form === 'quoted') return false;
  if (!/^#+ /.test(first.text)) return record.cells.length === 1 && width > 1;
  return record.cells.length !== width || filledCells(record).length === 1;
}

/**
 * Suspects the rows that look commented out, such as `#XX,Exton`. They are likelier data if the file
 * has no other comments or if most rows start with `#`.
 */
function findCommentedRows(rows: readonly CsvRecord[], hasComments: boolean): Suspects {
  const marked = rows.filter(
    ({ cells: [first] }) =>
      first?.text.startsWith('#') && first.form !== 'quoted' && !isMissing(first.text),
  );
  return {
    id: 'commented-rows',
    description: 'comments',
    rows: marked.length === rows.length ? [] : marked,
    isLikelyData: !hasComments || 2 * marked.length > rows.length,
  };
}

/** Suspects the titles, comments, repeated headers and summaries among the lines of a table. */
function findSuspects(
  lines: readonly CsvRecord[],
  header: CsvRecord | null,
  titles: readonly CsvRecord[],
  comments: ReadonlySet<CsvRecord>,
): readonly Suspects[] {
  const groups: Suspects[] = [];
  let rest = lines;
  const add = (suspects: Suspects): void => {
    const rows = new Set(suspects.rows);
    groups.push(suspects);
    rest = rest.filter((each) => !rows.has(each));
  };
  const addCertain = (id: string, matches: (record: CsvRecord) => boolean): void =>
    add({ id, description: id, rows: rest.filter(matches), isCertain: true });
  addCertain('titles', (each) => titles.includes(each));
  addCertain('comments', (each) => comments.has(each));
  addCertain('repeated headers', (each) => header !== null && repeatsHeader(each, header));
  add(findCommentedRows(rest, comments.size > 0));
  return [...groups, ...findSummaryRows(rest, header !== null)];
}

/** Removes the records that match and reports their lines. */
function skip(
  records: readonly CsvRecord[],
  matches: (record: CsvRecord) => boolean,
  label: string,
  report: Report,
): readonly CsvRecord[] {
  const kept: CsvRecord[] = [];
  const skipped: CsvRecord[] = [];
  for (const record of records) (matches(record) ? skipped : kept).push(record);
  report.addLines(label, skipped);
  return kept;
}

/** Returns a message if a row has too many cells. Reports rows that have too few. */
function checkWidths(header: CsvRecord | null, rows: readonly CsvRecord[], report: Report) {
  const rowWidth = commonWidth(rows);
  const width = header?.cells.length ?? rowWidth;
  const overlong = rows.find((row) => usedWidth(row) > width);
  if (overlong) {
    const reference = header ? `the header on line ${header.line} has` : 'most lines have';
    return `Line ${overlong.line} has ${formatCount(usedWidth(overlong), 'cell')}, but ${reference} ${width}. Put quotes (") around values that contain the separator, and keep one table per file.`;
  }
  const namedWidth = header ? usedWidth(header) : width;
  const short = rows.filter(({ cells }) => cells.length < namedWidth);
  report.addLines('Too few cells (filled with NULL)', short);
  // An unquoted separator shifts the rest of its row, which an empty last cell would hide.
  const long = rows.filter(({ cells }) => cells.length > width);
  report.addLines('Extra empty cells (ignored)', long);
  return null;
}

function findUsedColumns(records: readonly CsvRecord[], report: Report): readonly number[] {
  const isUsed: boolean[] = [];
  for (const { cells } of records)
    for (const [column, cell] of cells.entries()) isUsed[column] ||= isFilled(cell);
  const width = records[0]?.cells.length ?? 0;
  const empty = isUsed.flatMap((used, column) => (used || column >= width ? [] : [column + 1]));
  if (empty.length > 0)
    report.addFact(
      'Empty columns skipped',
      `${plural(empty.length, 'Column')} ${formatSome(empty)}`,
    );
  return isUsed.flatMap((used, column) => (used ? [column] : []));
}

export function findLayout(
  all: readonly CsvRecord[],
  fenceLines: ReadonlySet<number>,
  report: Report,
): Result<Layout> {
  const isEmpty = ({ cells }: CsvRecord) => !cells.some(isFilled);
  const filled = skip(all, isEmpty, 'Empty lines skipped', report);
  const isDivider = (record: CsvRecord) => fenceLines.has(record.line) || isDecoration(record);
  const content = skip(filled, isDivider, 'Divider lines skipped', report);
  const width = commonWidth(content.filter((each) => !textAt(each, 0).startsWith('# ')));
  const comments = new Set(content.filter((each) => isComment(each, width)));
  const records = content.filter((each) => !comments.has(each));
  if (records.length === 0) return err('The file has no header and no rows.');

  const { index, hasHeader } = chooseTableStart(records, report);
  const header = (hasHeader && records[index]) || null;
  report.addFact('Header', header ? `Line ${header.line}` : 'None');
  // Without a header, nothing marks where the table starts, so a title could be its first row.
  const firstLine = header ? header.line + 1 : (records[0]?.line ?? 0);
  const isAbove = (each: CsvRecord) => each !== header && each.line < firstLine;
  const lines = skip(content, isAbove, 'Lines above the table skipped', report).filter(
    (each) => each !== header,
  );
  const suspects = findSuspects(lines, header, records.slice(0, index), comments);
  const rows = dropSuspects(lines, header, suspects, report);
  const problem = checkWidths(header, rows, report);
  if (problem !== null) return err(problem);
  if (rows.length === 0) report.addFact('Rows', 'None: the file has only a header');
  return ok({ header, rows, columns: findUsedColumns(header ? [header, ...rows] : rows, report) });
}
