import { ranked } from './collation.ts';

/**
 * Whether a text is like a pattern, in which `%` stands for any text, `_` for one character, and what
 * follows a backslash for itself. As in MySQL, characters are compared one by one.
 */
export function isLike(text: string, pattern: string, collated: boolean): boolean {
  const characters = [...text.normalize('NFC')].map((each) => ranked(each, collated));
  const parts = pattern.normalize('NFC').match(/\\.|./gsu) ?? [];
  let at = 0;
  let part = 0;
  /** Where the rest of the pattern was last tried after the latest `%`. */
  let tried: { readonly at: number; readonly part: number } | null = null;
  while (at < characters.length) {
    const token = parts[part];
    if (token === '%') {
      part++;
      tried = { at, part };
    } else if (
      token !== undefined &&
      (token === '_' || ranked(itself(token), collated) === characters[at])
    ) {
      at++;
      part++;
    } else if (tried !== null) {
      tried = { at: tried.at + 1, part: tried.part };
      ({ at, part } = tried);
    } else return false;
  }
  return parts.slice(part).every((left) => left === '%');
}

const itself = (part: string): string =>
  part.length > 1 && part.startsWith('\\') ? part.slice(1) : part;
