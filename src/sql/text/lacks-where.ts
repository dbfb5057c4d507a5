import { readSql } from './read-sql.ts';
import { maskQuotes } from './split-sql.ts';

/** True if the text ends in an UPDATE or DELETE that has neither a WHERE nor a semicolon. */
export function lacksWhere(text: string): boolean {
  // A WHERE or a semicolon that might be in a comment does not count.
  const mask = maskQuotes(readSql(text, 'standard'));
  const last = mask.slice(mask.lastIndexOf(';') + 1);
  return /^\s*(?:update|delete)\b/i.test(last) && !/\bwhere\b/i.test(last);
}
