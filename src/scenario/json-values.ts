/** Whether a value from outside has fields to look at. */
export const isRecord = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Far more than any run has, and far less than a function that calls itself can bear. */
const MAX_DEPTH = 40;

/** Whether lists and records stand in each other further than anything here reads. */
export function isNestedTooDeeply(value: unknown): boolean {
  let level: object[] = [{ value }];
  for (let depth = 0; depth < MAX_DEPTH && level.length > 0; depth++) {
    const inner: object[] = [];
    for (const outer of level)
      for (const each of Object.values(outer))
        if (typeof each === 'object' && each !== null) inner.push(each);
    level = inner;
  }
  return level.length > 0;
}

/** Names that reach an object's prototype: nobody's setting is called so. */
const UNSAFE_KEYS: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * What `value` says otherwise than `base`, or undefined when nothing. Records are compared field by
 * field, anything else as a whole.
 */
export function deepDiff(base: unknown, value: unknown): unknown {
  if (!isRecord(base) || !isRecord(value)) {
    return deepEqual(base, value) ? undefined : value;
  }
  const changed = Object.keys(value)
    .map((key) => [key, deepDiff(base[key], value[key])] as const)
    .filter(([, change]) => change !== undefined);
  return changed.length === 0 ? undefined : Object.fromEntries(changed);
}

/** Whether two plain values say the same, in whatever order their fields were written. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((each, i) => deepEqual(each, b[i]));
  if (!isRecord(a) || !isRecord(b)) return a === b;
  const keys = new Set([...Object.keys(a), ...Object.keys(b)]);
  return [...keys].every((key) => deepEqual(a[key], b[key]));
}

/** `base` with the changes that `deepDiff` found. The result has no key that could reach a prototype. */
export function applyDiff(base: unknown, changes: unknown): unknown {
  if (changes === undefined) return base;
  if (!isRecord(base) || !isRecord(changes)) return changes;
  const changed: Record<string, unknown> = { ...base };
  for (const key of Object.keys(changes))
    if (!UNSAFE_KEYS.has(key)) changed[key] = applyDiff(base[key], changes[key]);
  return changed;
}
