/**
 * The one reader of typed, pasted and dropped SQL. `markdown/` finds the code amid prose, and then
 * `scan-sql.ts` resolves comments, line ends and typography, and skips what `transcript.ts`
 * recognizes as a client's prompts and output. All later code sees only statements and quotes.
 */

import { markdownReader, mayHaveFence } from './markdown/load-markdown.ts';
import { findInstanceNotice } from './notices/instances.ts';
import { findSessionNotice } from './notices/sessions.ts';
import { type DashRule, scanSql } from './scan-sql.ts';
import { type Accepts, quoteStatement, type SqlReading } from './sql-reading.ts';
import { Transcript } from './transcript.ts';

/** The limit for typed or pasted text. A dropped file can be longer. */
export const MAX_SQL_LENGTH = 4_000;

/** Per-line prefixes to strip: email quote markers and line numbers. */
const LINE_PREFIXES = [/^[ \t]*> ?/gm, /^[ \t]*\d+[.:]?(?:[^\S\r\n]|$)/gm];

function stripLinePrefixes(text: string): string {
  const lines = text.match(/.+/g) ?? [];
  const prefix = LINE_PREFIXES.find((each) =>
    lines.every((line) => !line.trim() || line.search(each) === 0),
  );
  return prefix ? text.replace(prefix, '') : text;
}

/** Removes the backticks around text that is all inline code. One quoted name keeps its own. */
const withoutInlineCode = (text: string): string =>
  text
    .replace(/^(\s*)```(.*)```\s*$/s, '$1   $2')
    .replace(/^(\s*)`(?=[^`]*`\s*$)([^`]+\s[^`]+)`\s*$/, '$1 $2');

/**
 * Returns the statements in the text as plain SQL without comments. Text in straight quotes keeps
 * its value, and line and column numbers are preserved where possible. SQL that is in doubt is left
 * out, unless the caller accepts it. The caller must have awaited `loadMarkdownFor`. Without
 * an `instance`, the notices assume that the text goes to the writer.
 */
export function readSql(
  text: string,
  dashes: DashRule,
  accepts: Accepts = () => false,
  instance?: string,
): SqlReading {
  // In a forwarded message, the fences have the quote marker too.
  const markdown: SqlReading = mayHaveFence(text)
    ? markdownReader().readMarkdown(stripLinePrefixes(text), accepts)
    : { sql: text, skipped: [], doubts: [] };
  const code = stripLinePrefixes(withoutInlineCode(markdown.sql));
  const transcript = new Transcript(code);
  const input = scanSql(code, dashes, accepts, transcript);
  // Without a prompt or a reply, a line that is not SQL is a mistake to report.
  const scanned = transcript.isConfirmed ? input : scanSql(code, dashes, accepts);
  const doubts = [
    ...new Map([...markdown.doubts, ...scanned.doubts].map((each) => [each.id, each])).values(),
  ];
  const declined = doubts.flatMap(({ id, sql }) =>
    accepts(id) ? [] : `Skipped ${quoteStatement(sql)}.`,
  );
  const skipped = [...new Set([...markdown.skipped, ...scanned.skipped, ...declined])];
  const notices = [
    ...(markdown.notices ?? []),
    ...findSessionNotice(text, scanned.sql),
    ...findInstanceNotice(text, scanned.sql, instance),
  ];
  return { sql: scanned.sql, skipped, notices, doubts };
}
