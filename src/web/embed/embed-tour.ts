/** Follows a tour of plain runs on the sandbox. A moment on any other screen links to the full app. */

import type { PlayerHandle } from '../../app/player/create-player.ts';
import { openWhenPrepared } from '../../app/run/large-run.ts';
import { type TourPlace, TourPlayer } from '../../app/tours/tour-player.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { formatPageRoute, momentRouteOf } from '../../app/url/tour-route.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';
import { TourBar } from '../tours/tour-bar.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';
import { createNeedsAppNotice } from './embed-chrome.ts';
import { rateOf, sandboxRoute } from './embed-route.ts';
import { showLinkView } from './embed-stage.ts';

const playableRoute = (place: TourPlace) => sandboxRoute(momentRouteOf(place));

/** Opens the tour. Returns a function that gives the link to its current state in the full app. */
export function followEmbeddedTour(
  start: TourPlace,
  handle: PlayerHandle,
  stage: SandboxPage,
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
    const { record: _record, pg: _pg, ...ui } = route?.ui ?? {};
    const own =
      route && isExploring
        ? {
            ...route,
            ...snapshot(),
            ui: { ...ui, ...stage.choices.linkUi, ...handle.recordSelection.linkUi() },
          }
        : undefined;
    return browserUrl.base() + formatPageRoute({ ...place, kind: 'tour', own });
  };
  let notice: HTMLElement | undefined;
  const showScreen = (isRunOpen: boolean): void => {
    stepSelection.setState(null);
    stage.show(route !== null);
    notice?.remove();
    if (!route) {
      player.pause();
      notice = createNeedsAppNotice(appLink);
      document.body.append(notice);
      return;
    }
    player.setRate(rateOf(route));
    if (!isRunOpen) {
      player.open(route.run, route.at ?? undefined);
      stepSelection.setState(route.step);
    }
    showLinkView(route, stage, handle);
  };
  let requested = start;
  const open = (next: TourPlace): void => {
    requested = next;
    const nextRoute = playableRoute(next);
    const show = (): void => {
      if (requested !== next) return;
      [place, route] = [next, nextRoute];
      tours.show(place, route ?? 'lesson', showScreen);
    };
    if (!nextRoute || deepEqual(nextRoute.run.scenario, player.run().scenario)) show();
    else void openWhenPrepared(nextRoute.run, show);
  };
  const tours: TourPlayer = new TourPlayer({ ...handle, open, snapshot, screen: () => route });
  new TourBar({
    tours,
    player,
    links: [],
    headline: () => (route ? stage.says : ''),
    showsSandbox: () => route !== null,
    setControlsHidden: (isHidden) => stage.setControlsHidden(isHidden),
  });
  listenForTourKeys(tours, () => 'embed');
  open(start);
  return appLink;
}
