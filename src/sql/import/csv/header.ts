/**
 * Finds where a table starts. The main evidence for a header is text above a column of numbers or
 * dates.
 */
import { max, mode } from 'd3-array';
import { cellKind, columnKind, isMissing, isTyped, isTypedKind } from './cell-kind.ts';
import { type CsvRecord, filledCells, textAt, usedWidth } from './records.ts';
import type { Candidate, Report } from './report.ts';

const MAX_TITLE_RECORDS = 30;
const SAMPLE_RECORDS = 20;
const SAMPLE_COLUMNS = 40;
const COMMON_COLUMN_NAME =
  /^(?:(?:\w+[ _])?(?:id|name)|title|type|code|city|country|e-?mail|description|category|status)$/i;
const YEAR = /^(?:19|20)\d\d$/;
const EMAIL_OR_URL = /^[^\s@]+@\w[\w-]*\.|^https?:\/\//;

export interface TableStart {
  /** The index of the header, or of the first row if there is no header. */
  readonly index: number;
  readonly hasHeader: boolean;
}

const sampleTexts = (record: CsvRecord): readonly string[] =>
  record.cells.slice(0, SAMPLE_COLUMNS).map(({ text }) => text.trim());

const distinctCount = (record: CsvRecord): number =>
  new Set(filledCells(record).map(({ text }) => text)).size;

const recordsBelow = (records: readonly CsvRecord[], index: number): readonly CsvRecord[] =>
  records.slice(index + 1, index + 1 + SAMPLE_RECORDS);

/** Returns the most common number of cells, ignoring lines that have no separator. */
export function commonWidth(records: readonly CsvRecord[]): number {
  const widths = records.map(({ cells }) => cells.length).filter((width) => width > 1);
  return widths.length > 0 ? mode(widths) : 1;
}

/** True if the record starts like a comment or like `Account:,123`. */
const isRemark = (record: CsvRecord): boolean =>
  /^#+ /.test(textAt(record, 0)) ||
  (textAt(record, 0).endsWith(':') &&
    filledCells(record).length === 2 &&
    !textAt(record, 1).endsWith(':'));

export const repeatsHeader = (record: CsvRecord, header: CsvRecord): boolean =>
  header.cells.length > 1 &&
  textAt(record, 0).replace('\ufeff', '') === textAt(header, 0) &&
  record.cells.length === header.cells.length &&
  record.cells.every(
    (_, column) => column === 0 || textAt(record, column) === textAt(header, column),
  );

/**
 * Compares a record with the typed columns below it. Returns how many of its cells differ from
 * their column, like names, and how many match it, like values.
 */
export function compareWithColumns(record: CsvRecord, below: readonly CsvRecord[]) {
  const matches = sampleTexts(record).flatMap((text, column) => {
    const [kind, kindBelow] = [cellKind(text), columnKind(below, column)];
    return kind !== 'missing' && isTypedKind(kindBelow) ? [kind === kindBelow] : [];
  });
  const values = matches.filter(Boolean).length;
  return { names: matches.length - values, values };
}

/** True if a number or date is unlike every value below it, as a year is above amounts or text. */
function isUnlikeColumn(text: string, column: number, below: readonly CsvRecord[]): boolean {
  const values = below.map((row) => textAt(row, column)).filter((value) => !isMissing(value));
  const isAlike = YEAR.test(text) ? (value: string) => /^\d{4}\b/.test(value) : isTyped;
  return values.length > 1 && !values.some(isAlike);
}

/** Judges whether a record is a header. The verdict is certain if no evidence contradicts it. */
function judgeHeader(records: readonly CsvRecord[], index: number) {
  const record = records[index];
  if (record === undefined) return { isHeader: false, isCertain: false };
  const below = recordsBelow(records, index).filter((each) => !repeatsHeader(each, record));
  const texts = sampleTexts(record);
  const typed = texts.filter(isTyped);
  const { names, values } = compareWithColumns(record, below);
  if (names > 0) return { isHeader: names >= values, isCertain: typed.length === 0 };
  if (typed.length > 0) {
    // A table may have one column per year.
    const isYears = typed.every((text) => YEAR.test(text)) && new Set(typed).size > 1;
    const isLabels = texts.every(
      (text, i) => !isTyped(text) || (i > 0 && isUnlikeColumn(text, i, below)),
    );
    const isHeader = isYears || isLabels || COMMON_COLUMN_NAME.test(textAt(record, 0));
    return { isHeader, isCertain: false };
  }
  const hasValue = texts.some(
    (text, column) =>
      EMAIL_OR_URL.test(text) || (text !== '' && below.some((row) => textAt(row, column) === text)),
  );
  const hasName = texts.some((text) => COMMON_COLUMN_NAME.test(text));
  return { isHeader: hasName || !hasValue, isCertain: hasName && !hasValue };
}

