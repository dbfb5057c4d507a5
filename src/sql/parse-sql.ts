import type { Statement } from '../sim/database/statements/statement.ts';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { formatNumber } from '../text/format.ts';
import { alterClauses } from './alter-clauses.ts';
import { isNode, Refusal } from './ast.ts';
import { explained, withoutExplain } from './explain.ts';
import { isHandledByRegex } from './read-plain.ts';
import { readStatement } from './read-statement.ts';
import { rewritten } from './rewrite.ts';
import { syntaxProblem } from './syntax-problem.ts';
import { isNeedless, NOTHING_NEEDED } from './text/needless.ts';
import { ofAnotherSystem } from './text/other-systems.ts';
import { asTyped } from './text/pasted.ts';
import { type SqlPiece, sqlPieces } from './text/pieces.ts';

const LONGEST_TEXT = 4_000;
export const MAX_STATEMENTS = 20;

/** In place of a statement that asks for nothing: it keeps its number. */
const PASSED_OVER = Symbol('passed over');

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
    return err(
      `This SQL is too long (${formatNumber(text.length)} characters; the limit is ${formatNumber(LONGEST_TEXT)}). Split it, or drop it on the page as a .sql file.`,
    );
  }
  const parser = await loadParser();
  const typed = asTyped(text);
  const parsed = eachAlone(parser, typed) ?? parse(parser, typed);
  const read = parsed.ok ? readAll(parsed.value) : parsed;
  return read.ok ? read : err(ofAnotherSystem(typed) ?? read.problem);
}

function parse(parser: SqlParser, text: string): Result<readonly unknown[]> {
  try {
    return ok(treesOf(parser, text));
  } catch (error) {
    return (
      explainedChange(parser, text) ??
      parseRewritten(parser, text) ??
      err(syntaxProblem(text, error))
    );
  }
}

/** One statement at a time, where some are read without the parser; null when none is. */
function eachAlone(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const all = sqlPieces(text);
  const pieces = all.filter((piece) => !isNeedless(piece, all));
  const isAlone = ({ normalized, text: sql }: SqlPiece) =>
    isHandledByRegex(normalized) || alterClauses(sql);
  if (pieces.length === all.length && !pieces.some(isAlone)) return null;
  if (pieces.length === 0) return err(NOTHING_NEEDED);
  const trees: unknown[] = [];
  for (const piece of all) {
    if (!pieces.includes(piece)) {
      trees.push(PASSED_OVER);
      continue;
    }
    const parsed = isHandledByRegex(piece.normalized)
      ? ok([{ type: 'plain', words: piece.normalized }])
      : (clauseByClause(parser, piece.text) ?? parse(parser, piece.text));
    if (!parsed.ok) return parsed;
    trees.push(...parsed.value);
  }
  return ok(trees);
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
  return ok([{ type: 'alter', additions, others: clauses.others }]);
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
  return parsed.ok ? ok(parsed.value.map((tree, i) => (i === 0 ? explained(tree) : tree))) : parsed;
}

/** The text in words that the parser knows, if it has any that it does not; null when that is no help. */
function parseRewritten(parser: SqlParser, text: string): Result<readonly unknown[]> | null {
  const other = rewritten(text);
  if (other === text) return null;
  try {
    return ok(treesOf(parser, other));
  } catch (error) {
    return err(syntaxProblem(text, error, other));
  }
}

function readAll(trees: readonly unknown[]): Result<readonly Statement[]> {
  if (trees.length === 0)
    return err('No SQL statement found. Try INSERT INTO orders VALUES (123).');
  const count = trees.filter((tree) => tree !== PASSED_OVER).length;
  if (count > MAX_STATEMENTS) {
    return err(`Too many statements (${count}): run at most ${MAX_STATEMENTS} at a time.`);
  }
  const statements: Statement[] = [];
  for (const [i, tree] of trees.entries()) {
    if (tree === PASSED_OVER) continue;
    const statement = readOne(tree);
    if (!statement.ok) {
      return trees.length === 1 ? statement : err(`Statement ${i + 1}: ${statement.problem}`);
    }
    statements.push(statement.value);
  }
  return ok(statements);
}

function readOne(tree: unknown): Result<Statement> {
  try {
    return ok(readStatement(tree));
  } catch (error) {
    if (error instanceof Refusal) return err(error.message);
    return err('This statement is too complex to parse. Simplify it.');
  }
}
