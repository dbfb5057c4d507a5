import { printLiteral } from '../../../sim/database/statements/print-tokens.ts';
import { formatCount } from '../../../text/format.ts';
import { isMissing } from './cell-kind.ts';
import type { Cell } from './records.ts';
import { describeCell } from './report.ts';

export interface SourceColumn {
  readonly name: string;
  /** One cell per row. */
  readonly cells: readonly Cell[];
  /** The trimmed cells that are neither empty nor a marker of a missing value. */
  readonly values: readonly Cell[];
}

export interface TypedColumn {
  readonly type: string;
  /** One SQL literal per row. */
  readonly literals: readonly string[];
  /** Sentences about the type and about values that were changed. */
  readonly notes: readonly string[];
}

/** Markers that mean NULL even among text. `NA` and `-` do not: NA is Namibia's country code. */
const NULL_IN_TEXT = /^(?:NULL|null|\\N|#N\/A)$/;
/** Characters that the user cannot see, but that make a comparison fail. */
const INVISIBLE = /^\s|\s$|[\u00a0\u200b\ufeff]/;
const MAX_VARCHAR_LENGTH = 255;

export function toSourceColumn(name: string, cells: readonly Cell[]): SourceColumn {
  const trimmed = cells.map((cell) =>
    cell.text === cell.text.trim() ? cell : { ...cell, text: cell.text.trim() },
  );
  return { name, cells, values: trimmed.filter(({ text }) => !isMissing(text)) };
}

/** Returns a sentence that names the first of the cells that became NULL, if there are any. */
function describeNulls(markers: readonly Cell[]): readonly string[] {
  if (markers[0] === undefined) return [];
  const first = describeCell(markers[0]);
  if (markers.length === 1) return [`${first} was read as NULL.`];
  return [`${first} and ${formatCount(markers.length - 1, 'similar cell')} were read as NULL.`];
}

/** Builds a column from the SQL literals of `column.values`. Its other cells become NULL. */
export function typedColumn(
  { cells }: SourceColumn,
  type: string,
  literals: readonly string[],
  notes: readonly string[],
): TypedColumn {
  const markers: Cell[] = [];
  let next = 0;
  const all = cells.map((cell) => {
    const text = cell.text.trim();
    if (!isMissing(text)) return literals[next++] ?? 'NULL';
    if (text !== '') markers.push(cell);
    return 'NULL';
  });
  return { type, literals: all, notes: [...notes, ...describeNulls(markers)] };
}

/** Builds a column of text. `reason` completes the sentence "Kept as text because …". */
export function textColumn({ cells }: SourceColumn, reason: string): TypedColumn {
  const isMarker = ({ text, form }: Cell) => form !== 'quoted' && NULL_IN_TEXT.test(text);
  const keptMarker = cells.find(
    (cell) => cell.text.trim() !== '' && isMissing(cell.text) && !isMarker(cell),
  );
  const hidden = cells.find(({ text }) => INVISIBLE.test(text));
  const isShort = cells.every(({ text }) => text.length <= MAX_VARCHAR_LENGTH);
  return {
    type: isShort ? `VARCHAR(${MAX_VARCHAR_LENGTH})` : 'TEXT',
    literals: cells.map((cell) =>
      printLiteral(cell.text === '' || isMarker(cell) ? null : cell.text),
    ),
    notes: [
      `Kept as text because ${reason}.`,
      ...describeNulls(cells.filter(isMarker)),
      ...(keptMarker ? [`${describeCell(keptMarker)} was read as text, not as NULL.`] : []),
      ...(hidden
        ? [`The outer spaces or invisible characters of ${describeCell(hidden)} were kept.`]
        : []),
    ],
  };
}

/** Parses every value of a column. Returns null as soon as one does not parse. */
export function parseAll<T>(
  { values }: SourceColumn,
  parse: (text: string) => T | null,
): readonly T[] | null {
  const results: T[] = [];
  for (const { text, form } of values) {
    const result = form === 'formula' ? null : parse(text);
    if (result === null) return null;
    results.push(result);
  }
  return results.length > 0 ? results : null;
}

/** Returns a sentence about the first value whose stored form differs from its text, if any. */
export function describeConversion(
  { values }: SourceColumn,
  stored: readonly string[],
): readonly string[] {
  const index = values.findIndex(({ text }, i) => text !== stored[i]);
  const cell = values[index];
  return cell ? [`Values were converted: ${describeCell(cell)} is ${stored[index]}.`] : [];
}
