import { comparisonKey } from './collation.ts';

/**
 * Whether a text is like a pattern, in which `%` stands for any text, `_` for one character, and what
 * follows a backslash for itself. As in MySQL, characters are compared one by one.
 */
export function matchesLike(text: string, pattern: string, collated: boolean): boolean {
  const characters = [...text.normalize('NFC')].map((each) => comparisonKey(each, collated));
  const tokens = pattern.normalize('NFC').match(/\\.|./gsu) ?? [];
  let at = 0;
  let part = 0;
  /** Where the rest of the pattern was last tried after the latest `%`. */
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
