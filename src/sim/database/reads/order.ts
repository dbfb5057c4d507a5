import { isKeyBefore, type Value } from '../ids.ts';

/** Below 0 when `a` comes first in ORDER BY, 0 when both are equal. NULL is lower than any value. */
export function compareValues(a: Value, b: Value): number {
  if (a === b) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  return isKeyBefore(a, b) ? -1 : 1;
}

/** The first of each kind. */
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
