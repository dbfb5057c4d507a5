/**
 * Decides about rows that may not be data, such as totals. A label proves nothing: "Total" is also a
 * brand of fuel. So a row that fits its columns is imported, unless the user chooses otherwise.
 */
import { max, min } from 'd3-array';
import { plural } from '../../../text/format.ts';
import { cellKind, isTypedKind } from './cell-kind.ts';
import { type CsvRecord, labelOf, textAt, usedWidth } from './records.ts';
import { formatLines, quoteText, type Report } from './report.ts';

export interface Suspects {
  readonly id: string;
  readonly description: string;
  readonly rows: readonly CsvRecord[];
  /** True if even the rows that do not fit are imported by default. */
  readonly isLikelyData?: boolean;
  /** True if the rows that do not fit are skipped without an alternative. */
  readonly isCertain?: boolean;
}

/** Returns a test of whether a row has as many cells as `data`, and text only where `data` has text. */
function createFitTest(data: readonly CsvRecord[], header: CsvRecord | null) {
  const widths = [...data, ...(header ? [header] : [])].map(({ cells }) => cells.length);
  const [minCells = 0, maxCells = Number.POSITIVE_INFINITY] = [min(widths), max(widths)];
  const isTypedColumn: boolean[] = [];
  const holdsOneType = (column: number): boolean => {
    const kinds = new Set(data.map((row) => cellKind(textAt(row, column))));
    kinds.delete('missing');
    return kinds.size === 1 && [...kinds].every(isTypedKind);
  };
  return (row: CsvRecord): boolean =>
    row.cells.length >= minCells &&
    usedWidth(row) <= maxCells &&
    row.cells.every((_, column) => {
      if (cellKind(textAt(row, column)) !== 'text') return true;
      isTypedColumn[column] ??= holdsOneType(column);
      return !isTypedColumn[column];
    });
}

function chooseSkipped(suspects: Suspects, report: Report): readonly CsvRecord[] {
  const { id, description, rows, isLikelyData, isCertain } = suspects;
  if (rows[0] === undefined) return [];
  const lines = formatLines(rows);
  const subject = plural(rows.length, 'It was', 'They were');
  const object = lines.toLowerCase();
  const candidates = [
    { value: 'skip', label: `Skip ${object}`, outcome: `${subject} skipped.`, result: rows },
    { value: 'keep', label: `Import ${object}`, outcome: `${subject} imported.`, result: [] },
  ];
  const ambiguity = `${lines} (${quoteText(labelOf(rows[0]))}) could be ${description} rather than data.`;
  const skipped = isCertain
    ? rows
    : report.choose(id, ambiguity, isLikelyData ? candidates.reverse() : candidates);
  report.addLines(`Skipped as ${description}`, skipped);
  return skipped;
}

export function dropSuspects(
  rows: readonly CsvRecord[],
  header: CsvRecord | null,
  groups: readonly Suspects[],
  report: Report,
): readonly CsvRecord[] {
  const suspected = new Set(groups.flatMap((group) => group.rows));
  const fits = createFitTest(
    rows.filter((row) => !suspected.has(row)),
    header,
  );
  const skipped = new Set(
    groups
      .flatMap(({ id, description, ...group }) => [
        { id: `fitting-${id}`, description, rows: group.rows.filter(fits), isLikelyData: true },
        { ...group, id, description, rows: group.rows.filter((row) => !fits(row)) },
      ])
      .flatMap((group) => chooseSkipped(group, report)),
  );
  return rows.filter((row) => !skipped.has(row));
}
