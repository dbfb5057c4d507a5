/**
 * Returns `[...items, item]` without spare capacity. In V8, the spread copies the array and then
 * grows the copy, which allocates several times as much memory.
 */
export const appended = <T>(items: readonly T[], item: T): readonly T[] =>
  items.length === 0 ? [item] : items.toSpliced(items.length, 0, item);
