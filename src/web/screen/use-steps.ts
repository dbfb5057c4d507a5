import { useEffectEvent, useLayoutEffect } from 'react';
import type { Steps } from '../../app/lessons/lesson.ts';
import { usePage } from '../kit/hooks/page.ts';

/** Gives a screen's own steps to the remote's keys while the screen is open. */
export function useSteps(steps: Steps): void {
  const { lessons } = usePage();
  const next = useEffectEvent(steps.next);
  const previous = useEffectEvent(steps.previous);
  useLayoutEffect(
    () => lessons.stepWith({ next: () => next(), previous: () => previous() }),
    [lessons],
  );
}
