import { isAstNode } from './ast.ts';
import { SUPPORTED_STATEMENTS_TEXT } from './parse-statement.ts';
import { hasUnclosedQuote, QUOTED } from './text/split-sql.ts';
import { findSyntaxHint } from './text/syntax-hints.ts';

const SUPPORTED_VERBS = new Set(
  'select insert replace update delete explain describe desc begin start savepoint release commit rollback set create alter drop truncate use show'.split(
    ' ',
  ),
);

/** The first keywords of MySQL statements that Redoscope does not support. */
const UNSUPPORTED_VERBS = new Set(
  'analyze call check checksum do flush grant handler kill load lock optimize purge rename repair reset revoke table unlock values with xa'.split(
    ' ',
  ),
);

const CLAUSE_KEYWORD = /^(?:from|where|and|or|group|having|order|limit)$/i;
/** A semicolon in a string ends no statement, even if the string is never closed. */
const WHOLE_STATEMENTS = new RegExp(`^(?:${QUOTED}|[^'"\`])*;`);

/** A position in a statement that was cut from a file would not refer to the file's lines. */
export type ErrorStyle = 'with position' | 'without position';

/**
 * Returns a message for the user that explains a parse error in `text`. If the text was rewritten
 * before parsing, `parsed` is the rewritten version.
 */
export function describeSyntaxError(
  text: string,
  error: unknown,
  style: ErrorStyle,
  parsed = text,
): string {
  const stop = errorOffset(parsed, error);
  // Map the offset back to the original text by its distance from the end, because the text after
  // the error is usually not rewritten.
  const offset = stop === null ? null : Math.max(0, stop + text.length - parsed.length);
  return describeSyntaxErrorAt(text, offset, style, error);
}

/** Explains a parse error at `offset`, which is null if `error` has no location. */
export function describeSyntaxErrorAt(
  text: string,
  offset: number | null,
  style: ErrorStyle,
  error?: unknown,
): string {
  const verb = statementVerbAt(text, offset ?? 0);
  if (UNSUPPORTED_VERBS.has(verb.toLowerCase())) {
    return `${verb.toUpperCase()} is not supported in Redoscope: use ${SUPPORTED_STATEMENTS_TEXT}.`;
  }
  if (CLAUSE_KEYWORD.test(verb))
    return `“${verb}” cannot start a statement. Run it together with the lines before it. In the SQL panel, Shift+Enter adds a line.`;
  const isUnknown = verb !== '' && !SUPPORTED_VERBS.has(verb.toLowerCase());
  // An apostrophe in prose is not a string that lacks its closing quote.
  const cause = isUnknown && hasUnclosedQuote(text) ? null : findSyntaxHint(text, offset ?? 0);
  if (cause !== null) return style === 'with position' ? withLocation(cause, text, offset) : cause;
  if (isUnknown) {
    return `“${verb}” is not a known statement: use ${SUPPORTED_STATEMENTS_TEXT}.`;
  }
  return offset === null ? describeUnlocatedError(error) : describeErrorAt(text, offset, style);
}

const withLocation = (cause: string, text: string, offset: number | null): string =>
  offset && text.includes('\n')
    ? `${cause} Parsing stopped at ${formatLineAndColumn(text, offset)}.`
    : cause;

function describeErrorAt(text: string, offset: number, style: ErrorStyle): string {
  // The parser can stop in the middle of a word that starts like a keyword, so move back to the
  // start of the word.
  const from = /\w/.test(text[offset] ?? '') ? text.slice(0, offset).search(/\w*$/) : offset;
  const location = style === 'with position' ? ` at ${formatLineAndColumn(text, from)}` : '';
  const rest = text.slice(from).trim();
  if (rest === '') return `The statement ends unexpectedly${location}.`;
  return `Syntax error near “${errorExcerpt(rest)}”${location}.`;
}

/**
 * Returns the offset in `text` at which parsing failed, or null if the error has no location. The
 * parser's own offset excludes leading whitespace.
 */
function errorOffset(text: string, error: unknown): number | null {
  const start =
    isAstNode(error) && isAstNode(error['location']) ? error['location']['start'] : null;
  const offset = isAstNode(start) ? start['offset'] : null;
  return typeof offset === 'number' ? offset + text.length - text.trimStart().length : null;
}

/**
 * Describes an error that has no location, which means that the syntax was valid but a semantic
 * check failed.
 */
function describeUnlocatedError(error: unknown): string {
  const row = error instanceof Error ? /value count at row (\d+)/.exec(error.message)?.[1] : null;
  return row
    ? `Row ${row} has the wrong number of values: give one value per listed column.`
    : 'This statement could not be parsed. Simplify it.';
}

function statementVerbAt(text: string, offset: number): string {
  const statement = text.slice(WHOLE_STATEMENTS.exec(text.slice(0, offset))?.[0].length);
  return /^\s*([a-z_]+)/i.exec(statement)?.[1] ?? '';
}

const errorExcerpt = (text: string): string => {
  const [line = ''] = text.split('\n');
  return line.length > 20 ? `${line.slice(0, 20)}…` : line;
};

function formatLineAndColumn(text: string, offset: number): string {
  const before = text.slice(0, offset).split('\n');
  return `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`;
}
