/** Finds the columns that have no LSN in a table with a row for each node. */
import type { Line } from './lines.ts';
import { namesAllNodes } from './names.ts';
import { quote, TableError } from './problem.ts';
import { isMarkLike } from './values.ts';

type Names = Readonly<Record<'corner' | 'lsns' | 'notes', readonly string[]>>;

/** Single letters can also name zones, or nodes, of which no two have the same name. */
function areMarks(cells: readonly string[]): boolean {
  const marks = cells.filter((cell) => isMarkLike(cell) && !/^[a-e]$/i.test(cell));
  return marks.length * 2 > cells.length && new Set(cells).size <= 3;
}

const describeColumn = (name: string, [cell = '']: readonly string[]): string =>
  /^\W+$/.test(name) ? `${quote(name)} in place of an LSN` : `${quote(cell)}, but no LSN`;

/** Throws for a column that could be a record, and returns a blank name for each one that is skipped. */
export function checkUnnamedColumns(
  { line, corner, lsns, notes }: Names & { readonly line: Line },
  rows: readonly (readonly string[])[],
): readonly string[] {
  return [...corner, ...lsns, ...notes].flatMap((name, index) => {
    const filled = rows.flatMap((cells) => cells[index] || []);
    const isUnnamed = name === '' && filled.length > 0;
    if (index < corner.length ? areMarks(filled) : isUnnamed)
      throw new TableError(
        line.number,
        `Column ${index + 1} has ${describeColumn(name, filled)}. Write its LSN in this line, or remove the column.`,
      );
    const areNamesBefore = namesAllNodes(rows.map((cells) => cells.slice(0, index).join(' ')));
    return isUnnamed && areNamesBefore ? name : [];
  });
}
