/** Reads LSNs, lists of them, and the names of groups and nodes. */
import { formatCount, formatList } from '../../../text/format.ts';
import { MAX_RECORDS, NODES } from '../edited-log.ts';
import type { Label } from './labels.ts';
import type { Cell } from './lines.ts';
import { quote, TableError } from './problem.ts';

/** A JavaScript number is exact up to this many digits. */
const MAX_LSN_DIGITS = 15;

/** Reads a whole number. It rejects `1.000`, which could mean one or a thousand. */
export function parseWhole(text: string): number | undefined {
  if (/^\d{1,3}([, '’]\d{3})+$/.test(text)) return Number(text.replace(/\D/g, ''));
  const digits = /^(\d+)([.,]0{1,2}|:)?$/.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

export const isWhole = (text: string): boolean => parseWhole(text) !== undefined;

export function readLsn({ line, text }: Cell): number {
  const lsn = parseWhole(text);
  if (lsn === undefined) {
    const found = text === '' ? 'The LSN is missing' : `${quote(text)} is not an LSN`;
    throw new TableError(line, `${found}. Write a whole number, such as 1007.`);
  }
  if (lsn >= 10 ** MAX_LSN_DIGITS)
    throw new TableError(line, `An LSN can have at most ${MAX_LSN_DIGITS} digits.`);
  return lsn;
}

/** Quotes a line that lists a group's records. It names the group, so that it works anywhere. */
export const suggestRecords = (group: Cell | undefined, lsns: string): string =>
  `“${group ? `PG ${group.text} ` : ''}LSNs: ${lsns}”`;

export const isNone = (text: string): boolean => /^(none|-)$/i.test(text);

export const RANGE = /(?<=\d) *(-|\.\.|to) *(?=\d)/;

/** Reads a list such as “501-504, 506”. A range covers the `known` LSNs in it, or else every number. */
export function readLsns(
  { line, text, group }: Cell & Label,
  known?: readonly number[],
): readonly number[] {
  const plain = text.replace(/(?<=(?<![\d,])\d),(?=\d{3}\b(?!,\d))/g, '');
  if (/\d,\d{3}\b/.test(plain) && /\d,? +\d/.test(plain))
    throw new TableError(
      line,
      'It is unclear whether each comma separates two LSNs. Write them as in “1007, 1008”.',
    );
  const items = plain.replace(new RegExp(RANGE, 'g'), '-').match(/[^\s,;|"]+/g) ?? [];
  const lsns = items.flatMap((item) => {
    if (isNone(item)) return [];
    const bounds = (/^\w+-\w+$/.test(item) ? item.split('-') : [item]).map((part) =>
      readLsn({ line, text: part }),
    );
    const [first = 0, last = first] = bounds;
    if (last < first)
      throw new TableError(line, `${quote(item)} is not a range. Write it as “501-504”.`);
    if (known)
      return [...new Set([...bounds, ...known.filter((lsn) => lsn > first && lsn < last)])];
    if (last - first >= MAX_RECORDS)
      throw new TableError(
        line,
        `The range ${item} has more than ${MAX_RECORDS} records. If only some exist, list them in a line such as ${suggestRecords(group, `${first}, ${last}`)}.`,
      );
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
  const repeated = lsns.find((lsn, index) => lsns.indexOf(lsn) < index);
  if (repeated !== undefined) throw new TableError(line, `This list has ${repeated} twice.`);
  return lsns;
}

/** A number has at most two digits, so that an unquoted `1,007` in CSV is not LSN 1 in group 007. */
export function readGroup({ line, text }: Cell): number {
  const digits = /^(?:pg|group)? ?(\d\d?)(?:[.,]0+)?$/i.exec(text)?.[1];
  if (digits) return Number(digits);
  const found = text === '' ? 'The group is missing' : `${quote(text)} is not a group`;
  throw new TableError(line, `${found}. Write a number from 0 to 99, such as 1 or PG1.`);
}

/** Numbered names have the same style if their letters and digits alternate alike, as in A1 and B12. */
const styleOf = ({ text }: Cell): string => {
  if (/\d/.test(text)) return text.replace(/\D+/g, 'a').replace(/\d+/g, '1');
  return /(^|\s)\w$/.test(text) ? 'letter' : 'word';
};

/** Returns six names of one style in the order of `NODES`. Words stay in their written order. */
export function sortNodes<T extends Cell>(names: readonly T[], hint: string): readonly T[] {
  const countLike = (name: Cell) => names.filter((each) => styleOf(each) === styleOf(name)).length;
  const odd = names.find((name) => countLike(name) * 2 <= names.length);
  if (odd)
    throw new TableError(
      odd.line,
      `${quote(odd.text)} is not a node’s name like the others. ${hint}`,
    );
  const keys = names.map(({ text }) => text.toLowerCase());
  const repeated = names.find((_, index) => keys.indexOf(keys[index] ?? '') < index);
  if (repeated)
    throw new TableError(
      repeated.line,
      `The node ${quote(repeated.text)} appears twice. Put a heading such as “PG 1” above each group.`,
    );
  if (names.length !== NODES.length) {
    const listed = formatList(names.slice(0, 2 * NODES.length).map(({ text }) => quote(text)));
    throw new TableError(
      names[0]?.line ?? 1,
      `A protection group has six nodes, but this table has ${formatCount(names.length, 'node')}: ${listed}. ${hint}`,
    );
  }
  if (names.some((name) => styleOf(name) === 'word')) return names;
  const keyOf = ({ text }: Cell): string => text.replace(/^(node|segment)|\s/gi, '');
  return names.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b), 'en', { numeric: true }));
}

/** Says which names became A1 to C2, unless they are those already. */
export function describeNodes(names: readonly Cell[]): string {
  if (names.every(({ text }, index) => text.toUpperCase().includes(`${NODES[index]}`))) return '';
  return `${quote(names[0]?.text ?? '')} to ${quote(names.at(-1)?.text ?? '')} are A1 to C2.`;
}
