/**
 * The one reader of typed, pasted and dropped SQL. `markdown/` finds the code amid prose, and then
 * `scan-sql.ts` resolves comments, line ends and typography, and skips what `transcript/`
 * recognizes as a client's prompts and output. All later code sees only statements and quotes.
 *
 * The reader is frozen. It reports all that it drops, and `preview.ts` then lets the user see and
 * edit the result before a change runs. A wrong guess therefore earns no new pattern.
 */

import { markdownReader, mayHaveFence } from './markdown/load-markdown.ts';
import { findInstanceNotice } from './notices/instances.ts';
import { findSessionNotice } from './notices/sessions.ts';
import { readCode, stripLinePrefixes, unwrapCode } from './read-code.ts';
import type { DashRule } from './scan-sql.ts';
import type { SqlReading } from './sql-reading.ts';

/** The limit for the SQL of one submission. A dropped file can be longer. */
export const MAX_SQL_LENGTH = 4_000;
export const MAX_PASTE_LENGTH = 100_000;

/**
 * Returns the statements in the text as plain SQL without comments. Text in straight quotes keeps
 * its value, and line and column numbers are preserved where possible. The caller must have awaited
 * `loadMarkdownFor`. Without an `instance`, the notices assume that the text goes to the writer.
 */
export function readSql(text: string, dashes: DashRule, instance?: string): SqlReading {
  // In a forwarded message, the fences have the quote marker too.
  const markdown = mayHaveFence(text)
    ? markdownReader().readMarkdown(stripLinePrefixes(text))
    : null;
  const reading = readCode(unwrapCode(markdown?.code ?? text), dashes);
  const notices = [
    ...(markdown?.notices ?? []),
    ...findSessionNotice(text, reading.sql),
    ...findInstanceNotice(text, reading.sql, instance),
  ];
  const dropped = [...(markdown?.dropped ?? []), ...reading.dropped];
  return { ...reading, dropped, notices };
}
