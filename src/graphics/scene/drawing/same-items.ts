type Fields = Readonly<Record<string, unknown>>;

/**
 * Compares two values structurally. Display items are plain data, so arrays, objects and primitives
 * are the only cases.
 */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return (
      Array.isArray(b) && a.length === b.length && a.every((each, k) => isDeepEqual(each, b[k]))
    );
  for (const key in a) if (!isDeepEqual((a as Fields)[key], (b as Fields)[key])) return false;
  return Object.keys(a).length === Object.keys(b).length;
}

/** True if both lists exist and hold identical values. */
export const areSameInputs = (
  a: readonly unknown[] | undefined,
  b: readonly unknown[] | undefined,
): boolean => a !== undefined && a.length === b?.length && a.every((value, i) => value === b[i]);
