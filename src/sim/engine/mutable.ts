/**
 * Removes `readonly` from the fields of `T`. A rule mutates a fresh copy of its context and returns
 * it, after which the copy is immutable. Copies are written field by field, because an object
 * spread is about 20 times slower in V8 and a copy is made on every event.
 */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };
