import type { StoryStep } from './step.ts';

/** Matches the entities that the landing page does not draw or cannot inspect. */
const WORKBENCH_ONLY_ENTITY = /^(instance:R|page|record|segment)/;

/**
 * True if the landing page can show everything that a step needs. That page shows only one
 * protection group and the writer. It has no selection, because clicking a node there kills it.
 */
export const stepFitsLandingPage = ({ view, focus, action }: StoryStep): boolean =>
  view === 'cluster' &&
  !action.selects &&
  !focus.some((entity) => WORKBENCH_ONLY_ENTITY.test(entity));
