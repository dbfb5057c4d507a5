import type { StoryStep } from './step.ts';

/** Not there, or not to be looked at there. */
const WORKBENCH_ONLY_ENTITY = /^(instance:R|page|record|segment)/;

/**
 * Whether the first stage has all that a step is about. It shows one group and whoever writes, and a press on a machine
 * kills it: nothing can be selected there.
 */
export const stepFitsLandingPage = ({ view, focus, action }: StoryStep): boolean =>
  view === 'cluster' &&
  !action.selects &&
  !focus.some((entity) => WORKBENCH_ONLY_ENTITY.test(entity));
