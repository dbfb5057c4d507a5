/** Splits and masks the output of `readSql`, which has quotes but no comments. */

/** The pattern of a string or a quoted name. A doubled quote makes two matches. */
export const QUOTED = String.raw`'[^'\\]*(?:\\[^][^'\\]*)*'|"[^"\\]*(?:\\[^][^"\\]*)*"|\x60[^\x60]*\x60`;
const TOKEN = new RegExp(`${QUOTED}|[^'"\`;]+|.`, 'g');

export const hasUnclosedQuote = (text: string): boolean =>
  (text.match(TOKEN) ?? []).some((token) => /^['"`]$/.test(token));

/**
 * Returns the line on which an unclosed quote most likely opens, or null if all quotes are closed.
 * A stray quote pairs up with the next one, so the first string that spans lines is the suspect.
 */
export function findUnclosedQuoteLine(text: string): number | null {
  if (!hasUnclosedQuote(text)) return null;
  const suspect = [...text.matchAll(TOKEN)].find(([token]) => /^['"`](?:$|.*[\r\n])/.test(token));
  return text.slice(0, suspect?.index).split('\n').length;
}

/**
 * Replaces every character except newlines with a space, so that the following text keeps its line
 * and column.
 */
export const replaceWithSpaces = (text: string): string =>
  text.replace(/\r(?!\n)/g, '\n').replace(/[^\n]/g, ' ');

/** Replaces quoted text with as many backticks, so that patterns cannot match inside it. */
export const maskQuotes = (text: string): string =>
  text.replace(TOKEN, (token) => (isQuoted(token) ? '`'.repeat(token.length) : token));

/** A range of character offsets. `to` is exclusive. */
type TextSpan = readonly [from: number, to: number];

/** Splits a span of masked text at the commas that are outside parentheses. */
function commaSeparatedSpans(mask: string, [from, to]: TextSpan): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let [start, depth] = [from, 0];
  for (let at = from; at < to; at++) {
    if (mask[at] === '(') depth++;
    if (mask[at] === ')') depth--;
    if (mask[at] !== ',' || depth > 0) continue;
    spans.push([start, at]);
    start = at + 1;
  }
  return [...spans, [start, to]];
}

export const splitAtTopLevelCommas = (list: string): readonly string[] =>
  commaSeparatedSpans(maskQuotes(list), [0, list.length]).map((span) => list.slice(...span).trim());

export interface StatementText {
  /**
   * The statement's source, with the preceding text replaced by spaces so that error positions
   * match the script.
   */
  readonly text: string;
  /** The statement with whitespace collapsed to single spaces. */
  readonly normalized: string;
}

/** Splits a script at the semicolons outside quotes. Empty statements are dropped. */
export function splitStatements(text: string): readonly StatementText[] {
  const pieces: StatementText[] = [];
  let [start, at] = [0, 0];
  let tokens: string[] = [];
  for (const token of [...(text.match(TOKEN) ?? []), ';']) {
    if (token === ';') {
      pieces.push(createStatementText(text, start, at, joinNormalized(tokens)));
      [start, tokens] = [at + 1, []];
    } else tokens.push(token);
    at += token.length;
  }
  return pieces.filter(({ normalized }) => normalized !== '');
}

const createStatementText = (
  text: string,
  from: number,
  to: number,
  normalized: string,
): StatementText => ({
  // Computed lazily, because a dump has thousands of statements and the importer reads only
  // `normalized`.
  get text() {
    return replaceWithSpaces(text.slice(0, from)) + text.slice(from, to);
  },
  normalized,
});

const isQuoted = (token: string): boolean => /^['"`]/.test(token);

/** Joins tokens, collapsing each run of whitespace outside quotes to a single space. */
const joinNormalized = (tokens: readonly string[]): string =>
  tokens
    .map((token) => (isQuoted(token) ? token : token.replace(/\s+/g, ' ')))
    .join('')
    .trim();
