/**
 * Reads the text around Markdown's code blocks. SQL that has no prose around it is kept. Prose can
 * quote a change in order to warn against it, so a change near prose is dropped.
 */
import { matchAt } from '../match-at.ts';
import { dropProse, QUERY, STATEMENT_START } from '../prose.ts';
import { readCode } from '../read-code.ts';
import { scanSql } from '../scan-sql.ts';
import { maskQuotes, QUOTED } from '../split-sql.ts';
import type { Dropped } from '../sql-reading.ts';
import { PROMPT } from '../transcript/transcript.ts';

/** `space` is the empty lines and the SQL comments between the other pieces. */
export type Piece =
  | { readonly kind: 'code' | 'space'; readonly text: string }
  | ({ readonly kind: 'dropped' } & Dropped);

/** An empty line can also stand between two clauses, or between the items of a list. */
const PARAGRAPH_END = String.raw`(?<![,(]|\bvalues)\n\s*\n(?!\s*(?:[()]|(?:where|set|from|values)\s))`;
/** Without a semicolon, a statement ends with its paragraph, or with a sentence. */
const STATEMENT = new RegExp(
  String.raw`${STATEMENT_START}(?:(?:--\s|#).*|${QUOTED}|(?!${PARAGRAPH_END}|$(?<=^[^#—\n-]*[.:] *))[^;])+;?`,
  'imy',
);
/** Matches the rest of a paragraph, which after a prompt is a client's transcript. */
const PARAGRAPH = new RegExp(`(?:(?!${PARAGRAPH_END})[^])+`, 'iy');
/** At the end of the text, these need no semicolon. With one capital, they would be headings. */
const LAST_STATEMENT =
  /(?:BEGIN|COMMIT|ROLLBACK|begin|commit|rollback|(?:USE|DESC|DESCRIBE|TRUNCATE|(?:DROP|TRUNCATE) TABLE) \S+)\s*$/y;
/** Matches an instruction such as "Select 2 rows", which has a capital but no symbol of SQL. */
const INSTRUCTION = /^[A-Z][a-z][^;*=(]*$/;
/** A line that starts with `#` is left out, because it is a heading in Markdown. */
const SPACE_AND_COMMENTS = /(?:[\s;]|--.*|(?<=;[ \t]*)[#—].*|\/\*[\s\S]*?\*\/)*/y;
/** A statement that starts within a line of prose can have its clauses on the next lines. */
const LINE = /.*(?:\n *(?:where|set|values|from|and|or|order by|limit) .*)*/iy;
const LIST_MARKER = /(?:\d+[.)]|[-*•])[ \t]+/y;
const SENTENCE_END = /[.:!?。：][*_]*\s*$/m;

export const withoutComments = (code: string): string => scanSql(code, 'standard').sql;
const hasSentence = (code: string): boolean =>
  INSTRUCTION.test(code) || SENTENCE_END.test(maskQuotes(withoutComments(code)));

/** Returns the statements that start at `at`, if they fill their lines. Otherwise, those are prose. */
function piecesAt(text: string, at: number): readonly Piece[] {
  if (PROMPT.test(matchAt(LINE, text, at)))
    return [{ kind: 'code', text: matchAt(PARAGRAPH, text, at) }];
  const pieces: Piece[] = [];
  for (let end = at; ;) {
    const statement = matchAt(STATEMENT, text, end) || matchAt(LAST_STATEMENT, text, end);
    end += statement.length;
    if (statement === '' || hasSentence(statement))
      return [{ kind: 'dropped', ...dropProse(text.slice(at, end) + matchAt(LINE, text, end)) }];
    const space = matchAt(SPACE_AND_COMMENTS, text, end);
    pieces.push({ kind: 'code', text: statement + space });
    end += space.length;
    if (end === text.length || space.includes('\n') || !statement.endsWith(';')) return pieces;
  }
}

/** Returns the position after the number or bullet at `at`, if a statement follows it. */
function skipListMarker(text: string, at: number): number {
  const end = at + matchAt(LIST_MARKER, text, at).length;
  const isItem = end > at && !INSTRUCTION.test(matchAt(LINE, text, end));
  return isItem && piecesAt(text, end)[0]?.kind === 'code' ? end : at;
}

/**
 * Separates the statements that fill their lines from the prose around them. With `readsLists`, a
 * statement may follow the number or bullet of a list.
 */
export function splitPieces(text: string, { readsLists = false } = {}): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; ;) {
    const space = matchAt(SPACE_AND_COMMENTS, text, at);
    pieces.push({ kind: 'space', text: space });
    at += space.length;
    if (at >= text.length) return pieces;
    if (readsLists) at = skipListMarker(text, at);
    for (const piece of piecesAt(text, at)) {
      pieces.push(piece);
      at += piece.text.length;
    }
  }
}

/** Drops SQL in a form that runs if the user removes its comment markers. */
export const dropCode = (code: string, reason: string): Piece => ({
  kind: 'dropped',
  text: readCode(`${code.trim()}\n;`, 'standard').preview(),
  reason,
});

/** Reads the text before, between or after the code blocks. */
export function readOutside(text: string): readonly Piece[] {
  const pieces = splitPieces(text);
  if (!pieces.some(({ kind }) => kind === 'dropped')) return pieces;
  return pieces.map((piece) =>
    piece.kind !== 'code' || QUERY.test(piece.text) || PROMPT.test(piece.text)
      ? piece
      : dropCode(piece.text, 'it is outside the code blocks'),
  );
}
