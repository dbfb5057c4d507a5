/**
 * Reads the text around Markdown's code blocks. SQL that has no prose around it runs. Prose can quote
 * a statement in order to warn against it, so the user decides on the statements near prose.
 */
import { type Piece, QUERY, STATEMENT_START } from '../prose.ts';
import { scanSql } from '../scan-sql.ts';
import { maskQuotes, QUOTED } from '../split-sql.ts';
import { quoteStatement } from '../sql-reading.ts';

/** An empty line can also stand between two clauses, or between the items of a list. */
const PARAGRAPH_END = String.raw`(?<![,(]|\bvalues)\n\s*\n(?!\s*(?:[()]|(?:where|set|from|values)\s))`;
/** Without a semicolon, a statement ends with its paragraph, or with a sentence. */
const STATEMENT = new RegExp(
  String.raw`${STATEMENT_START}(?:(?:--\s|#).*|${QUOTED}|(?!${PARAGRAPH_END}|$(?<=^[^#—\n-]*[.:] *))[^;])+;?`,
  'imy',
);
/** At the end of the text, these need no semicolon. With one capital, they would be headings. */
const LAST_STATEMENT =
  /(?:BEGIN|COMMIT|ROLLBACK|begin|commit|rollback|(?:USE|DESC|DESCRIBE|TRUNCATE|(?:DROP|TRUNCATE) TABLE) \S+)\s*$/y;
/** Matches an instruction such as "Select 2 rows", which has a capital but no symbol of SQL. */
const INSTRUCTION = /^[A-Z][a-z][^;*=(]*$/;
/** A line that starts with `#` is left out, because it is a heading in Markdown. */
const SPACE_AND_COMMENTS = /(?:[\s;]|--.*|(?<=;[ \t]*)[#—].*|\/\*[\s\S]*?\*\/)*/y;
/** A statement that starts within a line of prose can have its clauses on the next lines. */
const LINE = /.*(?:\n *(?:where|set|values|from|and|or|order by|limit) .*)*/iy;
const SENTENCE_END = /[.:!?。：][*_]*\s*$/m;
const INTRODUCTION = /[:：][*_]*\s*$/;

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

export const withoutComments = (code: string): string => scanSql(code, 'standard').sql;
const hasSentence = (code: string): boolean =>
  INSTRUCTION.test(code) || SENTENCE_END.test(maskQuotes(withoutComments(code)));

/** Returns the statements that start at `at`, if they fill their lines. Otherwise, those are prose. */
function piecesAt(text: string, at: number): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let end = at; ; ) {
    const statement = matchAt(STATEMENT, text, end) || matchAt(LAST_STATEMENT, text, end);
    end += statement.length;
    if (statement === '' || hasSentence(statement))
      return [{ text: text.slice(at, end) + matchAt(LINE, text, end), isProse: true }];
    const space = matchAt(SPACE_AND_COMMENTS, text, end);
    pieces.push({ text: statement + space });
    end += space.length;
    if (end === text.length || space.includes('\n') || !statement.endsWith(';')) return pieces;
  }
}

function splitPieces(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; ; ) {
    at += matchAt(SPACE_AND_COMMENTS, text, at).length;
    if (at >= text.length) return pieces;
    for (const piece of piecesAt(text, at)) {
      pieces.push(piece);
      at += piece.text.length;
    }
  }
}

export const inDoubt = (code: string, reason: string) => ({
  sql: withoutComments(code).trim(),
  reason,
});

/** Reads the text before, between or after the code blocks. */
export function readOutside(text: string): readonly Piece[] {
  const pieces = splitPieces(text);
  let prose = pieces.find(({ isProse }) => isProse)?.text;
  return pieces.map((piece) => {
    if (piece.isProse) {
      prose = piece.text;
      return piece;
    }
    const text = `;\n${piece.text}\n`;
    if (!prose || (QUERY.test(piece.text) && !INTRODUCTION.test(prose))) return { text };
    const reason = `It is outside the code blocks, next to ${quoteStatement(prose)}.`;
    return { text, doubt: inDoubt(piece.text, reason) };
  });
}
