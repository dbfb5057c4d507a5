/** Creates one slice of the store from the store's `set` and `get` functions. */
export type SliceCreator<S> = (set: (change: Partial<S>) => void, get: () => S) => S;
