import { createStore, type StoreApi } from 'zustand/vanilla';

/**
 * Names the request that the user is stepping through, or holds null if the user is not stepping.
 * Links store it as their `step` setting. Everything else that the stepper shows follows from this
 * name, the run and the position.
 */
export type StepSelection = StoreApi<string | null>;

export const createStepSelection = (): StepSelection => createStore<string | null>(() => null);

/** A write or read, identified by the number of the event in which it starts. */
export interface RequestRef {
  readonly kind: 'write' | 'read';
  readonly count: number;
}

/** Previous step can return through this many requests. The limit keeps links short. */
const MAX_REQUESTS = 12;

/** Formats the requests followed so far, the current one last, as in `w63r104`. */
export const formatRequests = (requests: readonly RequestRef[]): string | null =>
  requests
    .slice(-MAX_REQUESTS)
    .map(({ kind, count }) => `${kind[0]}${count}`)
    .join('') || null;

export const parseRequests = (selection: string | null): readonly RequestRef[] =>
  [...(selection ?? '').matchAll(/([wr])([1-9]\d*)/g)].map(([, kind, count]) => ({
    kind: kind === 'r' ? 'read' : 'write',
    count: Number(count),
  }));
