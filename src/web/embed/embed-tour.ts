/** Follows a tour in an embed. A moment that needs more than the small player links to the full app. */
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { FIRST_SCREEN } from '../../app/store/navigation/screen.ts';
import { parseOpened } from '../../app/store/opened-text.ts';
import { type TourPlace, TourPlayer } from '../../app/tours/tour-player.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import type { RunRoute } from '../../app/url/route.ts';
import { formatPageRoute, momentRouteOf } from '../../app/url/tour-route.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { LandingPage } from '../landing/landing-page.ts';
import { TourBar } from '../tours/tour-bar.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';
import styles from './embed.module.css';
import { createOpenInAppLink } from './embed-chrome.ts';
import { LANDING_ROUTE, rateOf } from './embed-route.ts';

const HOME_ROUTE: RunRoute = { ...LANDING_ROUTE, run: createHomeRun(), at: HOME_START_POSITION };

/** Returns the moment's route if the small player can show it. */
function playableRoute(place: TourPlace): RunRoute | null {
  const route = momentRouteOf(place);
  if (route.kind === 'lesson' && route.screen.lesson === 'copies')
    return route.isHome ? HOME_ROUTE : LANDING_ROUTE;
  if (route.kind !== 'run' || route.ui['zoom'] || route.course) return null;
  return deepEqual(route.screen, FIRST_SCREEN) ? route : null;
}

/** Opens the tour. Returns a function that gives the link to its current state in the full app. */
export function followEmbeddedTour(
  start: TourPlace,
  handle: PlayerHandle,
  stage: LandingPage,
): () => string {
  const { player, stepSelection } = handle;
  let [place, route] = [start, playableRoute(start)];
  const snapshot = () => ({
    run: player.run(),
    at: player.destination(),
    step: stepSelection.getState(),
  });
  const appLink = (): string => {
    const isExploring = tours.state.getState()?.phase === 'exploring';
    const own =
      route && isExploring
        ? { ...route, ...snapshot(), ui: { ...route.ui, ...stage.opened.linkUi } }
        : undefined;
    return browserUrl.base() + formatPageRoute({ ...place, kind: 'tour', own });
  };
  const notice = createElement('section', styles['needsApp']);
  notice.ariaLabel = 'Moment';
  const showScreen = (isRunOpen: boolean): void => {
    stepSelection.setState(null);
    stage.show(route !== null);
    if (!route) {
      player.pause();
      const text = createElement('p', undefined, 'This moment needs the full app.');
      notice.replaceChildren(Object.assign(text, { role: 'alert' }), createOpenInAppLink(appLink));
      document.body.append(notice);
      return;
    }
    notice.remove();
    player.setRate(rateOf(route));
    stage.opened.show(parseOpened(route.ui['open']));
    if (isRunOpen) return;
    player.open(route.run, route.at ?? undefined);
    stepSelection.setState(route.step);
  };
  const open = (next: TourPlace): void => {
    [place, route] = [next, playableRoute(next)];
    tours.show(place, route ?? 'lesson', showScreen);
  };
  const tours: TourPlayer = new TourPlayer({ ...handle, open, snapshot, screen: () => route });
  new TourBar({
    tours,
    player,
    links: [],
    showsSmallPlayer: () => route !== null,
    setControlsHidden: (isHidden) => stage.setControlsHidden(isHidden),
  });
  listenForTourKeys(tours, () => 'embed');
  open(start);
  return appLink;
}
