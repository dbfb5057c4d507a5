/**
 * The seed of a practice problem is a number or any text, such as a student ID. Text is normalized, so
 * that the ways to type and forward it all give one problem. Published seeds must keep their problems,
 * so neither the normalization nor the hash can change.
 */
import { quoteValue } from '../../scenario/quote.ts';
import { countCharacters } from '../../scenario/tours/tour.ts';
import { checksum } from '../../scenario/tours/tour-link.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

export type Seed = number | string;

const MAX_NUMERIC_SEED = 0xffff_ffff;
export const MAX_SEED_CHARACTERS = 64;

/** Mail programs add punctuation to the end of a link, so a seed ends with its last letter, digit or emoji. */
const UP_TO_LAST_WORD = /^.*[\p{L}\p{N}\p{M}\p{So}\p{Emoji_Modifier}]/su;

function normalize(text: string): string {
  const folded = text
    .replace(/[\p{Default_Ignorable_Code_Point}\p{Cs}]/gu, '')
    .normalize('NFKC')
    .toLowerCase()
    // In a URL, a plus sign stands for a space.
    .replace(/[\s\p{Cc}+]+/gu, ' ')
    // Phones and word processors replace these characters as the user types.
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[‘’]/g, "'");
  return UP_TO_LAST_WORD.exec(folded.trim())?.[0] ?? '';
}

export function parseSeed(text: string): Result<Seed> {
  const seed = normalize(text);
  const length = countCharacters(seed);
  if (length === 0)
    return err(`The seed ${quoteValue(text)} is not valid. It needs a letter or a digit.`);
  if (length > MAX_SEED_CHARACTERS)
    return err(`The seed has ${length} characters (the limit is ${MAX_SEED_CHARACTERS}).`);
  return ok(/^\d+$/.test(seed) && Number(seed) <= MAX_NUMERIC_SEED ? Number(seed) : seed);
}

/** Returns the 32-bit number from which the problem is drawn. */
export const seedNumber = (seed: Seed): number =>
  typeof seed === 'number' ? seed : Number.parseInt(checksum(seed), 36);

export const nextSeed = (seed: Seed): number => (seedNumber(seed) + 1) % (MAX_NUMERIC_SEED + 1);

/** Seeds that end in 1 start the easiest problems. */
export const randomSeed = (): number => 10 * Math.floor(Math.random() * 1_000) + 1;

/** Returns the seed of a student's `ordinal`th problem of one kind, such as "jane/2". */
export function repeatSeed(seed: Seed, ordinal: number): Seed {
  const suffix = `/${ordinal}`;
  const start = [...`${seed}`].slice(0, MAX_SEED_CHARACTERS - suffix.length).join('');
  return ordinal === 1 ? seed : start + suffix;
}
