import { STATEMENT_START } from './prose.ts';
import { maskQuotes } from './split-sql.ts';
import { quoteStatement } from './sql-reading.ts';
import { startsWithVerb } from './verb-spelling.ts';

const STATEMENT = new RegExp(String.raw`\b${STATEMENT_START}`, 'im');
/** Matches a statement's first line, unless it starts in capitals or has a symbol of SQL. */
const FIRST_LINE = /((?:^|;)\s*)(?![A-Z]{2})(\p{L}[^\n;=*]*)(?=\n|$)/gu;
const SENTENCE_END = /[\p{L})`][.:!?]\s*$/u;
const PLAIN_WORDS = /^\p{Lu}[\p{L}’,]*(?: [\p{L}’,]+){2,}\s*$/u;

/** Names a sentence amid SQL. It matters only for a text that cannot run as it is. */
export function findProseHint(text: string): string | null {
  if (!STATEMENT.test(text)) return null;
  // An apostrophe within a word opens no string.
  const mask = maskQuotes(text.replace(/(?<=\p{L})'(?=\p{L})/gu, '’'));
  for (const { index, 1: space = '', 2: line = '' } of mask.matchAll(FIRST_LINE)) {
    const isSentence = SENTENCE_END.test(line) || (PLAIN_WORDS.test(line) && !startsWithVerb(line));
    if (!isSentence || line.search(STATEMENT) === 0) continue;
    const start = index + space.length;
    return `${quoteStatement(text.slice(start, start + line.length))} looks like prose, so nothing was run. Keep only the statements that you want to run.`;
  }
  return null;
}
