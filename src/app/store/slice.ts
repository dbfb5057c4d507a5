/** The store's `set`, as one slice sees it. */
export type SetState<State> = (change: Partial<State>) => void;
