const TOKEN =
  /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|--(?=\s|$)[^\n]*|#[^\n]*|\/\*.*?\*\/|;|[^'"`#/;-]+|./gs;

const isComment = (token: string): boolean => /^(--(\s|$)|#|\/\*)/.test(token);

/** Whether a quote is opened that nothing closes. */
export const hasUnclosedQuote = (text: string): boolean =>
  (text.match(TOKEN) ?? []).some((token) => /^['"`]$/.test(token));

/** Spaces in place of a text, so that what follows keeps its line and column. */
export const replaceWithSpaces = (text: string): string => text.replace(/[^\n]/g, ' ');

/** A text of the same length in which comments and what is quoted cannot be taken for words or signs. */
export const maskQuotesAndComments = (text: string): string =>
  text.replace(TOKEN, (token) => {
    if (isComment(token)) return replaceWithSpaces(token);
    return /^['"`]/.test(token) ? '`'.repeat(token.length) : token;
  });

/** A stretch of a text. */
export type TextSpan = readonly [from: number, to: number];

/** Commas inside brackets separate nothing. */
export function commaSeparatedSpans(mask: string, [from, to]: TextSpan): readonly TextSpan[] {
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
  commaSeparatedSpans(maskQuotesAndComments(list), [0, list.length]).map((span) =>
    list.slice(...span).trim(),
  );

/** One statement of a text. */
export interface StatementText {
  /** With spaces for all that stands before it, so that problems are found at their places. */
  readonly text: string;
  /** Its words alone, with one space between two. */
  readonly normalized: string;
}

/** The statements of a text, which semicolons separate. */
export function splitStatements(text: string): readonly StatementText[] {
  const pieces: StatementText[] = [];
  let [start, at] = [0, 0];
  let tokens: string[] = [];
  for (const token of [...(text.match(TOKEN) ?? []), ';']) {
    if (token === ';') {
      pieces.push(createStatementText(text, start, at, joinNormalized(tokens)));
      [start, tokens] = [at + 1, []];
    } else tokens.push(isComment(token) ? ' ' : token);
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
  // Of a dump's thousands only the words are read.
  get text() {
    return replaceWithSpaces(text.slice(0, from)) + text.slice(from, to);
  },
  normalized,
});

const isQuoted = (token: string): boolean => /^['"`]/.test(token);

/** With one space where there are several, but in quotes. */
const joinNormalized = (tokens: readonly string[]): string =>
  tokens
    .map((token, i) => {
      if (isQuoted(token)) return token;
      const spaced = token.replace(/\s+/g, ' ');
      return /\s/.test(tokens[i - 1]?.at(-1) ?? '') ? spaced.trimStart() : spaced;
    })
    .join('')
    .trim();
