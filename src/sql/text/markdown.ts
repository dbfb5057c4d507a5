/**
 * Finds the SQL in Markdown text, such as a chat message or a tutorial.
 *
 * Code blocks run, and so does SQL next to them that has no prose around it. Prose can quote a
 * statement in order to warn against it, so a statement that belongs to a sentence is skipped and
 * named. If one merely stands near prose, and is more than a query, the user has to decide.
 */
import { describeInlineStatements, describeQuoted, STATEMENT_START } from './prose.ts';
import { scanSql } from './scan-sql.ts';
import {
  hasUnclosedQuote,
  maskQuotes,
  QUOTED,
  replaceWithSpaces,
  splitStatements,
} from './split-sql.ts';
import { quoteStatement, type SqlReading } from './sql-reading.ts';
import { startsWithVerb } from './verb-spelling.ts';

/**
 * Matches a Markdown code fence at the start or end of the text. A fence elsewhere may be part of a
 * string literal.
 */
const CODE_FENCE = /^\s*```(?:[\w-]*(?=[ \t]*[\r\n]))?|```\s*$/g;
/** Matches a Markdown code block. A selection may have left out the last closing fence. */
const FENCED_BLOCKS =
  /^[ \t\ufeff]*```[ \t]*(?:[\w-]+(?: +\w+=[^\r\n]*)?[ \t]*)?(?:\r?\n|\r)(.*?)(?:^[ \t]*```|(?<=;)```[ \t]*$|(?!.))/gms;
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
const LINE = /.*/y;
/** Matches what a user adds below a block to finish its last statement. */
const CONTINUATION =
  /\b(?<=^[ \t]*)(?:where|and|or)\s+\S+?\s*(?:[=<>!]|\b(?:in\s*\(|between \S+ and|like '|is (?:not )?null))(?:'[^'\n]*'|(?!\n\s*\n)[^;])*;?/im;
const OPEN_CHANGE = /(?:^|;)\s*(?:update|delete)\b[^;]*$/i;
const SENTENCE_END = /[.:!?。：][*_]*\s*$/m;
const INTRODUCTION = /[:：][*_]*\s*$/;

const QUERY = /^(?:select|show|explain|desc)/i;
/** Without one of these, the statements after it would have another effect. */
const SESSION_STATEMENT = /^(?:begin|start|rollback|savepoint|use|set)\b/i;

/** A statement, or a line of prose. */
interface Piece {
  readonly text: string;
  readonly isProse: boolean;
}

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
    pieces.push({ text: statement + space, isProse: false });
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

const askAbout = (code: string): string =>
  `Should ${quoteStatement(withoutComments(code))} run? It is outside the code blocks, next to prose. Move it into a block, or remove it.`;

/** Reads the text before, between or after the code blocks. */
function readOutside(text: string, isBeforeBlock: boolean): SqlReading {
  const pieces = splitPieces(text);
  const hasProse = pieces.some(({ isProse }) => isProse);
  const [kept, skipped, unclear]: [string[], string[], string[]] = [[], [], []];
  const runsAlone = (statement: string): boolean => !hasProse || QUERY.test(statement);
  const isNeeded = (statement: string): boolean =>
    isBeforeBlock && SESSION_STATEMENT.test(statement);
  let isIntroduced = false;
  for (const { text, isProse } of pieces) {
    if (isProse) {
      isIntroduced = INTRODUCTION.test(text);
      skipped.push(...describeInlineStatements(text));
    } else if (!isIntroduced && runsAlone(text)) kept.push(text);
    else if (!isIntroduced || isNeeded(text)) unclear.push(text);
    else skipped.push(describeQuoted(withoutComments(text)));
  }
  return {
    sql: kept.map((statement) => `;\n${statement}\n`).join(''),
    skipped,
    question: unclear[0] && askAbout(unclear[0]),
  };
}

/** Reads the text below a block, which may start with the rest of the block's last statement. */
function readBelow(block: string, text: string, isBeforeBlock: boolean): SqlReading {
  const clause = CONTINUATION.exec(text);
  if (clause?.index === text.search(/\S/) && !SENTENCE_END.test(maskQuotes(clause[0]))) {
    const rest = readOutside(text.slice(clause.index + clause[0].length), isBeforeBlock);
    return { ...rest, sql: `${clause[0]}\n${rest.sql}` };
  }
  const reading = readOutside(text, isBeforeBlock);
  // Without the clause, an open UPDATE or DELETE could change more rows than the user means.
  const isUnclear = clause && OPEN_CHANGE.test(maskQuotes(withoutComments(block)));
  return isUnclear ? { ...reading, question: askAbout(clause[0]) } : reading;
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

function readBlock(code: string, above: string): SqlReading {
  if (isBareResult(code)) return { sql: ';\n', skipped: [] };
  const introduction =
    above
      .trimEnd()
      .split(/[\r\n]/)
      .at(-1) ?? '';
  const change =
    WARNING.test(introduction) &&
    splitStatements(withoutComments(code)).find(({ normalized }) => !QUERY.test(normalized));
  const reading = { sql: `;\n${code}`, skipped: [] };
  if (!change) return reading;
  const question = `Should ${quoteStatement(change.normalized)} run? The line above its code block warns against it. Remove the block, or the warning.`;
  return { ...reading, question };
}

function joinBlocks(text: string): SqlReading {
  const parts = text.split(FENCED_BLOCKS);
  const readings = parts.map((part, i): SqlReading => {
    if (i % 2 === 1) return readBlock(part, parts[i - 1] ?? '');
    const [outside, isBeforeBlock] = [
      part.replace(/\r\n?|[\u2028\u2029]/g, '\n'),
      i + 1 < parts.length,
    ];
    return i === 0
      ? readOutside(outside, isBeforeBlock)
      : readBelow(parts[i - 1] ?? '', outside, isBeforeBlock);
  });
  return {
    sql: readings
      .map(({ sql }) => sql)
      .join('')
      .slice(';\n'.length),
    skipped: readings.flatMap(({ skipped }) => skipped),
    question: readings.find(({ question }) => question)?.question,
  };
}

/** True if the text ends inside a string or a comment, where a fence is not markup. */
function endsInsideSql(text: string): boolean {
  // Next to statements, only an unmistakable apostrophe is taken for prose.
  const apostrophe = /;\s*$/m.test(text) ? CONTRACTION : APOSTROPHE;
  const { sql } = scanSql(text.replace(apostrophe, '').replaceAll('```', ''), 'mysql');
  return hasUnclosedQuote(sql) || maskQuotes(sql).includes('/*');
}

/** Returns only the code from Markdown text. Text without code markup is returned unchanged. */
export function readMarkdown(text: string): SqlReading {
  const blocks = [...text.matchAll(FENCED_BLOCKS)].filter(([, code]) => code?.trim());
  const isSingleBlock = blocks.length === 1 && /^\s*```.*```\s*$/s.test(text);
  if (blocks[0] && !isSingleBlock && !endsInsideSql(text.slice(0, blocks[0].index)))
    return joinBlocks(text);
  const sql = text
    .replace(CODE_FENCE, replaceWithSpaces)
    .replace(/^(\s*)`(?=[^`]*`\s*$)([^`]+\s[^`]+)`\s*$/, '$1 $2');
  return { sql, skipped: [] };
}
