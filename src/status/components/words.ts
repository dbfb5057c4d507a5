const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'] as const;

/** The place of a small number in a row, as a word. */
export const nth = (place: number): string => NTH[place - 1] ?? `${place}th`;
