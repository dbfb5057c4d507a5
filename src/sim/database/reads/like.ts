import { mayBeEqual, rejectComparison } from '../collation/doubts.ts';
import { type Collation, comparisonKey } from '../collation/sort-keys.ts';

/**
 * Implements SQL LIKE: `%` matches any string, `_` matches one character, and a backslash escapes
 * the next character. As in MySQL, characters are compared one at a time.
 */
export function matchesLike(text: string, pattern: string, collation: Collation): boolean {
  // The dot keeps a space from being ignored as trailing.
  const isSame = (a: string, b: string): boolean =>
    a === b || comparisonKey(`${a}.`, collation) === comparisonKey(`${b}.`, collation);
  const matches = matchesBy(text.normalize('NFC'), pattern.normalize('NFC'), isSame);
  if (typeof collation !== 'string') return matches;
  const toUnits = collation === 'binary' ? toBytes : String;
  const others = [
    isSame,
    (a: string, b: string) => isSame(a, b) || mayBeEqual(`${a}.`, `${b}.`, collation),
  ];
  if (others.some((test) => matchesBy(toUnits(text), toUnits(pattern), test) !== matches))
    rejectComparison(text, pattern, collation, 'Matching');
  return matches;
}

const toBytes = (text: string): string => String.fromCharCode(...new TextEncoder().encode(text));

function matchesBy(
  text: string,
  pattern: string,
  isSame: (a: string, b: string) => boolean,
): boolean {
  const characters = [...text];
  const tokens = pattern.match(/\\.|./gsu) ?? [];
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
      (token === '_' || isSame(unescapeToken(token), characters[at] ?? ''))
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
