/** Recognizes a header such as “Node, Has, Missing” or “Node, PG 1, PG 2”, and what each column holds. */
import { findSeparator, type Line, type Separator, splitWords, type Word } from '../lines.ts';
import { fieldNamed, NODE_WORD } from '../names.ts';
import { cellsOf } from '../node-rows.ts';
import { GROUP_NAME, kindNamed, type ListKind } from '../titles.ts';

export interface Column {
  readonly name: string;
  readonly role: 'node' | 'group' | 'list' | 'skipped' | 'unknown';
  readonly kind?: ListKind | undefined;
  readonly group?: string | undefined;
}

export interface Header {
  readonly line: Line;
  readonly columns: readonly Column[];
  /** What divides the columns, or else where each of them is. */
  readonly layout: Separator | readonly Word[];
}

const GROUP = new RegExp(`(?<![a-z])${GROUP_NAME}`, 'i');
const NODE_COLUMN = new RegExp(
  `^(name|id|${NODE_WORD}s?( id| name)?|host)(\\W+(pg|group))?:?$`,
  'i',
);
const PLAIN_COLUMN = /^((redo |log )?(lsns?|records?|log|batch)\W*\d*|\d+(st|nd|rd|th))?$/i;

function toColumn(name: string): Column {
  if (NODE_COLUMN.test(name)) return { name, role: 'node' };
  const group = GROUP.exec(name)?.[1];
  const kind = kindNamed(name);
  const isPlain = name !== '' && PLAIN_COLUMN.test(name.replace(GROUP, '').trim());
  if (kind || isPlain) return { name, role: 'list', kind, group };
  const field = fieldNamed(name);
  if (field === 'group') return { name, role: 'group' };
  const isNote =
    field === 'note' || field === 'copies' || /^(az|(availability )?zone)$/i.test(name);
  return { name, role: isNote ? 'skipped' : 'unknown' };
}

/** Spaces divide two cells only if there are several of them. */
export const splitAtGaps = (text: string): readonly Word[] =>
  [...text.matchAll(/\S+(?: \S+)*/g)].map(({ 0: word, index }) => ({
    text: word,
    start: index,
    end: index + word.length,
  }));

/** “SCL PG 1 SCL PG 2” puts the word before each group, and “PG 1 SCL PG 2 SCL” after it. */
function splitNames(text: string): readonly Word[] {
  const group = '(?:pg|group) ?\\d+';
  const name = /SCL\W*$/i.test(text) ? `${group} \\(?SCL` : `(?<=\\S.*)SCL \\(?${group}`;
  const words = splitWords(text, new RegExp(`${name}|${group}|${NODE_WORD}`));
  const isSpelledOut = ({ text }: Word) => /^(lsns?|records?|log)$/i.test(text);
  const areNames = words.every((word) => toColumn(word.text).role !== 'unknown');
  return areNames && !words.some(isSpelledOut) ? words : splitAtGaps(text);
}

/** If no column is named for the nodes, they are left of the first group, or under a blank. */
function withNodeColumn(columns: readonly Column[]): readonly Column[] | null {
  if (columns.some(({ role }) => role === 'node')) return columns;
  const groups = columns.filter(({ group }) => group);
  const index = columns.findIndex((column) => (groups.length > 0 ? column.group : column.name)) - 1;
  const corner = columns[index];
  if (!corner || !columns.slice(index + 1).some(({ role }) => role === 'list')) return null;
  // “Homework 2, group 7” is a title.
  if (corner.name && !corner.kind && groups.length < 2) return null;
  return columns.with(index, { ...corner, role: 'node' });
}

/** False if each row can be read as a node's name and one list, which may fill many cells. */
function needsColumns(columns: readonly Column[]): boolean {
  const named = columns.filter(({ name }) => name !== '');
  const others = named.filter(({ role }) => role !== 'node');
  const lists = others.filter(({ role }) => role === 'list');
  // “Name, date, class” is a title.
  if (lists.length === 0) return others.length > 1 && !/^(name|id)/i.test(named[0]?.name ?? '');
  if (lists.some(({ group }) => group) || others.length > lists.length) return true;
  if (named[0]?.role !== 'node' && named.length > others.length) return true;
  return lists.length > 1 && lists.some(({ kind = 'held' }) => kind !== 'held');
}

export function toHeader(line: Line): Header | null {
  const separator = findSeparator(line);
  const words = separator ? [] : [...splitNames(line.text)];
  const [first] = words;
  if (first && GROUP.test(first.text)) words.unshift({ text: '', start: 0, end: first.start });
  const names = separator ? cellsOf(line, separator) : words.map(({ text }) => text);
  const columns = withNodeColumn(names.map(toColumn));
  return columns && needsColumns(columns) ? { line, columns, layout: separator ?? words } : null;
}
