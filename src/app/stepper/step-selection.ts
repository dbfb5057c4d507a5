import { createStore, type StoreApi } from 'zustand/vanilla';

/**
 * Names the request that the user is stepping through, or holds null if the user is not stepping.
 * Links store it as their `step` setting. Everything else that the stepper shows follows from this
 * name, the run and the position.
 */
export type StepSelection = StoreApi<string | null>;

export const createStepSelection = (): StepSelection => createStore<string | null>(() => null);

/** The letter of each kind of request in a link. */
const LETTERS = {
  write: 'w',
  read: 'r',
  'read-back': 'b',
  repeat: 'a',
  coalescing: 'c',
  statement: 's',
} as const;
const KINDS = Object.keys(LETTERS) as readonly (keyof typeof LETTERS)[];

/**
 * A request, identified by the number of the event in which it starts. A read-back and coalescing
 * concern the latest write before them, and a repeat sends the latest read again.
 */
export interface RequestRef {
  readonly kind: keyof typeof LETTERS;
  readonly count: number;
}

/** True if the user is stepping through a statement that they typed. */
export const isTypedSelection = (selection: string | null): boolean =>
  parseRequests(selection).at(-1)?.kind === 'statement';

export const parseRequests = (selection: string | null): readonly RequestRef[] =>
  [...(selection ?? '').matchAll(/([a-z])([1-9]\d*)/g)].flatMap(([, letter, count]) =>
    KINDS.filter((kind) => LETTERS[kind] === letter).map((kind) => ({
      kind,
      count: Number(count),
    })),
  );

/** Previous step can return through this many requests. The limit keeps links short. */
const MAX_REQUESTS = 12;

/** Formats the requests followed so far, the current one last, as in `w63b104`. */
export function formatRequests(requests: readonly RequestRef[]): string | null {
  const first = requests.slice(0, 1 - MAX_REQUESTS).findLast(({ kind }) => kind === 'write');
  const kept = [...(first ? [first] : []), ...requests.slice(1 - MAX_REQUESTS)];
  return kept.map(({ kind, count }) => `${LETTERS[kind]}${count}`).join('') || null;
}
