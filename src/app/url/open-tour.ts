import type { TourPlayer } from '../tours/tour-player.ts';
import { loadRoute, type RouteDeps, type ShowRoute } from './open-route.ts';
import { screenRouteOf, type TourRoute } from './tour-route.ts';

/** Like `loadRoute`, for a moment of a tour. The caption and the screen change together. */
export async function loadTourRoute(
  route: TourRoute,
  tours: TourPlayer,
  deps: RouteDeps,
): Promise<ShowRoute> {
  const shown = screenRouteOf(route);
  let isRunOpen = false;
  const showScreen = await loadRoute(shown, { ...deps, isRunOpen: () => isRunOpen });
  if (!showScreen) return null;
  // Chapters and puzzles control playback themselves.
  const isPlayable = shown.kind === 'run' && ['question', 'workbench'].includes(shown.screen.kind);
  const moment = isPlayable ? shown : 'lesson';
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
