import type { StoryStep } from './step.ts';

/** Not there, or not to be looked at there. */
const ELSEWHERE = /^(instance:R|page|record|segment)/;

/**
 * Whether the first stage has all that a step is about. It shows one group and whoever writes, and a press on a machine
 * kills it: nothing can be selected there.
 */
export const isOnFirstStage = ({ view, focus, action }: StoryStep): boolean =>
  view === 'cluster' && !action.looks && !focus.some((place) => ELSEWHERE.test(place));
