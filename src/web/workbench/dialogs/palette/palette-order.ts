/** Decides what a query is: a name, an error message, a SQL statement or a sentence about Aurora. */

import { readSql } from '../../../../sql/text/read-sql.ts';
import { maskQuotes } from '../../../../sql/text/split-sql.ts';
import { startsWithVerb } from '../../../../sql/text/verb-spelling.ts';
import { type PaletteEntry, rankEntries, uniqueEntries } from './palette-entries.ts';
import { findErrorEntry, findSimilarIncidents, guessErrorSource } from './palette-errors.ts';
import { findMentionedEntries, findSimilarLessons } from './palette-mentions.ts';
import { isDescriptionMatch, isDirectMatch } from './palette-score.ts';
import { findTopicEntry } from './palette-topics.ts';

const PROSE = /\b(?:the|an|that|why|how|what|which|whether|each|every|your)\b/i;
const SYNTAX =
  /\*|@@|[=;]|\w\(|^\w+ \d+$|\b(?:from|form|into|values|where|tables?|databases|index|transaction)\b/i;

/** Recognizes a SQL statement in a query, even with a typo. Exercises start with the same verbs. */
function isSqlStatement(query: string): boolean {
  // One line holds no code block, so the Markdown reader is not needed.
  const text = maskQuotes(readSql(query.replace(/[`~]{2,}/g, ' '), 'mysql').sql).trim();
  return startsWithVerb(text) && SYNTAX.test(text) && !PROSE.test(text);
}

/** Matches a sentence that sets a task or asks a question, which an error message does not. */
const EXERCISE =
  /(?:^|[.)]:? |^\w+ ?\d+: )(?:compute|calculate|state|explain|describe|define|determine|derive|give|find|show that|prove|suppose|assume|consider|compare|discuss|draw|sketch|name|identify|argue|estimate|justify|(?:select|choose|list|count|fill in) the|true or false|why|how|what|which)\b/i;

const SENTENCE_END = /[.?]["”]?\s*$/;

/** Orders the results for a query that is not the name or a keyword of any entry. */
function interpret(
  query: string,
  entries: readonly PaletteEntry[],
  matches: readonly PaletteEntry[],
): readonly (PaletteEntry | undefined)[] {
  if (isSqlStatement(query)) return [entries.find(({ id }) => id === 'page sql'), ...matches];
  const topic = findTopicEntry(query, entries);
  const { main, others } = findMentionedEntries(query, entries);
  const similar = findSimilarLessons(query, entries);
  const isExercise = EXERCISE.test(query);
  const source = topic || isExercise ? undefined : guessErrorSource(query, entries);
  // For a few typed keywords, a partial match is better than a mention.
  if (!isExercise && !SENTENCE_END.test(query))
    return [topic, source, ...matches, ...main, ...similar, ...others];
  const quoted = matches.filter((entry) => isDescriptionMatch(entry, query));
  return [topic, ...quoted, ...main, source, ...similar, ...matches, ...others];
}

/** Lists the jump entries first, except that a MySQL error number outranks the LSN that it equals. */
export function orderResults(
  query: string,
  jumpEntries: readonly PaletteEntry[],
  entries: readonly PaletteEntry[],
): readonly PaletteEntry[] {
  const matches = rankEntries(query, entries);
  const error = findErrorEntry(query, entries);
  // Matching ignores punctuation, so "BEGIN;" would otherwise name the command that rewinds.
  const isName = isDirectMatch(matches[0], query) && !/;\s*$/.test(query);
  const rest = isName
    ? matches
    : [...findSimilarIncidents(error, entries), ...interpret(query, entries, matches)];
  const ranked = [error, ...rest].filter((entry) => entry !== undefined);
  const errors = ranked.filter(({ keywords }) => keywords?.includes(`ERROR ${query.trim()}`));
  return uniqueEntries([...errors, ...jumpEntries, ...ranked]);
}
