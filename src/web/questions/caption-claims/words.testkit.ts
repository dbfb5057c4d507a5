/** Ties a headline to its claim without depending on how the sentence is worded. */

import type { Caption } from '../../../text/caption.ts';

/** "One" is left out, because it usually serves as an article. */
const SPELLED: Readonly<Record<string, string>> = {
  two: '2',
  three: '3',
  four: '4',
  five: '5',
  six: '6',
};
/** Six copies, two per AZ, 10 GB segments and 16 KB pages are Aurora's design, and not results of a run. */
const CONSTANTS = ['2', '6', '10', '16'];

/** Returns the storage node and replica IDs that appear in `text`. */
export const extractNodeIds = (text: string): readonly string[] =>
  text.match(/\b[A-CR]\d\b/g) ?? [];

function extractFigures(text: string): readonly string[] {
  const digits = text
    .replace(/\w+/g, (word) => SPELLED[word.toLowerCase()] ?? word)
    .replace(/(?<=\d),(?=\d{3})/g, '')
    .replace(' million', '000000')
    .replace(' billion', '000000000');
  return [...extractNodeIds(text), ...(digits.match(/(?<![\w+])\d+(?:\.\d+)?/g) ?? [])];
}

/** Returns the numbers and nodes that the headline names, but the claim leaves unchecked. */
export function findUnclaimedFigures({ headline, claim }: Caption): readonly string[] {
  const lengths = Object.values(claim).flatMap((value) =>
    Array.isArray(value) ? `${value.length}` : [],
  );
  const claimed = [...CONSTANTS, ...lengths, ...extractFigures(JSON.stringify(claim, null, 1))];
  return extractFigures(headline).filter((figure) => !claimed.includes(figure));
}
