/** Recognizes a SQL statement in a query, even with a typo. Exercises start with the same verbs. */
import { readSql } from '../../../../sql/text/read-sql.ts';
import { maskQuotes } from '../../../../sql/text/split-sql.ts';
import { startsWithVerb } from '../../../../sql/text/verb-spelling.ts';

const PROSE = /\b(?:the|an|that|why|how|what|which|whether|each|every|your)\b/i;
const SYNTAX =
  /\*|@@|[=;]|\w\(|^\w+ \d+$|\b(?:from|form|into|values|where|tables?|databases|index|transaction)\b/i;

export function isSqlStatement(query: string): boolean {
  // One line holds no code block, so the Markdown reader is not needed.
  const text = maskQuotes(readSql(query.replace(/[`~]{2,}/g, ' '), 'mysql').sql).trim();
  return startsWithVerb(text) && SYNTAX.test(text) && !PROSE.test(text);
}
