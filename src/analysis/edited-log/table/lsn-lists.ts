/** Reads lists of LSNs, such as “501-504, 506 and 508”. */
import { MAX_RECORDS } from '../edited-log.ts';
import { quote, TableError } from './problem.ts';
import { type Cell, parseGroup, readLsn } from './values.ts';

const RANGE = /(?<=\d) *(?:-{1,2}|\.{2,3}|…|~|to|through) *(?=\d)/gi;
const FILLER = /^(and|&|lsns?|records?|none|nothing|empty|[-._·∅]*)$/i;

interface ListCell extends Cell {
  readonly group?: Cell | undefined;
}

/** Quotes a line that lists a group's records. It names the group, so that it works anywhere in the text. */
export const suggestRecordsLine = (group: Cell | undefined, lsns: string): string =>
  `“${group ? `PG ${parseGroup(group.text) ?? group.text} ` : ''}LSNs: ${lsns}”`;

/** Decides from all the lists whether their commas group digits, as in 1,007, or separate LSNs. */
function hasThousands(lists: readonly Cell[]): boolean {
  const tight = lists.find(({ text }) => /\b\d{1,3},\d{3}\b/.test(text));
  if (!tight) return false;
  if (lists.some(({ text }) => /(?<!\w|\d\.)\d,\d{3}\b|\d,0\d\d\b/.test(text))) return true;
  if (!lists.some(({ text }) => /\d[,;]?\s+\d/.test(text))) return false;
  throw new TableError(
    tight.line,
    'It is unclear whether each comma separates two LSNs. Write them as in “1007, 1008”.',
  );
}

function readItem(
  { line, text, group }: ListCell,
  known: readonly number[] | undefined,
): readonly number[] {
  const bounds = text.split('…').map((part) => readLsn({ line, text: part }));
  const [first = 0, last] = bounds;
  if (last === undefined) return bounds;
  if (last < first || bounds.length > 2)
    throw new TableError(line, `${quote(bounds.join('-'))} is not a range. Write it as “501-504”.`);
  if (known) return [...new Set([...bounds, ...known.filter((lsn) => lsn > first && lsn < last)])];
  if (last - first >= MAX_RECORDS)
    throw new TableError(
      line,
      `The range ${first}-${last} has more than ${MAX_RECORDS} records. If only some exist, list them in a line such as ${suggestRecordsLine(group, `${first}, ${last}`)}.`,
    );
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** Returns each list's LSNs. A range covers the `known` LSNs in it, or else every whole number. */
export function readLsnLists(
  lists: readonly ListCell[],
  known?: readonly number[],
): readonly (readonly number[])[] {
  const isGrouped = hasThousands(lists);
  const dashed = lists.find(({ text }) => /\d +(-+|\.\.+) +\d/.test(text));
  if (dashed && lists.some(({ text }) => /\d +\d/.test(text)))
    throw new TableError(
      dashed.line,
      'It is unclear whether this is a range or a gap. Write a range as “501-504”, and leave a gap out.',
    );
  return lists.map(({ line, text, group }) => {
    const lsns = (isGrouped ? text.replace(/(?<=\d),(?=\d{3}\b)/g, '') : text)
      .replace(RANGE, '…')
      .split(/[\s,;|"[\]{}]+/)
      .filter((word) => !FILLER.test(word.replace(/^\((.*)\)$/, '$1')))
      .flatMap((word) => readItem({ line, text: word, group }, known));
    const repeated = lsns.find((lsn, index) => lsns.indexOf(lsn) < index);
    if (repeated !== undefined) throw new TableError(line, `This list has ${repeated} twice.`);
    return lsns;
  });
}
