import { createStore } from 'zustand/vanilla';

/** The misconception that the user has chosen, and the lesson that answers it. */
export const askedClaim = createStore<{ readonly text: string; readonly lesson: string } | null>(
  () => null,
);
