import { maskQuotesAndComments, replaceWithSpaces } from './text/split-sql.ts';

/** Stands for MySQL's `<=>`, which the parser does not know; MySQL does not know this one. */
export const NULL_SAFE_EQUAL_PLACEHOLDER = '<@';

/** Quoted text and comments, which stay as they are, and what is looked for. */
const REWRITE_PATTERN =
  /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|--[^\n]*|#[^\n]*|\/\*.*?\*\/|<=>|(?<![\w`.])\.\d|(?<=\)\s*|\b(?:into|insert)\s+(?!into\b)\S+\s+)value(?=\s*\()|(?:\(\s*\)\s*)?\bvalues\s*\(\s*\)|\b(?:for\s+share\b|default(?=\s*(?:[,);]|$|where\b))|(?:bool|serial)(?=\s*(?:[,)]|$)|\s+[a-z]))/gis;

/** Stands for DEFAULT where a value may stand. */
export const DEFAULT_PLACEHOLDER = '=dflt';

const REPLACEMENTS: Readonly<Record<string, string>> = {
  '<=>': `${NULL_SAFE_EQUAL_PLACEHOLDER} `,
  default: `\`${DEFAULT_PLACEHOLDER}\``,
  'for share': 'lock in share mode',
  value: 'values',
  bool: 'boolean',
  serial: 'bigint unsigned not null auto_increment unique',
};

function rewriteToken(token: string): string {
  if (token.startsWith('.')) return `0${token}`;
  if (/^[(v].*\)$/is.test(token)) return `values (\`${DEFAULT_PLACEHOLDER}\`)`;
  return REPLACEMENTS[token.toLowerCase().replace(/\s+/, ' ')] ?? token;
}

/** `VALUES (…) AS new ON DUPLICATE KEY UPDATE n = new.n` as it was written before MySQL 8.0.19. */
function rewriteRowAlias(text: string): string {
  const mask = maskQuotesAndComments(text);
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

/**
 * The text in words that the parser knows, where MySQL has others. Where it can be it is as long as before, so that
 * problems are found at their places.
 */
export const rewriteForParser = (text: string): string =>
  rewriteRowAlias(text).replace(REWRITE_PATTERN, rewriteToken);
