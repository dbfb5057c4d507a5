const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'] as const;

/** The place of a small number in a row, as a word. */
export const spellOrdinal = (rank: number): string => ORDINALS[rank - 1] ?? `${rank}th`;
