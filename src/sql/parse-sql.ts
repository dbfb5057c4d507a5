/**
 * The SQL front end, which converts MySQL text to the plain `Statement` values that the simulation
 * executes.
 *
 * `parseSql` normalizes the text (`text/`) and parses it with the node-sql-parser library. Syntax
 * that the library lacks is rewritten first (`rewrite.ts`) or parsed directly
 * (`parse-by-regex.ts`, `definition/`). `parse-statement.ts` then passes each syntax tree to the
 * converter for its statement type, which must read all of it (`tree/read-whole-tree.ts`).
 * Unsupported features are rejected by name, with a suggested alternative.
 */

import { SqlRejectionError } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { formatNumber } from '../text/format.ts';
import { isAstNode } from './ast.ts';
import { compileChecks } from './definition/enforce.ts';
import { isDefinition, parseDefinition } from './definition/parse-definition.ts';
import { UnexpectedTokenError } from './definition/token-reader.ts';
import { isHandledByRegex } from './parse-by-regex.ts';
import { astToStatement } from './parse-statement.ts';
import { markLongDecimals, rewriteForParser } from './rewrite.ts';
import { describeSyntaxError, describeSyntaxErrorAt, type ErrorStyle } from './syntax-error.ts';
import { loadMarkdownFor, MARKDOWN_LOAD_ERROR } from './text/markdown/load-markdown.ts';
import {
  findZeroKeyProblem,
  isNoOpStatement,
  NO_OP_STATEMENT_MESSAGE,
} from './text/no-op-statements.ts';
import { normalizeLiterals } from './text/normalize-literals.ts';
import { findOtherDialectHint } from './text/other-dialects.ts';
import { findPreviewProblem } from './text/preview.ts';
import { MAX_SQL_LENGTH, readSql } from './text/read-sql.ts';
import { type StatementText, splitStatements } from './text/split-sql.ts';
import { messagesOf, type SqlReading } from './text/sql-reading.ts';
import { findMisreadFeature, findUnsupportedFeature } from './text/unsupported-features.ts';
import { hasMarkedNumber, restoreNumbers } from './tree/exact-numbers.ts';

const MAX_STATEMENTS = 20;

/**
 * A placeholder for a no-op statement, which keeps the statement numbers in error messages correct.
 */
const SKIPPED_STATEMENT = Symbol('passed over');

interface SqlParser {
  astify(text: string, options: { readonly database: string }): unknown;
}

/** Kept because an import parses hundreds of statements, and each dynamic import has a cost. */
let parser: SqlParser;

/**
 * Loads the MySQL-only build of the parser library (about 53 kB gzipped). It is fetched when the
 * first statement is parsed.
 */
async function loadParser(): Promise<SqlParser> {
  const loaded: unknown = await import('node-sql-parser/build/mysql.js');
  const module = isAstNode(loaded) && isAstNode(loaded['default']) ? loaded['default'] : loaded;
  const { Parser } = module as { readonly Parser: new () => SqlParser };
  return new Parser();
}

/** The syntax tree of each statement. */
type Trees = Result<readonly unknown[]>;

/**
 * Parses one or more SQL statements separated by semicolons. Invalid input never causes an
 * exception: it returns an error message that says what is wrong, where, and how to fix it. The
 * parser library's syntax tree is not exposed outside this folder, so a run never depends on the
 * library's version. A text that needs a preview is refused, so no caller can run it unseen.
 */
export async function parseSql(
  text: string,
  style: ErrorStyle = 'with position',
): Promise<Result<readonly Statement[]>> {
  if (text.length > MAX_SQL_LENGTH) {
    return err(
      `This SQL is too long (${formatNumber(text.length)} characters; the limit is ${formatNumber(MAX_SQL_LENGTH)}). Split it, or drop it on the page as a .sql file.`,
    );
  }
  parser ??= await loadParser();
  if (!(await loadMarkdownFor(text))) return err(MARKDOWN_LOAD_ERROR);
  const reading = await toPlainSql(text);
  const unconfirmed = findPreviewProblem(reading);
  if (unconfirmed !== null) return err(unconfirmed);
  const { sql } = reading;
  const messages = messagesOf(reading);
  if (messages.length > 0 && splitStatements(sql).length === 0)
    return err(`Nothing was run. ${messages.join(' ')}`);
  const normalized = normalizeLiterals(sql);
  const parsed = parseText(normalized, style);
  const statements = parsed.ok ? toStatements(parsed.value, style) : parsed;
  if (statements.ok) {
    const misread =
      findMisreadFeature(normalized) ?? findZeroKeyProblem(normalized, statements.value);
    return misread === null ? statements : err(misread);
  }
  return err(
    findOtherDialectHint(normalized) ?? findUnsupportedFeature(normalized) ?? statements.problem,
  );
}

/**
 * Reads typed text or a file as MySQL does. If a `--` without a space after it then causes a syntax
 * error, the text's author means it as a comment, as in other databases.
 */
export async function toPlainSql(text: string, instance?: string): Promise<SqlReading> {
  await loadMarkdownFor(text);
  const mysql = readSql(text, 'mysql', instance);
  if (!mysql.sql.includes('- -')) return mysql;
  const standard = readSql(text, 'standard', instance);
  const statementsOf = ({ sql }: SqlReading) =>
    splitStatements(sql).map(({ normalized }) => normalized);
  const unaffected = new Set(statementsOf(standard));
  parser ??= await loadParser();
  for (const sql of statementsOf(mysql)) {
    if (unaffected.has(sql)) continue;
    const canCalculate = /^(?:select|insert|replace|update|delete|explain|desc)/i.test(sql);
    if (!canCalculate || sql.length > MAX_SQL_LENGTH) return standard;
    if (!parseText(normalizeLiterals(sql), 'without position').ok) return standard;
  }
  return mysql;
}

