/**
 * Finds the SQL in Markdown text, such as a chat message or a tutorial.
 *
 * Code blocks run, and so does SQL next to them that has no prose around it. Prose can quote a
 * statement in order to warn against it, so the user decides on the statements near prose.
 */
import { joinPieces, type Piece, QUERY, STATEMENT_START } from './prose.ts';
import { scanSql } from './scan-sql.ts';
import {
  hasUnclosedQuote,
  maskQuotes,
  QUOTED,
  replaceWithSpaces,
  splitStatements,
} from './split-sql.ts';
import { type Accepts, quoteStatement, type SqlReading } from './sql-reading.ts';
import { startsWithVerb } from './verb-spelling.ts';

/**
 * Matches a Markdown code fence at the start or end of the text. A fence elsewhere may be part of a
 * string literal.
 */
const CODE_FENCE = /^\s*```(?:[\w-]*(?=[ \t]*[\r\n]))?|```\s*$/g;
/** Matches a Markdown code block. A selection may have left out the last closing fence. */
const FENCED_BLOCKS =
  /^[ \t\ufeff]*```[ \t]*(?:[\w-]+(?: +\w+=[^\r\n]*)?[ \t]*)?(?:\r?\n|\r)(.*?)(?:^[ \t]*```|(?<=;)```[ \t]*$|(?!.))/gms;
const TILDE_FENCES = /^([ \t\ufeff]*)~~~(?=[ \t]*[\w-]*[ \t]*$)/gm;
/** An apostrophe between letters opens no string, except after the prefix of a literal. */
const APOSTROPHE = /'(?<=\p{L}')(?<!\b(?:[nxb]|_\w+)')(?=\p{L})/giu;
const CONTRACTION = /'(?<=\p{L}')(?=(?:[dmst]|ll|re|ve) )/gu;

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
/** Matches what a user adds below a block to finish its last statement. */
const CONTINUATION =
  /\b(?<=^[ \t]*)(?:where|and|or)\s+\S+?\s*(?:[=<>!]|\b(?:in\s*\(|between \S+ and|like '|is (?:not )?null))(?:'[^'\n]*'|(?!\n\s*\n)[^;])*;?/im;
/** Matches any other line that could narrow a statement. It does not end like a sentence. */
const POSSIBLE_CONTINUATION =
  /\b(?<=^[ \t]*)(?:where\b|(?:and|or)\b(?=.*[=<>('\d])|order by\s|limit \d)(?!.*[.:!?] *$)[^;]*;?/im;
const OPEN_CHANGE = /(?:^|;)\s*(?:update|delete)\b[^;]*$/i;
const SENTENCE_END = /[.:!?。：][*_]*\s*$/m;
const INTRODUCTION = /[:：][*_]*\s*$/;

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

const withoutComments = (code: string): string => scanSql(code, 'standard').sql;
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

const inDoubt = (code: string, reason: string) => ({ sql: withoutComments(code).trim(), reason });

/** Reads the text before, between or after the code blocks. */
function readOutside(text: string): readonly Piece[] {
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

/** Reads the text below a block, which may have the rest of the block's last statement. */
function readBelow(block: string, text: string): readonly Piece[] {
  const next = CONTINUATION.exec(text);
  if (next?.index === text.search(/\S/) && !SENTENCE_END.test(maskQuotes(next[0])))
    return [{ text: `${next[0]}\n` }, ...readOutside(text.slice(next.index + next[0].length))];
  const pieces = readOutside(text);
  const [clause] = pieces.flatMap(
    ({ text, isProse }) =>
      (isProse && (POSSIBLE_CONTINUATION.exec(text) ?? CONTINUATION.exec(text))) || [],
  );
  // Without the clause, an open UPDATE or DELETE could change more rows than the user means.
  if (!clause || !OPEN_CHANGE.test(maskQuotes(withoutComments(block)))) return pieces;
  const doubt = inDoubt(clause, 'It may continue the code block above it.');
  const rest = pieces.map((each) =>
    each.isProse ? { ...each, text: each.text.replace(clause, '') } : each,
  );
  return [{ text: `${clause}\n`, doubt }, ...rest];
}

/** Matches a line that warns against the block below it. */
const WARNING =
  /\b(?:do not|don['’]t|never)[*_]*\s+(?:run|execute|do)\s+(?:this|these|the following)\b/i;

/** Matches a character that marks a line as a statement, a prompt or a comment. */
const SQL_SYMBOL = /[;='>]|^[-#/]/;
/** Matches a row, a rule or the row count of a result. */
const RESULT_LINE = /\||^[-+= ]+$|^\(\d+ rows?\)$/;

/** `transcript.ts` finds only the results that have a frame, or that follow a prompt. */
function isBareResult(code: string): boolean {
  const [header = '', ...rows] = code.match(/\S.*/g) ?? [];
  const isHeader = header.includes('|') && !SQL_SYMBOL.test(header) && !startsWithVerb(header);
  return isHeader && rows.length > 0 && rows.every((row) => RESULT_LINE.test(row.trim()));
}

function readBlock(code: string, above: string): Piece {
  if (isBareResult(code)) return { text: ';\n' };
  const introduction =
    above
      .trimEnd()
      .split(/[\r\n]/)
      .at(-1) ?? '';
  const isWarnedAgainst =
    WARNING.test(introduction) &&
    splitStatements(withoutComments(code)).some(({ normalized }) => !QUERY.test(normalized));
  const reason = `It is below the warning ${quoteStatement(introduction)}.`;
  return { text: `;\n${code}`, doubt: isWarnedAgainst ? inDoubt(code, reason) : undefined };
}

function joinBlocks(text: string, accepts: Accepts): SqlReading {
  const pieces = text.split(FENCED_BLOCKS).flatMap((part, i, parts) => {
    const above = parts[i - 1] ?? '';
    if (i % 2 === 1) return readBlock(part, above);
    const outside = part.replace(/\r\n?|[\u2028\u2029]/g, '\n');
    return i === 0 ? readOutside(outside) : readBelow(above, outside);
  });
  const reading = joinPieces(pieces, accepts, 'markdown');
  return { ...reading, sql: reading.sql.slice(';\n'.length) };
}

/** True if the text ends inside a string or a comment, where a fence is not markup. */
function endsInsideSql(text: string): boolean {
  // Next to statements, only an unmistakable apostrophe is taken for prose.
  const apostrophe = /;\s*$/m.test(text) ? CONTRACTION : APOSTROPHE;
  const { sql } = scanSql(text.replace(apostrophe, '').replaceAll('```', ''), 'mysql');
  return hasUnclosedQuote(sql) || maskQuotes(sql).includes('/*');
}

/** Markdown also has fences of tildes. A single such line, or one beside backticks, may be a rule. */
function withBacktickFences(text: string): string {
  const [first, second] = text.includes('```') ? [] : text.matchAll(TILDE_FENCES);
  const isFenced = first && second && !endsInsideSql(text.slice(0, first.index));
  return isFenced ? text.replace(TILDE_FENCES, '$1```') : text;
}

/** Returns only the code from Markdown text. Text without code markup is returned unchanged. */
export function readMarkdown(markdown: string, accepts: Accepts): SqlReading {
  const text = withBacktickFences(markdown);
  const blocks = [...text.matchAll(FENCED_BLOCKS)].filter(([, code]) => code?.trim());
  const isSingleBlock = blocks.length === 1 && /^\s*```.*```\s*$/s.test(text);
  if (blocks[0] && !isSingleBlock && !endsInsideSql(text.slice(0, blocks[0].index)))
    return joinBlocks(text, accepts);
  const sql = text
    .replace(CODE_FENCE, replaceWithSpaces)
    .replace(/^(\s*)`(?=[^`]*`\s*$)([^`]+\s[^`]+)`\s*$/, '$1 $2');
  return { sql, skipped: [], doubts: [] };
}
