import type { Statement } from '../../database/statements/statement.ts';
import { bad, good, type Result } from '../../engine/result.ts';
import { alterClauses } from './alter-clauses.ts';
import { isNode, Refusal } from './ast.ts';
import { explained, withoutExplain } from './explain.ts';
import { isPlain } from './read-plain.ts';
import { readStatement, SUPPORTED } from './read-statement.ts';
import { rewritten } from './rewrite.ts';
import { isNeedless, NOTHING_NEEDED } from './text/needless.ts';
import { ofAnotherSystem } from './text/other-systems.ts';
import { asTyped } from './text/pasted.ts';
import { hasOpenQuote, type SqlPiece, sqlPieces } from './text/pieces.ts';

const LONGEST_TEXT = 4_000;
export const MOST_STATEMENTS = 20;

interface SqlParser {
  astify(text: string, options: { readonly database: string }): unknown;
}

/** MySQL's dialect alone, some 53 kB gzipped, fetched with the first statement typed. */
async function loadParser(): Promise<SqlParser> {
  const loaded: unknown = await import('node-sql-parser/build/mysql.js');
  const module = isNode(loaded) && isNode(loaded['default']) ? loaded['default'] : loaded;
  const { Parser } = module as { readonly Parser: new () => SqlParser };
  return new Parser();
}

/**
 * Reads SQL as it is typed: one or more statements, separated by semicolons. The parser's tree goes no
 * further than this folder, so that a run never depends on its version. A text that cannot be taken
 * gives a sentence that says what is wrong, where, and what to do; it never throws, whatever the text.
 */
export async function parseSql(text: string): Promise<Result<readonly Statement[]>> {
  if (text.length > LONGEST_TEXT) {
    return bad(`The text has ${text.length} characters and ${LONGEST_TEXT} fit: split it.`);
  }
  const parser = await loadParser();
  const typed = asTyped(text);
  const parsed = eachAlone(parser, typed) ?? parse(parser, typed);
  const read = parsed.ok ? readAll(parsed.value) : parsed;
  return read.ok ? read : bad(ofAnotherSystem(typed) ?? read.problem);
}

function parse(parser: SqlParser, text: string): Result<readonly unknown[]> {
  try {
    return good(treesOf(parser, text));
  } catch (error) {
    return (
      explainedChange(parser, text) ?? inOtherWords(parser, text) ?? bad(syntaxProblem(text, error))
    );
  }
}

/** One statement at a time, where some are read without the parser; null when none is. */
function eachAlone(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const all = sqlPieces(text);
  const pieces = all.filter((piece) => !isNeedless(piece, all));
  const isAlone = ({ words, text: own }: SqlPiece) => isPlain(words) || alterClauses(own);
  if (pieces.length === all.length && !pieces.some(isAlone)) return null;
  if (pieces.length === 0) return bad(NOTHING_NEEDED);
  const trees: unknown[] = [];
  for (const piece of pieces) {
    const parsed = isPlain(piece.words)
      ? good([{ type: 'plain', words: piece.words }])
      : (clauseByClause(parser, piece.text) ?? parse(parser, piece.text));
    if (!parsed.ok) return parsed;
    trees.push(...parsed.value);
  }
  return good(trees);
}

/** The tree of an ALTER TABLE; null for any other statement. */
function clauseByClause(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const clauses = alterClauses(text);
  if (clauses === null) return null;
  const additions: unknown[] = [];
  for (const addition of clauses.additions) {
    const parsed = parse(parser, addition);
    if (!parsed.ok) return parsed;
    additions.push(...parsed.value);
  }
  return good([{ type: 'alter', additions, others: clauses.others }]);
}

function treesOf(parser: SqlParser, text: string): readonly unknown[] {
  const tree = parser.astify(text, { database: 'mysql' });
  // Of a comment before a semicolon it makes an empty list.
  return [tree].flat(2);
}

