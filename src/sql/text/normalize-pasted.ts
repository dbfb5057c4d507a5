import { expandExponent } from '../../sim/database/statements/arithmetic.ts';
import { extractPastedSql } from './extract-sql.ts';
import { replaceWithSpaces } from './split-sql.ts';

/** What word processors, chats, web pages and terminals do to SQL, taken back. Lines and columns stay where they can. */

/** Signs as typesetters, web pages and keyboards for Chinese have them. */
const SYMBOL_REPLACEMENTS: Readonly<Record<string, string>> = {
  ...{ '≥': '>=', '≤': '<=', '≠': '!=', '–': '-', '−': '-', '—': '--', '×': '*' },
  ...{ '&gt;': '>', '&lt;': '<', '&nbsp;': ' ', '；': ';', '，': ',', '（': '(', '）': ')' },
};

const SINGLE_QUOTED = String.raw`'(?:[^'\\]|\\.|'')*'`;
const DOUBLE_QUOTED = String.raw`"(?:[^"\\]|\\.|"")*"`;
const STRING_LITERAL = `(?:${SINGLE_QUOTED}|${DOUBLE_QUOTED})`;
const TOKEN_PATTERN = new RegExp(
  [
    // Texts in a row are one.
    String.raw`(?<texts>${STRING_LITERAL}(?:\s+${STRING_LITERAL})*)`,
    String.raw`\x60[^\x60]*\x60|--(?=\s|$)[^\n]*|#[^\n]*|/\*.*?\*/`,
    // Before a letter a curl is an apostrophe.
    String.raw`[‘’‚](?<single>(?:[^‘’']|[’'](?=\p{L}))*)[‘’']`,
    '[“”„](?<double>[^“”"]*)[“”"]',
    // What names a text's character set, and numbers with an exponent.
    String.raw`(?<![\w$])(?:(?<charset>[nN]|_(?:utf8(?:mb[34])?|binary) ?)(?=')|(?<float>(?:\d+\.?\d*|\.\d+)[eE][+-]?\d{1,3})\b)`,
    // The parser takes these for a comment, and MySQL for minus minus.
    String.raw`(?<minus>(?<=[\w)])--|--(?=[\d(.]))`,
    `(?<sign>${Object.keys(SYMBOL_REPLACEMENTS).join('|')})`,
    String.raw`(?<end>\\[gG])`,
    String.raw`(?<space>[^\S\n\r\t ]|\p{Default_Ignorable_Code_Point})`,
  ].join('|'),
  'gsu',
);

type TokenGroups = Partial<
  Record<
    'texts' | 'single' | 'double' | 'charset' | 'float' | 'minus' | 'sign' | 'end' | 'space',
    string
  >
>;

/** What stands in a text's quotes, as it would in single ones. */
const toSingleQuotedBody = (text: string): string =>
  text.startsWith("'")
    ? text.slice(1, -1)
    : text.slice(1, -1).replace(/\\.|""|'/gs, (part) => ({ '""': '"', "'": "''" })[part] ?? part);

function mergeAdjacentStrings(texts: string): string {
  const literals = texts.match(new RegExp(STRING_LITERAL, 'gs')) ?? [];
  const text = literals.length === 1 ? texts : `'${literals.map(toSingleQuotedBody).join('')}'`;
  // The parser knows two escapes that MySQL has not.
  return text.replace(/\\(.)/gs, (all, letter) => (/[uf]/.test(letter) ? letter : all));
}

function normalizeToken(part: string, groups: TokenGroups): string {
  const { texts, single, double, charset, float, minus, sign, end, space } = groups;
  if (texts !== undefined) return mergeAdjacentStrings(texts);
  if (single !== undefined) return `'${single.replaceAll("'", "''")}'`;
  if (double !== undefined) return `"${double}"`;
  if (charset !== undefined) return replaceWithSpaces(charset);
  // What is too large for a whole number stays text by its fraction.
  if (float !== undefined) return expandExponent(float).replace(/^\d{16,}$/, '$&.0');
  if (minus !== undefined) return '- -';
  if (sign !== undefined) return SYMBOL_REPLACEMENTS[sign] ?? sign;
  if (end !== undefined) return '; ';
  return space === undefined ? part : ' ';
}

/** A text as it would have been typed. What stands in straight quotes stays as it is. */
export const normalizePastedSql = (text: string): string =>
  extractPastedSql(text).replace(TOKEN_PATTERN, (part, ...rest) =>
    normalizeToken(part, rest.at(-1) as TokenGroups),
  );
