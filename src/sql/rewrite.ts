import { isAstNode } from './ast.ts';
import { maskQuotes, replaceWithSpaces } from './text/split-sql.ts';
import { toMarkedNumber } from './tree/exact-numbers.ts';

/**
 * The parser library does not support MySQL's `<=>` operator. A chain of comparisons with this
 * placeholder column has the same precedence: `a <=> b` is parsed as `a = placeholder = b`.
 */
export const NULL_SAFE_EQUAL_PLACEHOLDER = '=nse';

/** Matches the tokens to rewrite. It also matches quoted text, so that its contents are skipped. */
const REWRITE_PATTERN =
  /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|<=>|(?<=\b(?:sum|avg|min|max)\s*\(\s*)distinct\b|(?<=\bselect\s+|\b(?:count|sum|avg|min|max)\s*\(\s*)(?:all|distinctrow)\b|(?<![\w`.])\.\d|(?<=\)\s*|\b(?:into|insert)\s+(?!into\b)\S+\s+)value(?=\s*\()|(?:\(\s*\)\s*)?\bvalues\s*\(\s*\)|\b(?:for\s+share\b|default(?=\s*(?:[,);]|$|where\b)))/gis;

/** A placeholder column name that replaces the DEFAULT keyword where it is used as a value. */
export const DEFAULT_PLACEHOLDER = '=dflt';

/**
 * The parser library accepts DISTINCT only in COUNT. In other aggregates, a sum with this
 * placeholder column replaces it: `SUM(DISTINCT v)` is parsed as `SUM(placeholder + v)`.
 */
export const DISTINCT_PLACEHOLDER = '=dst';

export const isPlaceholder = (node: unknown, placeholder: string): boolean =>
  isAstNode(node) && node['type'] === 'column_ref' && node['column'] === placeholder;

const REPLACEMENTS: Readonly<Record<string, string>> = {
  distinct: `\`${DISTINCT_PLACEHOLDER}\` +`,
  distinctrow: 'distinct   ',
  all: '   ',
  '<=>': `= \`${NULL_SAFE_EQUAL_PLACEHOLDER}\` =`,
  default: `\`${DEFAULT_PLACEHOLDER}\``,
  'for share': 'lock in share mode',
  value: 'values',
};

function rewriteToken(token: string): string {
  if (token.startsWith('.')) return `0${token}`;
  if (/^[(v].*\)$/is.test(token)) return `values (\`${DEFAULT_PLACEHOLDER}\`)`;
  return REPLACEMENTS[token.toLowerCase().replace(/\s+/, ' ')] ?? token;
}

/**
 * Rewrites the row alias in `VALUES (…) AS new ON DUPLICATE KEY UPDATE n = new.n` to `VALUES(n)`,
 * the syntax used before MySQL 8.0.19.
 */
function rewriteRowAlias(text: string): string {
  const mask = maskQuotes(text);
  const match = /(?<=\))\s*as\s+(\w+)(?=\s+on\s+duplicate\b)/i.exec(mask);
  if (match === null) return text;
  const from = match.index + match[0].length;
  const to = `${mask};`.indexOf(';', from);
  const columns = new RegExp(`\\b${match[1]}\\.(\\w+|\`[^\`]+\`)`, 'gi');
  const set = text
    .slice(from, to)
    .replace(columns, (all, name, at) => (mask[from + at] === '`' ? all : `VALUES(${name})`));
  return (
    text.slice(0, match.index) + replaceWithSpaces(match[0]) + set + rewriteRowAlias(text.slice(to))
  );
}

/** Adds the parentheses that MySQL lets these functions omit. */
function rewriteClockKeywords(text: string): string {
  const keyword = /(?<![\w$.@])(?:localtime(?:stamp)?|utc_timestamp|utc_date)(?![\w$]|\s*\()/gi;
  if (text.search(keyword) < 0) return text;
  const mask = maskQuotes(text);
  return text.replace(keyword, (word, at) => (mask[at] === text[at] ? `${word}()` : word));
}

/**
 * Rewrites MySQL syntax that the parser library does not support into equivalent syntax that it
 * does. Replacements keep the same length where possible, so that error positions stay accurate.
 */
export const rewriteForParser = (text: string): string =>
  rewriteRowAlias(rewriteClockKeywords(text)).replace(REWRITE_PATTERN, rewriteToken);

/** Marks the decimals whose last digits the parser library would change. */
export function markLongDecimals(text: string): string {
  if (!/[\d.]{17}/.test(text)) return text;
  const mask = maskQuotes(text);
  return text.replace(/(?<![\w$.])\d+\.(\d+)(?![\w$])/g, (number, fraction: string, at) =>
    mask[at] === '`' ||
    (fraction.length <= 30 && Number(number).toFixed(fraction.length) === number)
      ? number
      : toMarkedNumber(number),
  );
}
