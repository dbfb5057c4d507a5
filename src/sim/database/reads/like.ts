import { comparisonKey } from '../collation.ts';

/**
 * Implements SQL LIKE: `%` matches any string, `_` matches one character, and a backslash escapes
 * the next character. As in MySQL, characters are compared one at a time.
 */
export function matchesLike(text: string, pattern: string, collated: boolean): boolean {
  const characters = [...text.normalize('NFC')].map((each) => comparisonKey(each, collated));
  const tokens = pattern.normalize('NFC').match(/\\.|./gsu) ?? [];
  let at = 0;
  let part = 0;
  /**
   * The text and pattern positions at which matching resumed after the latest `%`. On a mismatch,
   * that `%` consumes one more character and matching restarts from there.
   */
  let backtrack: { readonly at: number; readonly part: number } | null = null;
  while (at < characters.length) {
    const token = tokens[part];
    if (token === '%') {
      part++;
      backtrack = { at, part };
    } else if (
      token !== undefined &&
      (token === '_' || comparisonKey(unescapeToken(token), collated) === characters[at])
    ) {
      at++;
      part++;
    } else if (backtrack !== null) {
      backtrack = { at: backtrack.at + 1, part: backtrack.part };
      ({ at, part } = backtrack);
    } else return false;
  }
  return tokens.slice(part).every((left) => left === '%');
}

const unescapeToken = (part: string): string =>
  part.length > 1 && part.startsWith('\\') ? part.slice(1) : part;
