/** Finds rows inside a table that may not be data: units, totals, statistics and footers. */
import { sum } from 'd3-array';
import { cellKind, columnKind, isTyped, isTypedKind } from './cell-kind.ts';
import { compareWithColumns } from './header.ts';
import { DECIMAL_MARKS, parseNumber } from './numbers.ts';
import { type CsvRecord, filledCells, labelOf, textAt } from './records.ts';
import type { Suspects } from './suspect-rows.ts';

const TOTAL_WORD =
  '(?:(?:grand |sub[- ]?)?total(?:s|e|es)?|totaal|sum|suma|somme|(?:zwischen|gesamt)?summe|gesamt(?:ergebnis)?|итого|合計|合计|总计)';
const TOTAL_LABEL = new RegExp(`^${TOTAL_WORD} ?:?$`, 'i');
const MENTIONS_TOTAL = new RegExp(`(?:^| )${TOTAL_WORD}(?:$|[ :])`, 'i');
const SUBTOTAL_LABEL = /^(?:sub|zwischen)/i;
const MEAN_LABEL =
  /^(?:(?:class|overall) )?(?:average|avg|mean|durchschnitt|mittelwert|moyenne|promedio)\.? ?:?$/i;
/** These count as statistics only next to a mean, because "Max" is also a name. */
const STATISTIC_LABEL =
  /^(?:median|m(?:in|ax)(?:imum)?|highest|lowest|count|std\.? ?dev|standard deviation)\.? ?:?$/i;
/** The row count that database clients print after a result. */
const ROW_COUNT = /^\(?\d+ rows?\b/;
const MAX_FOOTER_ROWS = 10;
const SAMPLE_ROWS = 20;
const SAMPLE_COLUMNS = 40;

const hasTotalLabel = (row: CsvRecord): boolean =>
  TOTAL_LABEL.test(labelOf(row)) &&
  row.cells.some(({ text }) => cellKind(text.trim()) === 'number');

/** True if a cell of the row is the sum of the cells above it. */
function addsUp(row: CsvRecord, above: readonly CsvRecord[]): boolean {
  return row.cells.slice(0, SAMPLE_COLUMNS).some((_, column) =>
    DECIMAL_MARKS.some((mark) => {
      const numberIn = (each: CsvRecord) => Number(parseNumber(textAt(each, column), mark)?.text);
      const total = numberIn(row);
      return Boolean(total) && Math.abs(sum(above, numberIn) / total - 1) < 1e-9;
    }),
  );
}

/** True if the row is one piece of text that does not belong to the table above it. */
function isNote(row: CsvRecord, above: readonly CsvRecord[]): boolean {
  if (ROW_COUNT.test(labelOf(row)) && row.cells.length === 1) return true;
  const sample = above.slice(0, SAMPLE_ROWS);
  const isText = filledCells(row).length === 1 && cellKind(textAt(row, 0)) === 'text';
  if (!isText || !sample.some((each) => filledCells(each).length > 1)) return false;
  const lastFull = above.findLastIndex((each) => filledCells(each).length > 1);
  const followsGap = row.line - (above[lastFull]?.line ?? 0) > above.length - lastFull;
  return (followsGap && /[ :]/.test(labelOf(row))) || isTypedKind(columnKind(sample, 0));
}

function isFooter(row: CsvRecord, above: readonly CsvRecord[]): boolean {
  if (hasTotalLabel(row)) return !above.some((each) => labelOf(each) === labelOf(row));
  const isUnlabeled = textAt(row, 0) === '' && above.every((each) => textAt(each, 0) !== '');
  const couldBeTotal = isUnlabeled || MENTIONS_TOTAL.test(labelOf(row));
  return isNote(row, above) || (couldBeTotal && above.length > 1 && addsUp(row, above));
}

function findFooter(rows: readonly CsvRecord[]): readonly CsvRecord[] {
  let end = rows.length;
  for (const row of rows.slice(1).slice(-MAX_FOOTER_ROWS).reverse()) {
    if (!isFooter(row, rows.slice(0, end - 1))) break;
    end--;
  }
  return rows.slice(end);
}

/** Suspects the last rows if they are labeled as statistics, as in a gradebook. */
function findStatistics(rows: readonly CsvRecord[]): readonly CsvRecord[] {
  const isStatistic = (row: CsvRecord) =>
    [MEAN_LABEL, STATISTIC_LABEL, TOTAL_LABEL].some((label) => label.test(labelOf(row)));
  const end = rows.findLastIndex((row) => !isStatistic(row)) + 1;
  const last = rows.slice(end);
  const hasMean = last.some((row) => MEAN_LABEL.test(labelOf(row)));
  return hasMean && end > 0 && last.length <= MAX_FOOTER_ROWS ? last : [];
}

/** Suspects the first row if it has no number or date where the other rows have them. */
function findUnits(rows: readonly CsvRecord[]): Pick<Suspects, 'rows' | 'isLikelyData'> {
  const [row, ...below] = rows.slice(0, SAMPLE_ROWS);
  if (row === undefined || row.cells.some(({ text }) => isTyped(text.trim()))) return { rows: [] };
  const { names } = compareWithColumns(row, below);
  const isOnlyDashes = row.cells.length > 1 && filledCells(row).every(({ text }) => text === '-');
  const isUnlabeled = cellKind(textAt(row, 0)) === 'missing' || /^[[(]/.test(textAt(row, 0));
  return {
    rows: isOnlyDashes || names >= (isUnlabeled ? 1 : 2) ? [row] : [],
    isLikelyData: !isUnlabeled && columnKind(below, 0) === 'text',
  };
}

export function findSummaryRows(rows: readonly CsvRecord[], hasHeader: boolean): Suspects[] {
  const units = findUnits(hasHeader ? rows : []);
  const footer = findFooter(rows);
  const body = rows.slice(0, rows.length - footer.length);
  const statistics = findStatistics(body);
  const totals = body.slice(0, body.length - statistics.length).filter(hasTotalLabel);
  // In statistical tables, "Total" is often a category like any other.
  const isLikelyData = !totals.every((row) => SUBTOTAL_LABEL.test(labelOf(row)));
  return [
    { id: 'units', description: 'units or a second header', ...units },
    { id: 'subtotals', description: 'subtotals', rows: totals, isLikelyData },
    { id: 'statistics', description: 'statistics', rows: statistics },
    { id: 'footer', description: 'a total or a footer', rows: footer },
  ];
}
