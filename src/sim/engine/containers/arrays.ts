/**
 * Array operations for code that runs on every event. V8 gives an array a different hidden class
 * for each kind of storage (small integers or any values, with or without holes), and discards a
 * function's optimized code whenever it meets a new one. These helpers always use the same kind.
 */

/** Returns a new empty array with storage for any values. A `[]` starts with integer storage. */
export const newArray = <T>(): T[] => [null].slice(1) as T[];

/** A shared empty array with storage for any values. */
export const EMPTY: readonly never[] = newArray();

/** Copies an array that was built without these helpers into the storage that they use. */
export const packed = <T>(items: readonly T[]): readonly T[] =>
  items.length === 0 ? EMPTY : [...items];

/** Like `items.map(transform)`, whose result changes storage once V8 optimizes the caller. */
export function mapped<T, U>(items: readonly T[], transform: (item: T, index: number) => U): U[] {
  const results = items.slice() as unknown as U[];
  for (let i = 0; i < items.length; i++) results[i] = transform(items[i] as T, i);
  return results;
}

/**
 * Returns `[...items, item]` without spare capacity. In V8, the spread copies the array and then
 * grows the copy, which allocates several times as much memory.
 */
export const appended = <T>(items: readonly T[], item: T): readonly T[] =>
  items.length === 0 ? [item] : items.toSpliced(items.length, 0, item);

export const withoutItem = <T>(items: readonly T[], item: T): readonly T[] =>
  items.filter((each) => each !== item);

/** Appends `item` unless it is already present. */
export const withItem = <T>(items: readonly T[], item: T): readonly T[] =>
  items.includes(item) ? items : [...items, item];
