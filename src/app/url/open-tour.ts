import { deepEqual } from '../../scenario/json-values.ts';
import type { TourPlace, TourPlayer } from '../tours/tour-player.ts';
import { currentRoute } from './current-route.ts';
import { loadRoute, type RouteDeps, type ShowRoute } from './open-route.ts';
import { formatRoute, type Route } from './route.ts';
import { momentRouteOf, type TourRoute } from './tour-route.ts';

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

/** Like `loadRoute`, for a moment of a tour. The caption and the screen change together. */
export async function loadTourRoute(
  route: TourRoute,
  tours: TourPlayer,
  deps: RouteDeps,
): Promise<ShowRoute> {
  const shown = route.own ?? withReadersPrediction(momentRouteOf(route), deps);
  let isRunOpen = false;
  const showScreen = await loadRoute(
    shown.kind === 'run' ? { ...shown, isRunOpen: () => isRunOpen } : shown,
    deps,
  );
  if (!showScreen) return null;
  const moment = shown.kind === 'run' ? shown : 'lesson';
  return () =>
    tours.show(route, route.own ? 'own' : moment, (plays) => {
      isRunOpen = plays;
      showScreen();
      const state = deps.store.getState();
      // The author's caption takes the place of these.
      state.setDescribedScenario(null);
      state.setLinkTitle('');
      if (route.isPresenting) state.setPresenting(true);
      if (route.warning) state.toast(route.warning, { tone: 'problem' });
    });
}

/** Keeps the reader's answers to practice problems while they move through a tour. */
export class TourAnswers {
  /** The route of each answer, by the link of its problem. */
  readonly #answers = new Map<string | undefined, Route>();

  /** Returns the route to a moment. Returning to the current one clears its answer. */
  move(from: TourPlace | null, to: TourPlace, deps: RouteDeps): TourRoute {
    const [left, next] = [from, to].map((place) => place?.tour.moments[place.index]?.link);
    const shown = currentRoute(deps, {});
    if (left === next) this.#answers.delete(left);
    else if (shown.kind === 'lesson' && formatRoute(shown).startsWith(`${left}&answer=`))
      this.#answers.set(left, shown);
    return { kind: 'tour', ...to, own: this.#answers.get(next) };
  }
}
