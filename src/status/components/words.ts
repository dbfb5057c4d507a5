import { formatList, plural, spellCount } from '../../text/format.ts';

const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'] as const;

/** The place of a small number in a row, as a word. */
export const nth = (place: number): string => NTH[place - 1] ?? `${place}th`;

/** `A1 is`, `A1 and B1 are`, `four nodes are`. */
export const nodesAre = (names: readonly string[]): string =>
  `${names.length > 2 ? spellCount(names.length, 'node') : formatList(names)} ${plural(names.length, 'is', 'are')}`;
