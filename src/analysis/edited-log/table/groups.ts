/** Finds each record's protection group, in its own cell or in a heading above it. */
import { formatList } from '../../../text/format.ts';
import { MAX_GROUPS } from '../edited-log.ts';
import type { Line } from './lines.ts';
import { quote, TableError } from './problem.ts';
import { type Cell, parseGroup } from './values.ts';
import type { WrittenRecord } from './written-table.ts';

/** The number of the only protection group of a table that names none. */
export const DEFAULT_GROUP_NUMBER = 0;

/** No row can show a group that has no records, so a comment that starts like this lists them. */
export const EMPTY_GROUPS = '# Groups without records:';

const HEADING =
  /^[\W_]*(?:table \d+\W+)?(?:(?:scls?|missing)\W+)?(?:(?:\p{L}+ ){1,2}(?:of|for|in) )?(?:protection group|group|pg)[ :#-]*(\d{1,2})(?: *\(.*\)| *[:-] *(?!lsn|node|seg)\p{L}{3}.*| log| records| scls?| missing(?: records| lsns)?)?[\W_]*$/iu;

/** Removes headings such as “PG 1”, and attaches each to the lines below it. */
export function extractHeadings(all: readonly Line[]): {
  lines: readonly Line[];
  headings: readonly Line[];
  emptyGroups: readonly Cell[];
} {
  const [lines, headings, emptyGroups]: [Line[], Line[], Cell[]] = [[], [], []];
  let heading: Cell | undefined;
  for (const line of all) {
    const toCell = (text: string): Cell => ({ line: line.number, text });
    const group = HEADING.exec(line.text)?.[1];
    if (group) {
      heading = toCell(group);
      headings.push(line);
    } else if (line.text.startsWith(EMPTY_GROUPS))
      emptyGroups.push(...(line.text.match(/\d+/g) ?? []).map(toCell));
    else lines.push({ ...line, heading });
  }
  return { lines, headings, emptyGroups };
}

/** Returns the group number of each record, followed by those of `emptyGroups`. */
export function readGroups(
  records: readonly WrittenRecord[],
  emptyGroups: readonly Cell[],
): readonly number[] {
  const text = records.some((each) => each.group ?? each.heading) ? '' : `${DEFAULT_GROUP_NUMBER}`;
  const cells = records.map(({ group, heading, lsn }) => group ?? heading ?? { ...lsn, text });
  return readGroupNumbers([...cells, ...emptyGroups]);
}

function readGroupNumbers(cells: readonly Cell[]): readonly number[] {
  const seen = new Set<number>();
  return cells.map(({ line, text }) => {
    const number = parseGroup(text);
    if (number === undefined) {
      const found = text === '' ? 'The group is missing' : `${quote(text)} is not a group`;
      throw new TableError(line, `${found}. Write a number from 0 to 99, such as 1 or PG1.`);
    }
    if (seen.size === MAX_GROUPS && !seen.has(number))
      throw new TableError(
        line,
        `A log can have at most ${MAX_GROUPS} protection groups, and this one already has ${formatList([...seen].map(String))}.`,
      );
    seen.add(number);
    return number;
  });
}
