/**
 * Opens a route in two phases. Loading fetches the screen's code and changes nothing. Showing then
 * switches the run, the screen and its settings at once, so no screen ever describes another's run.
 */

import { deepEqual } from '../../base/json-values.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { PracticeController } from '../practice/practice-controller.ts';
import { isLargeRun, OPENING_STOPPED_MESSAGE, prepareLargeRun } from '../run/large-run.ts';
import { isLessonScreen, type LessonScreen } from '../store/navigation/screen.ts';
import type { LogProblems } from '../tours/homework.ts';
import { formatRoute, type Route, type RunRoute } from './route.ts';
import { type ShowRunDeps, showLinkProblem, showRun } from './show-run.ts';

/** Shows a loaded route. Null if the user stopped the loading, or if it failed and a toast has reported it. */
export type ShowRoute = (() => void) | null;

/** A route to the start of a lesson, or to a moment in it. */
export type LessonRoute =
  Extract<Route, { kind: 'lesson' }> | (RunRoute & { readonly screen: LessonScreen });

export interface RouteDeps extends ShowRunDeps {
  readonly practice: PracticeController;
  readonly lessons: {
    open(route: LessonRoute): ShowRoute | Promise<ShowRoute>;
    linkKeys(): LinkUiSettings;
    readonly log: LogProblems;
  };
}

/** Loads the code that a route needs. The result is synchronous if it needs neither code nor preparation. */
export function loadRoute(route: Route, deps: RouteDeps): ShowRoute | Promise<ShowRoute> {
  if (route.kind === 'invalid')
    return () => deps.questions.resume({ kind: 'linkProblem', problem: route.problem }, null);
  if (route.kind === 'lesson') return deps.lessons.open(route);
  const { screen, run } = route;
  const loaded = isLessonScreen(screen)
    ? deps.lessons.open({ ...route, screen })
    : () => showRun(route, deps);
  // A tour's next moment in the same scenario continues the open run.
  const continues = () => route.isRunOpen && deepEqual(run.scenario, deps.player.run().scenario);
  if (!isLargeRun(run) || continues()) return loaded;
  // The page for a link's problem keeps the link in the address bar.
  const showStop = () =>
    showLinkProblem(`${OPENING_STOPPED_MESSAGE} Reload to try again.`, formatRoute(route), deps);
  return Promise.resolve(loaded).then(
    async (show) => show && ((await prepareLargeRun(run)) ? show : showStop),
  );
}
