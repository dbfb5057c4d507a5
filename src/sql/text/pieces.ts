const TOKEN =
  /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|--(?=\s|$)[^\n]*|#[^\n]*|\/\*.*?\*\/|;|[^'"`#/;-]+|./gs;

const isComment = (token: string): boolean => /^(--(\s|$)|#|\/\*)/.test(token);

/** Whether a quote is opened that nothing closes. */
export const hasOpenQuote = (text: string): boolean =>
  (text.match(TOKEN) ?? []).some((token) => /^['"`]$/.test(token));

/** Spaces in place of a text, so that what follows keeps its line and column. */
export const blanked = (text: string): string => text.replace(/[^\n]/g, ' ');

/** A text of the same length in which comments and what is quoted cannot be taken for words or signs. */
export const masked = (text: string): string =>
  text.replace(TOKEN, (token) => {
    if (isComment(token)) return blanked(token);
    return /^['"`]/.test(token) ? '`'.repeat(token.length) : token;
  });

/** A stretch of a text. */
export type Span = readonly [from: number, to: number];

/** Commas inside brackets separate nothing. */
export function betweenCommas(mask: string, [from, to]: Span): readonly Span[] {
  const spans: Span[] = [];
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

export const partsOf = (list: string): readonly string[] =>
  betweenCommas(masked(list), [0, list.length]).map((span) => list.slice(...span).trim());

/** One statement of a text. */
export interface SqlPiece {
  /** With spaces for all that stands before it, so that problems are found at their places. */
  readonly text: string;
  /** Its words alone, with one space between two. */
  readonly normalized: string;
}

/** The statements of a text, which semicolons separate. */
export function sqlPieces(text: string): readonly SqlPiece[] {
  const pieces: SqlPiece[] = [];
  let [start, at] = [0, 0];
  let tokens: string[] = [];
  for (const token of [...(text.match(TOKEN) ?? []), ';']) {
    if (token === ';') {
      pieces.push(pieceOf(text, start, at, joinNormalized(tokens)));
      [start, tokens] = [at + 1, []];
    } else tokens.push(isComment(token) ? ' ' : token);
    at += token.length;
  }
  return pieces.filter(({ normalized }) => normalized !== '');
}

const pieceOf = (text: string, from: number, to: number, normalized: string): SqlPiece => ({
  // Of a dump's thousands only the words are read.
  get text() {
    return blanked(text.slice(0, from)) + text.slice(from, to);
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