/** The trees of a text that begins with the EXPLAIN of a change; null for any other. */
function explainedChange(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const change = withoutExplain(text);
  if (change === text) return null;
  const parsed = parse(parser, change);
  return parsed.ok
    ? good(parsed.value.map((tree, i) => (i === 0 ? explained(tree) : tree)))
    : parsed;
}

/** The text in words that the parser knows, if it has any that it does not; null when that is no help. */
function inOtherWords(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const other = rewritten(text);
  if (other === text) return null;
  try {
    return good(treesOf(parser, other));
  } catch (error) {
    return bad(syntaxProblem(other, error));
  }
}

function readAll(trees: readonly unknown[]): Result<readonly Statement[]> {
  if (trees.length === 0)
    return bad('There is no statement here: try INSERT INTO orders VALUES (123).');
  if (trees.length > MOST_STATEMENTS) {
    return bad(
      `These are ${trees.length} statements and ${MOST_STATEMENTS} may run at once: split them.`,
    );
  }
  const statements: Statement[] = [];
  for (const [i, tree] of trees.entries()) {
    const statement = readOne(tree);
    if (!statement.ok) {
      return trees.length === 1 ? statement : bad(`Statement ${i + 1}: ${statement.problem}`);
    }
    statements.push(statement.value);
  }
  return good(statements);
}

function readOne(tree: unknown): Result<Statement> {
  try {
    return good(readStatement(tree));
  } catch (error) {
    if (error instanceof Refusal) return bad(error.message);
    return bad('This statement is too complicated to read here: make it simpler.');
  }
}

const VERBS = new Set(
  'select insert replace update delete explain describe desc begin start savepoint release commit rollback set create alter drop truncate use show'.split(
    ' ',
  ),
);

/** What MySQL knows and this page does not. */
const OTHER_VERBS = new Set(
  'analyze call grant kill load lock optimize rename reset revoke table unlock with'.split(' '),
);

function syntaxProblem(text: string, error: unknown): string {
  const offset = offsetOf(text, error);
  const verb = firstWord(text, offset ?? 0);
  if (OTHER_VERBS.has(verb.toLowerCase())) {
    return `${verb.toUpperCase()} is not supported here: use ${SUPPORTED}.`;
  }
  if (verb !== '' && !VERBS.has(verb.toLowerCase())) {
    return `“${verb}” does not begin a statement: use ${SUPPORTED}.`;
  }
  if (offset === null) return problemWithoutPlace(error);
  const place = placeOf(text, offset);
  const found = text.slice(offset).trim();
  if (found === '' && hasOpenQuote(text)) return 'A quote is opened and not closed: close it.';
  if (found === '') return `The statement ends too early, at ${place}: something is missing there.`;
  return `“${nearText(found)}” is not expected at ${place}: check that place and the word before it.`;
}

/** Where in the text the parser stopped. It counts from the first character that is no space. */
function offsetOf(text: string, error: unknown): number | null {
  const start = isNode(error) && isNode(error['location']) ? error['location']['start'] : null;
  const offset = isNode(start) ? start['offset'] : null;
  return typeof offset === 'number' ? offset + text.length - text.trimStart().length : null;
}

/** The parser understood every word, but refuses what they say. */
function problemWithoutPlace(error: unknown): string {
  const row = error instanceof Error ? /value count at row (\d+)/.exec(error.message)?.[1] : null;
  return row
    ? `Row ${row} has not as many values as columns are named: give one value for each.`
    : 'This statement cannot be read here: make it simpler.';
}

/** The word that the statement around an offset begins with. */
function firstWord(text: string, offset: number): string {
  const statement = text.slice(text.slice(0, offset).lastIndexOf(';') + 1);
  return /^\s*([a-z_]+)/i.exec(statement)?.[1] ?? '';
}

const nearText = (text: string): string => {
  const [line = ''] = text.split('\n');
  return line.length > 20 ? `${line.slice(0, 20)}…` : line;
};

function placeOf(text: string, offset: number): string {
  const before = text.slice(0, offset).split('\n');
  return `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`;
}