/** True if the record has only text, and some of it stands above a typed column. */
const isClearHeader = (record: CsvRecord, below: readonly CsvRecord[]): boolean =>
  !sampleTexts(record).some(isTyped) && compareWithColumns(record, below).names > 0;

/** True if an empty line separates the record from a block of lines that is not itself a table. */
function followsPreamble(record: CsvRecord, [first, ...rest]: readonly CsvRecord[]): boolean {
  const last = rest.at(-1);
  return !!first && !!last && record.line > last.line + 1 && !isClearHeader(first, rest);
}

/** Returns the index of the first record that is not a title, a remark or a row of group names. */
function skipTitles(records: readonly CsvRecord[]): number {
  const head = records.slice(0, MAX_TITLE_RECORDS);
  const width = commonWidth(head);
  const fullCount = max(head, (each) => (usedWidth(each) > width ? 0 : filledCells(each).length));
  let start = head.findIndex(
    (each) => !isRemark(each) && 2 * filledCells(each).length > (fullCount ?? 0),
  );
  if (start < 0) return 0;
  // A later header wins if it has more names than the records above it, or follows a preamble.
  let maxCount = 0;
  for (const [index, record] of [...head.entries()].slice(start)) {
    if (isTyped(textAt(record, 0))) break;
    const count = distinctCount(record);
    const standsOut =
      count > maxCount || (count === maxCount && followsPreamble(record, head.slice(start, index)));
    maxCount = Math.max(count, maxCount);
    const below = recordsBelow(records, index);
    const fits = usedWidth(record) <= (below[0]?.cells.length ?? 0);
    if (standsOut && fits && isClearHeader(record, below)) start = index;
  }
  return start;
}

function toCandidate(records: readonly CsvRecord[], start: TableStart): Candidate<TableStart> {
  const line = records[start.index]?.line;
  return start.hasHeader
    ? {
        value: `line ${line}`,
        label: `Use line ${line} as the header`,
        outcome: `Line ${line} was used as the header.`,
        result: start,
      }
    : {
        value: 'none',
        label: `Read line ${line} as data`,
        outcome: `Line ${line} was read as data.`,
        result: start,
      };
}

/** Returns the plausible starts of the table, likeliest first. */
function listStarts(records: readonly CsvRecord[]): readonly TableStart[] {
  const index = skipTitles(records);
  const { isHeader, isCertain } = judgeHeader(records, index);
  const [above, record] = [records[index - 1], records[index]];
  // A header with unnamed columns, such as pandas' index, looks like a title.
  const couldBeAbove =
    above && record && usedWidth(above) > 1 && above.cells.length >= usedWidth(record);
  const headerAbove = couldBeAbove ? [{ index: index - 1, hasHeader: true }] : [];
  const header = { index, hasHeader: true };
  if (isHeader && isCertain) return [header, ...headerAbove];
  // Without a header, sparse records at the top are rows if they contain values.
  const firstRow = records
    .slice(0, index)
    .findLastIndex((each) => isRemark(each) || !sampleTexts(each).some(isTyped));
  const none = { index: firstRow + 1, hasHeader: false };
  const isAboveLikely = couldBeAbove && judgeHeader(records, index - 1).isHeader;
  if (isHeader) return [header, ...headerAbove, none];
  return isAboveLikely ? [...headerAbove, none] : [none, header];
}

export const chooseTableStart = (records: readonly CsvRecord[], report: Report): TableStart =>
  report.choose(
    'header',
    'It is not clear which line is the header, if any.',
    listStarts(records).map((start) => toCandidate(records, start)),
  );
