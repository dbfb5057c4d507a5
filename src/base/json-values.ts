/** True if the value is an object other than null or an array. */
export const isRecord = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** True if two JSON values are equal, ignoring the order of keys and those that are undefined. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((each, i) => deepEqual(each, b[i]));
  if (!isRecord(a) || !isRecord(b)) return false;
  for (const key in a) if (!deepEqual(a[key], b[key])) return false;
  return Object.keys(b).every((key) => a[key] !== undefined || b[key] === undefined);
}
