import { createStore, type StoreApi } from 'zustand/vanilla';

/**
 * Names the request that the user is stepping through, or holds null if the user is not stepping.
 * Links store it as their `step` setting. Everything else that the stepper shows follows from this
 * name, the run and the position.
 */
export type StepSelection = StoreApi<string | null>;

export const createStepSelection = (): StepSelection => createStore<string | null>(() => null);
