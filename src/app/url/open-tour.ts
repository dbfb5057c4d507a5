import { deepEqual } from '../../base/json-values.ts';
import type { AnsweredProblem, Homework } from '../tours/homework.ts';
import type { TourPlayer } from '../tours/tour-player.ts';
import { sharedRouteOf } from './moment-routes.ts';
import { loadRoute, type RouteDeps, type ShowRoute } from './open-route.ts';
import type { Route } from './route.ts';
import type { TourRoute } from './tour-route.ts';

/** A verdict addresses the reader, so it must not judge the prediction that the author made. */
function withReadersPrediction(route: Route, { store, questions }: RouteDeps): Route {
  if (route.kind !== 'run') return route;
  const isSameLesson = deepEqual(route.screen, store.getState().screen);
  const ui = { ...route.ui };
  for (const key of ['choice', 'followUp'] as const) {
    const own = questions.guide.state[key];
    if (typeof ui[key] === 'number') ui[key] = isSameLesson && own !== 'asking' ? own : null;
  }
  return { ...route, ui };
}

function withProblem(route: Route, problem: AnsweredProblem | undefined): Route {
  if (route.kind !== 'lesson' || !problem) return route;
  const { name, address, answer } = problem;
  if (name !== 'log') return { ...route, practice: { ...address, answer } };
  return answer === null ? route : { ...route, log: `${address}&answer=${answer}` };
}

/** Like `loadRoute`, for a moment of a tour. The caption and the screen change together. */
export async function loadTourRoute(
  route: TourRoute,
  { tours, homework }: { readonly tours: TourPlayer; readonly homework: Homework },
  deps: RouteDeps,
): Promise<ShowRoute> {
  if (route.submission && !(await homework.grade(route))) return null;
  const problem = homework.problemAt(route);
  const authors = withReadersPrediction(sharedRouteOf(route), deps);
  const shown = route.own ?? withProblem(authors, problem);
  let isRunOpen = false;
  const inTour = { isInTour: true, isRunOpen: () => isRunOpen } as const;
  const showScreen = await loadRoute({ ...shown, ...inTour }, deps);
  if (!showScreen) return null;
  const moment = shown.kind === 'run' ? shown : 'lesson';
  return () =>
    tours.show(route, route.own || problem?.answer ? 'own' : moment, (plays) => {
      isRunOpen = plays;
      showScreen();
      const state = deps.store.getState();
      // The author's caption replaces the scenario's description and the link's title.
      state.setDescribedScenario(null);
      state.setLinkTitle('');
      if (route.isPresenting) state.setPresenting(true);
      if (route.warning) state.toast(route.warning, { tone: 'problem' });
    });
}
