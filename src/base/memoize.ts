/** Caches a function of one immutable object, for as long as that object is alive. */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, V>();
  return (key) => {
    let value = cache.get(key);
    if (value === undefined) {
      value = compute(key);
      cache.set(key, value);
    }
    return value;
  };
}

/** True if both lists exist and hold identical values. */
export const areSameInputs = (
  a: readonly unknown[] | undefined,
  b: readonly unknown[] | undefined,
): boolean => a !== undefined && a.length === b?.length && a.every((value, i) => value === b[i]);

/** Creates a function that returns its previous result for as long as `inputs` stay identical. */
export function createMemo<T>() {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | undefined;
  return (inputs: readonly unknown[], compute: (previous?: T) => T): T => {
    if (!last || !areSameInputs(last.inputs, inputs))
      last = { inputs, value: compute(last?.value) };
    return last.value;
  };
}
