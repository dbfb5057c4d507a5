import { toMarkedNumber } from '../tree/exact-numbers.ts';
import { replaceWithSpaces } from './split-sql.ts';

const SINGLE_QUOTED = String.raw`'(?:[^'\\]|\\.|'')*'`;
const DOUBLE_QUOTED = String.raw`"(?:[^"\\]|\\.|"")*"`;
const STRING_LITERAL = `(?:${SINGLE_QUOTED}|${DOUBLE_QUOTED})`;

const LITERAL = new RegExp(
  [
    // MySQL concatenates adjacent string literals.
    String.raw`(${STRING_LITERAL}(?:\s+${STRING_LITERAL})*)`,
    '`[^`]*`',
    // Character set introducers before a string, and numbers with an exponent.
    String.raw`(?<![\w$])(?:([nN]|_(?:utf8(?:mb[34])?|binary) ?)(?=')|((?:\d+\.?\d*|\.\d+)[eE][+-]?\d{1,3})\b)`,
  ].join('|'),
  'gs',
);

/** Returns the contents of a string literal, escaped for use inside single quotes. */
const toSingleQuotedBody = (text: string): string =>
  text.startsWith("'")
    ? text.slice(1, -1)
    : text.slice(1, -1).replace(/\\.|""|'/gs, (part) => ({ '""': '"', "'": "''" })[part] ?? part);

function mergeAdjacentStrings(texts: string): string {
  const literals = texts.match(new RegExp(STRING_LITERAL, 'gs')) ?? [];
  const text = literals.length === 1 ? texts : `'${literals.map(toSingleQuotedBody).join('')}'`;
  // The parser library decodes the backslash escapes for the letters u and f, but MySQL does not,
  // so remove those backslashes.
  return text.replace(/\\(.)/gs, (all, letter) => (/[uf]/.test(letter) ? letter : all));
}

/** Rewrites the literals that the parser library would reject or misread. Their values stay the same. */
export const normalizeLiterals = (sql: string): string =>
  sql.replace(LITERAL, (token, texts?: string, charset?: string, float?: string) => {
    if (texts) return mergeAdjacentStrings(texts);
    if (charset) return replaceWithSpaces(charset);
    return float ? toMarkedNumber(float) : token;
  });
