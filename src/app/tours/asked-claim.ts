import { createStore } from 'zustand/vanilla';

/** The misconception that the presenter has chosen under “Questions”, and the lesson that answers it. */
export const askedClaim = createStore<{ readonly text: string; readonly lesson: string } | null>(
  () => null,
);
