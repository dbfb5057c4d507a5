/** Decides what the columns of a table without a header hold. */
import { NODES } from '../edited-log.ts';
import type { Column } from './names.ts';
import { TableError } from './problem.ts';
import { isEndWord, parseCopies, parseGroup } from './values.ts';

type Rows = readonly (readonly string[])[];

const isBit = (text: string): boolean => text === '0' || text === '1';

/**
 * Each row has an LSN, an optional group, six cells or a number of copies, and an optional `end`.
 * Throws if the values fit two layouts, which happens because 0 and 1 are both groups and marks.
 */
export function inferColumns(rows: Rows, firstLine: number): readonly Column[] {
  const width = Math.max(...rows.map((row) => row.findLastIndex(Boolean) + 1));
  const hasCopies = width <= 4 && rows.some((row) => row.slice(1).some(isSeveralCopies));
  const hasGroup = hasCopies ? hasGroupBeforeCopies(rows) : hasGroupBeforeCells(rows, width);
  if (hasGroup === undefined)
    throw new TableError(
      firstLine,
      'It is unclear whether the second column is the group. Add a header, such as “LSN group A1 A2 B1 B2 C1 C2 end”.',
    );
  const holders: readonly Column[] = hasCopies ? ['copies'] : NODES;
  return hasGroup ? ['lsn', 'group', ...holders, 'end'] : ['lsn', ...holders, 'end'];
}

const isSeveralCopies = (text: string): boolean => (parseCopies(text) ?? 0) > 1;

function hasGroupBeforeCopies(rows: Rows): boolean | undefined {
  const third = rows.map((row) => row[2] ?? '');
  if (third.some(isSeveralCopies)) return true;
  return third.some(isBit) ? undefined : false;
}

/** The number of values in a row that has neither a group nor `end`. */
const MIN_WIDTH = 1 + NODES.length;

const filled = (rows: Rows, from: number, to: number): readonly string[] =>
  rows.flatMap((row) => row.slice(from, to)).filter(Boolean);

/** True for a row such as `501 0 x x x x x x`, even if the other rows have no group. */
const startsLikeGroup = ([, second = '', ...rest]: readonly string[]): boolean =>
  parseGroup(second) !== undefined && Boolean(rest[NODES.length - 1]) && !rest.some(isBit);

function hasGroupBeforeCells(rows: Rows, width: number): boolean | undefined {
  const second = filled(rows, 1, 2);
  if (second.length === 0) return width > MIN_WIDTH ? undefined : false;
  const groups = second.filter((text) => parseGroup(text) !== undefined);
  if (groups.length * 2 <= second.length) return rows.some(startsLikeGroup) ? undefined : false;
  if (width > MIN_WIDTH + 1 || !groups.every(isBit)) return true;
  const cells = filled(rows, 2, MIN_WIDTH);
  if (!cells.some(isBit)) return cells.length > 0 || undefined;
  return endsAfterSixCells(rows, cells) ? false : undefined;
}

/**
 * True if the eighth value of each row cannot be a node's cell. An empty eighth value is ambiguous,
 * because it could be either a blank cell or a blank `end`.
 */
function endsAfterSixCells(rows: Rows, cells: readonly string[]): boolean {
  const eighth = filled(rows, MIN_WIDTH, MIN_WIDTH + 1);
  if (eighth.length === 0) return rows.every((row) => row.length <= MIN_WIDTH);
  return eighth.every(isEndWord) || (cells.every(isBit) && !eighth.some(isBit));
}
