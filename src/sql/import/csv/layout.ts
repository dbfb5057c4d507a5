/** Extracts the table from a file's records, and reports every line and column that it skips. */

import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { formatCount, plural } from '../../../text/format.ts';
import { isMissing } from './cell-kind.ts';
import { chooseTableStart, commonWidth, repeatsHeader } from './header.ts';
import { type CsvRecord, filledCells, isFilled, textAt, usedWidth } from './records.ts';
import { formatSome, type Report } from './report.ts';
import { dropSummaryRows } from './summary-rows.ts';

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
 * Returns the rows that were commented out, such as `#XX,Exton`. They could also be data, which is
 * likelier if the file has no other comments or if most rows start with `#`.
 */
function chooseCommentedRows(rows: readonly CsvRecord[], hasComments: boolean, report: Report) {
  const marked = rows.filter(
    ({ cells: [first] }) =>
      first?.text.startsWith('#') && first.form !== 'quoted' && !isMissing(first.text),
  );
  if (marked.length === 0 || marked.length === rows.length) return [];
  const readings = [
    { value: 'keep', label: 'Read as data', outcome: 'Such lines were read as data.', result: [] },
    {
      value: 'skip',
      label: 'Skip as comments',
      outcome: 'Such lines were skipped as comments.',
      result: marked,
    },
  ];
  return report.choose(
    'comments',
    `Line ${marked[0]?.line} starts with “#”.`,
    hasComments && 2 * marked.length <= rows.length ? readings.toReversed() : readings,
  );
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
  report.addLines('Title lines skipped', records.slice(0, index));
  const body = skip(
    records.slice(header ? index + 1 : index),
    (each) => header !== null && repeatsHeader(each, header),
    'Repeated headers skipped',
    report,
  );
  for (const row of chooseCommentedRows(body, comments.size > 0, report)) comments.add(row);
  report.addLines(
    'Comments skipped',
    content.filter((each) => comments.has(each)),
  );
  const rows = dropSummaryRows(
    body.filter((each) => !comments.has(each)),
    hasHeader,
    report,
  );
  const problem = checkWidths(header, rows, report);
  if (problem !== null) return err(problem);
  if (rows.length === 0) report.addFact('Rows', 'None: the file has only a header');
  return ok({ header, rows, columns: findUsedColumns(header ? [header, ...rows] : rows, report) });
}
