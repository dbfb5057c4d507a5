import { isBefore, type Value } from '../ids.ts';

/** Below 0 when `a` comes first in ORDER BY, 0 when both are equal. NULL is lower than any value. */
export function compared(a: Value, b: Value): number {
  if (a === b) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  return isBefore(a, b) ? -1 : 1;
}

/** The first of each kind. */
export function distinctBy<T>(
  items: readonly T[],
  kindOf: (item: T) => Value | readonly Value[],
): readonly T[] {
  const seen = new Map<string, T>();
  for (const item of items) {
    const kind = JSON.stringify(kindOf(item));
    if (!seen.has(kind)) seen.set(kind, item);
  }
  return [...seen.values()];
}
