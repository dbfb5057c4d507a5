import { useEffect } from 'react';
import { usePage } from '../../kit/hooks/page.ts';

/** While a view is presented, Forward presses its main button, and Back takes its previous step. */
export function useRemote(isPresenting: boolean): void {
  const { lessons, store, playing, sandbox } = usePage();
  useEffect(() => {
    if (!isPresenting) return;
    // Neither end of a view leads to a lesson.
    const step = (direction: 1 | -1): true => {
      if (direction === 1 || playing.stepper.hasSteps()) sandbox.step(direction);
      else store.getState().viewCaption?.lead?.back?.();
      return true;
    };
    return lessons.stepWith({ next: () => step(1), previous: () => step(-1) });
  }, [isPresenting, lessons, store, playing, sandbox]);
}
