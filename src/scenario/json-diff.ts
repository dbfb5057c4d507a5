/** Links and files store a scenario as its differences from a preset. */
import { deepEqual, isRecord } from '../base/json-values.ts';

/**
 * The maximum nesting depth of input. It is far above what any run needs, and far below what would
 * overflow the call stack.
 */
const MAX_DEPTH = 40;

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

/** Keys that could pollute an object's prototype. No setting has one of these names. */
const UNSAFE_KEYS: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * Returns the parts of `value` that differ from `base`, or undefined if there are none. Objects are
 * compared field by field, and all other values as a whole.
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

/**
 * Returns `base` with a diff from `deepDiff` applied. Skips keys that could pollute a prototype.
 */
export function applyDiff(base: unknown, changes: unknown): unknown {
  if (changes === undefined) return base;
  if (!isRecord(base) || !isRecord(changes)) return changes;
  const changed: Record<string, unknown> = { ...base };
  for (const key of Object.keys(changes))
    if (!UNSAFE_KEYS.has(key)) changed[key] = applyDiff(base[key], changes[key]);
  return changed;
}
