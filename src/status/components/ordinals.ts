const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'] as const;

/** Returns an ordinal as a word from "first" to "sixth", and in digits above that. */
export const spellOrdinal = (rank: number): string => ORDINALS[rank - 1] ?? `${rank}th`;
