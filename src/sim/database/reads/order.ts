import { isKeyBefore, type Value } from '../ids.ts';

/**
 * Compares two values for ORDER BY. Returns -1 if `a` sorts first, 1 if `b` does, and 0 if they are
 * equal. NULL sorts before all other values.
 */
export function compareValues(a: Value, b: Value): number {
  if (a === b) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  return isKeyBefore(a, b) ? -1 : 1;
}

/** Removes duplicates, keeping the first item for each key. */
export function distinctBy<T>(
  items: readonly T[],
  keyOf: (item: T) => Value | readonly Value[],
): readonly T[] {
  const seen = new Map<string, T>();
  for (const item of items) {
    const key = JSON.stringify(keyOf(item));
    if (!seen.has(key)) seen.set(key, item);
  }
  return [...seen.values()];
}
