/** What the table has before anybody types: two words for each letter. */
export const INITIAL_ROW_WORDS =
  'apple arrow basket bread candle chair door drum egg engine feather fork garden guitar hammer honey ice island jacket jar kettle key lamp lemon mirror moon needle nut ocean orange pencil piano queen quilt ribbon river sugar sun tiger tower umbrella uncle vase violin wheel window wool xylophone yard yarn zebra zoo'.split(
    ' ',
  );

const KEY_RADIX = 28;
/** So many letters count. */
const KEY_PREFIX_LENGTH = 5;
/** So many rows may have the same letters. */
const MAX_ROWS_PER_PREFIX = 100;

/** Where a letter stands: others before the alphabet, other scripts after it. */
function letterRank(letter: string): number {
  if (letter < 'a') return 0;
  return letter > 'z' ? KEY_RADIX - 1 : letter.charCodeAt(0) - 96;
}

/** The number of a row, so that rows lie in the order of their words; `nth` tells those apart that begin alike. */
export function primaryKeyForWord(text: string, nth: number): number {
  const letters = [...text.normalize('NFD').toLowerCase()].filter((each) => !/\p{M}/u.test(each));
  let key = 0;
  for (let i = 0; i < KEY_PREFIX_LENGTH; i++) key = key * KEY_RADIX + letterRank(letters[i] ?? '');
  return key * MAX_ROWS_PER_PREFIX + (nth % MAX_ROWS_PER_PREFIX);
}
