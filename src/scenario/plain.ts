/** Whether a value from outside has fields to look at. */
export const isRecord = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Far more than any run has, and far less than a function that calls itself can bear. */
const DEEPEST = 40;

/** Whether lists and records stand in each other further than anything here reads. */
export function isTooDeep(value: unknown): boolean {
  let level: object[] = [{ value }];
  for (let depth = 0; depth < DEEPEST && level.length > 0; depth++) {
    const inner: object[] = [];
    for (const outer of level)
      for (const each of Object.values(outer))
        if (typeof each === 'object' && each !== null) inner.push(each);
    level = inner;
  }
  return level.length > 0;
}

/** Names that reach an object's prototype: nobody's setting is called so. */
const FORBIDDEN: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * What `value` says otherwise than `base`, or undefined when nothing. Records are compared field by
 * field, anything else as a whole.
 */
export function difference(base: unknown, value: unknown): unknown {
  if (!isRecord(base) || !isRecord(value)) {
    return deepEqual(base, value) ? undefined : value;
  }
  const changed = Object.keys(value)
    .map((key) => [key, difference(base[key], value[key])] as const)
    .filter(([, change]) => change !== undefined);
  return changed.length === 0 ? undefined : Object.fromEntries(changed);
}

/** Whether two plain values say the same, in whatever order their fields were written. */
export function deepEqual(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((each, i) => deepEqual(each, other[i]));
  if (!isRecord(one) || !isRecord(other)) return one === other;
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]);
  return [...keys].every((key) => deepEqual(one[key], other[key]));
}

/** `base` with the changes that `difference` found. The result has no key that could reach a prototype. */
export function withChanges(base: unknown, changes: unknown): unknown {
  if (changes === undefined) return base;
  if (!isRecord(base) || !isRecord(changes)) return changes;
  const changed: Record<string, unknown> = { ...base };
  for (const key of Object.keys(changes))
    if (!FORBIDDEN.has(key)) changed[key] = withChanges(base[key], changes[key]);
  return changed;
}
