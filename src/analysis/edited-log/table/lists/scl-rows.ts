/** Reads the six SCLs of a group from one line, such as “SCLs: 306, 304, 305, 302, 306, 303”. */
import { formatCount } from '../../../../text/format.ts';
import { NODES } from '../../edited-log.ts';
import { looseWords } from '../header.ts';
import { type Line, splitWords, withoutRemark } from '../lines.ts';
import { likelyNodeNames, NODE_WORD } from '../names.ts';
import { TableError } from '../problem.ts';
import { isRecord } from '../record-rows.ts';
import { GROUP_NAME, mentionsScls, SCL_WORDS } from '../titles.ts';
import { isMark, parseLsn } from '../values.ts';
import type { ColumnLists } from './columns.ts';
import type { List } from './list.ts';

const LABEL = new RegExp(`^(?:[^\\p{L}\\d]|${SCL_WORDS}|${GROUP_NAME}|(?:of|in|for)\\b)+`, 'iu');
const CORNER = new RegExp(`^(${NODE_WORD}s?|${SCL_WORDS}|protection group)\\W*$`, 'i');

function nodeNamesIn({ text }: Line): readonly string[] | null {
  const words = looseWords(text).filter((word) => !CORNER.test(word));
  const names = likelyNodeNames(words);
  const areNames = names.every((name) => /\d|^.$/.test(name)) || /^\W*(node|seg)/i.test(text);
  return areNames && names.length === NODES.length && words.length <= names.length + 1
    ? names
    : null;
}

function toRow(line: Line, isTitled: boolean) {
  const text = withoutRemark(line).text;
  const [label = '', number] = [LABEL.exec(text)?.[0], new RegExp(GROUP_NAME, 'i').exec(text)?.[1]];
  if (!mentionsScls(label) && !(isTitled && number)) return null;
  const rest = text.slice(label.length).replace(/[.)\]}]+\s*$/, '');
  const words = splitWords(rest.replace(/,(?=\d{3},)|(?<=\d{3}),|\band\b|"/g, ' '), /$^/);
  const values = words.map((w) => w.text);
  const lsns = values.filter((value) => parseLsn(value) !== undefined);
  const isRow = lsns.length > 1 && lsns.length * 2 >= values.length && !lsns.every(isMark);
  if (!isRow || /lsns?|records?|\d-\d/i.test(rest)) return null;
  const group = number ? { line: line.number, text: number } : line.heading;
  return { line, group, values };
}

/** Returns null if there are no such lines, or if they only add to a table of records. */
export function findSclRows(lines: readonly Line[], titles: readonly Line[]): ColumnLists | null {
  const isTitled = titles.some(({ text }) => mentionsScls(text));
  const rows = lines.flatMap((line) => toRow(line, isTitled) ?? []);
  const others = lines.filter((line) => !rows.some((row) => row.line === line));
  const isOtherRecord = (line: Line) => isRecord(line) && !/^\W*(pg|group).*:/i.test(line.text);
  if (rows.length === 0 || others.some(isOtherRecord)) return null;
  const headers = others.filter(nodeNamesIn);
  const lists = rows.flatMap(({ line: { number }, group, values }): readonly List[] => {
    if (values.length !== NODES.length)
      throw new TableError(
        number,
        `This line has ${formatCount(values.length, 'SCL')}. Write one for each of the six nodes.`,
      );
    const header = headers.findLast((line) => line.number < number);
    const labels = (header && nodeNamesIn(header)) ?? NODES;
    return values.map((text, i) => ({
      line: number,
      label: `${labels[i]}`,
      text,
      kind: 'scl',
      group,
    }));
  });
  return { lists, headers, skippedColumns: [] };
}
