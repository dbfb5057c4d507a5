const VERBS =
  `select insert update delete replace create alter drop truncate show explain describe set
  begin start commit rollback use with`.split(/\s+/);
/** A shorter verb is one typo away from ordinary words, such as "get" and "slow". */
const MIN_MISSPELLED_LENGTH = 5;

/** True if `word` is `verb`, or differs from it by one letter or one swap of letters. */
function isSpellingOf(verb: string, word: string): boolean {
  if (verb.length < MIN_MISSPELLED_LENGTH) return word === verb;
  const at = [...verb].findIndex((letter, i) => letter !== word[i]);
  if (at < 0) return word.length <= verb.length + 1;
  const [expected, typed] = [verb.slice(at), word.slice(at)];
  const rest = expected.slice(1);
  const swapped = expected.charAt(1) + expected.charAt(0) + expected.slice(2);
  return [rest, swapped].includes(typed) || [rest, expected].includes(typed.slice(1));
}

/** True if the first word is the verb of a statement, even with a typo. */
export function startsWithVerb(text: string): boolean {
  const word = /^[a-z]+/i.exec(text)?.[0].toLowerCase() ?? '';
  return VERBS.some((verb) => isSpellingOf(verb, word));
}
