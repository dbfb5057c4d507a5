/** Splits a table's text into lines and cells, and undoes what editors and Markdown add to it. */
import { splitRecords } from '../../../sql/import/csv/records.ts';
import { fenceLinesOf } from '../../../sql/text/markdown/load-markdown.ts';
import { toHalfWidth } from '../../../text/half-width.ts';
import { TableError } from './problem.ts';
import type { Cell } from './values.ts';

export interface Line {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
  /** The number of the protection group whose heading is above the line. */
  readonly heading?: Cell | undefined;
}

/** A word and the range of character positions that it covers in its line. */
export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const MAX_LINE_LENGTH = 2000;
const SEPARATORS = ['|', '\t', ';', ','] as const;

export type Separator = (typeof SEPARATORS)[number];

export const toSpaces = (text: string): string => ' '.repeat(text.length);

/** Visible characters keep their positions, because a table may be aligned with spaces. */
const normalize = (text: string): string =>
  toHalfWidth(text)
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replace(/\p{Zs}/gu, ' ')
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[“”„]/g, '"')
    .replace(/[│┃║]/g, '|')
    .replace(/\[ \]/g, ' . ')
    .replace(/\[x\]/gi, ' x ')
    .replace(/^>+|\*\*|`/g, toSpaces);

/** Matches blank lines, rows of empty cells, and the rules that Markdown and terminals draw. */
const EMPTY_LINE = /^[\s|,;:+="\u2500-\u257f-]*$/;
export const LINE_END = /\r\n|[\n\r\u2028\u2029]/;

export function splitLines(text: string): readonly Line[] {
  const lines = text.split(LINE_END);
  const fenceLines = fenceLinesOf(lines.join('\n'));
  return lines.flatMap((raw, index) => {
    const number = index + 1;
    if (raw.includes('\0'))
      throw new TableError(
        number,
        'This is not plain text. Paste the cells, or save as UTF-8 CSV.',
      );
    if (raw.length > MAX_LINE_LENGTH)
      throw new TableError(number, 'This line is too long. Write one record per line.');
    const line = { number, text: normalize(raw) };
    return fenceLines.has(number) || EMPTY_LINE.test(line.text) ? [] : [line];
  });
}

const COMMENT_START = /^\s*"?(#+|\/\/|-- )/;

/** A spreadsheet's cell, such as `#REF!`, `#501` or `#`. Skipping it could lose a record or the header. */
const HASH_VALUE = /^\s*"?#(\d|N\/A|[A-Z/0]+[!?]|#*[\t,;])/;

export const isComment = ({ text }: Line): boolean =>
  COMMENT_START.test(text) && !HASH_VALUE.test(text);

/** A comment after a row starts with a space, so that a note such as `#3` in a cell stays there. */
const REMARK = /(?<=[^\s|,;] +)(#(?<!node #)(?!REF!|N\/A|VALUE!)|\/\/|<-|←).*/i;
/** After a node's records, its SCL adds nothing. */
const TRAILING_COMMENT = new RegExp(
  `${REMARK.source}|(?<=[^\\s|,;] +)(\\(|→ *|-> *)?SCL *[=: ] *\\d.*`,
  'i',
);

/** Like `withoutTrailingComment`, but it keeps an SCL. */
export const withoutRemark = ({ number, text }: Line): Line => ({
  number,
  text: text.replace(REMARK, ''),
});

export const trailingComment = ({ text }: Line): string => TRAILING_COMMENT.exec(text)?.[0] ?? '';

export const withoutTrailingComment = ({ number, text }: Line): Line => ({
  number,
  text: text.replace(TRAILING_COMMENT, ''),
});

/** Returns null for a line that is separated by spaces. The comma in 1,007 does not separate. */
export function findSeparator({ text }: Line): Separator | null {
  const bare = text.replace(/"[^"]*"|(?<=\d),(?=\d{3}\b)/g, '_').trim();
  return SEPARATORS.find((separator) => bare.includes(separator)) ?? null;
}

export function splitCells({ number, text }: Line, separator: Separator): readonly string[] {
  const hasBorders = separator === '|' && text.trimStart().startsWith('|');
  const inner = hasBorders ? text.trim().replace(/^\||\|$/g, '') : text;
  const { records, problem } = splitRecords(inner, separator);
  if (problem !== null) throw new TableError(number, 'A quote (") does not enclose a whole cell.');
  return (records[0]?.cells ?? []).map((cell) => withoutEmphasis(cell.text.trim()));
}

const withoutEmphasis = (text: string): string =>
  text.replace(/^(\*|__?|'|")([^*_'"]+)\1$/, '$2').trim();

/** Splits a line at spaces and separators. `phrases` matches what is one word despite its spaces. */
export function splitWords(text: string, phrases: RegExp): readonly Word[] {
  const pattern = new RegExp(
    `(?=[^\\s|;,])(?:${phrases.source})?(?:[^\\s|;,]|(?<=\\d),(?=\\d{3}\\b))*`,
    'gi',
  );
  return [...text.matchAll(pattern)].map(({ 0: word, index }) => ({
    text: withoutEmphasis(word),
    start: index,
    end: index + word.length,
  }));
}

/** Returns a row's cells by position, or null unless each word is under a column of its own. */
export function alignUnder(
  columns: readonly Word[],
  words: readonly Word[],
): readonly string[] | null {
  const cells: string[] = [];
  for (const { text, start, end } of words) {
    const overlaps = (column: Word): boolean => start < column.end && column.start < end;
    const index = columns.findIndex(overlaps);
    if (index < cells.length || index !== columns.findLastIndex(overlaps)) return null;
    cells.push(...Array<string>(index - cells.length).fill(''), text);
  }
  return cells;
}