const parseText = (text: string, style: ErrorStyle): Trees =>
  parseSeparately(text, style) ?? parseWithFallbacks(text, style);

function parseWithFallbacks(text: string, style: ErrorStyle): Trees {
  try {
    return ok(parseToAsts(text));
  } catch (error) {
    return (
      parseExplainedDml(text, style) ??
      parseRewritten(text, style) ??
      err(describeSyntaxError(text, error, style))
    );
  }
}

/**
 * Parses the statements one at a time, which is necessary if any is a no-op, a definition, or
 * handled by `parseByRegex`. Returns null if the text can be parsed as a whole.
 */
function parseSeparately(text: string, style: ErrorStyle): Trees | null {
  const all = splitStatements(text);
  const pieces = all.filter((piece) => !isNoOpStatement(piece, all));
  const needsSeparateParse = ({ normalized }: StatementText) =>
    isHandledByRegex(normalized) || isDefinition(normalized);
  if (pieces.length === all.length && !pieces.some(needsSeparateParse)) return null;
  if (pieces.length === 0) return err(NO_OP_STATEMENT_MESSAGE);
  const trees: unknown[] = [];
  for (const piece of all) {
    if (!pieces.includes(piece)) {
      trees.push(SKIPPED_STATEMENT);
      continue;
    }
    if (isDefinition(piece.normalized)) {
      // The parser library is not involved, so the statement's text takes the place of its tree.
      trees.push(piece.text);
      continue;
    }
    const parsed = isHandledByRegex(piece.normalized)
      ? ok([{ type: 'unparsed', text: piece.normalized }])
      : parseWithFallbacks(piece.text, style);
    if (!parsed.ok) return parsed;
    trees.push(...parsed.value);
  }
  return ok(trees);
}

function parseToAsts(text: string): readonly unknown[] {
  const marked = markLongDecimals(text);
  const parsed = parser.astify(marked, { database: 'mysql' });
  const tree = hasMarkedNumber(marked) ? restoreNumbers(parsed) : parsed;
  // The parser library returns a nested empty array for a comment followed by a semicolon.
  return [tree].flat(2);
}

/**
 * Parses text that starts with EXPLAIN UPDATE or EXPLAIN DELETE, which the parser library lacks.
 * Returns null for any other text.
 */
function parseExplainedDml(text: string, style: ErrorStyle): Trees | null {
  // The spaces preserve the positions of errors.
  const dml = text.replace(/^\s*explain(?=\s+(update|delete)\b)/i, ({ length }) =>
    ' '.repeat(length),
  );
  if (dml === text) return null;
  const parsed = parseWithFallbacks(dml, style);
  return parsed.ok
    ? ok(parsed.value.map((tree, i) => (i === 0 ? { type: 'explain', expr: tree } : tree)))
    : parsed;
}

/**
 * Parses the text after rewriting the MySQL syntax that the parser library does not support.
 * Returns null if there is nothing to rewrite.
 */
function parseRewritten(text: string, style: ErrorStyle): Trees | null {
  const rewrittenSql = rewriteForParser(text);
  if (rewrittenSql === text) return null;
  try {
    return ok(parseToAsts(rewrittenSql));
  } catch (error) {
    return err(describeSyntaxError(text, error, style, rewrittenSql));
  }
}

function toStatements(trees: readonly unknown[], style: ErrorStyle): Result<readonly Statement[]> {
  if (trees.length === 0)
    return err("No SQL statement found. Try INSERT INTO orders VALUES (123, 'tea').");
  const count = trees.filter((tree) => tree !== SKIPPED_STATEMENT).length;
  if (count > MAX_STATEMENTS) {
    return err(`Too many statements (${count}): run at most ${MAX_STATEMENTS} at a time.`);
  }
  const statements: Statement[] = [];
  for (const [i, tree] of trees.entries()) {
    if (tree === SKIPPED_STATEMENT) continue;
    const statement = tryToStatement(tree, style);
    if (!statement.ok) {
      return trees.length === 1 ? statement : err(`Statement ${i + 1}: ${statement.problem}`);
    }
    statements.push(statement.value);
  }
  return ok(statements);
}

function tryToStatement(tree: unknown, style: ErrorStyle): Result<Statement> {
  const parseCheck = (sql: string) => {
    const parsed = parseWithFallbacks(sql, 'without position');
    const statements = parsed.ok ? toStatements(parsed.value, 'without position') : parsed;
    const problem = statements.ok ? findMisreadFeature(sql) : findUnsupportedFeature(sql);
    return problem === null ? statements : err(problem);
  };
  try {
    return ok(
      typeof tree === 'string'
        ? compileChecks(parseDefinition(tree), parseCheck)
        : astToStatement(tree),
    );
  } catch (error) {
    if (error instanceof UnexpectedTokenError)
      return err(describeSyntaxErrorAt(String(tree), error.offset, style));
    if (error instanceof SqlRejectionError) return err(error.message);
    return err('This statement is too complex to parse. Simplify it.');
  }
}
