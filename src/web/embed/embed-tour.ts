/** Follows a tour of plain runs on the sandbox. */

import { createStore } from 'zustand/vanilla';
import { openWhenPrepared } from '../../app/run/large-run.ts';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { TourControls } from '../../app/tours/tour-controls.ts';
import { type TourPlace, TourPlayer } from '../../app/tours/tour-player.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { hasLeftMoment } from '../../app/url/left-moment.ts';
import { formatPageRoute, momentRouteOf } from '../../app/url/tour-route.ts';
import { deepEqual } from '../../base/json-values.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';
import { rateOf, sandboxRoute } from './embed-route.ts';
import { showLinkView, withShownView } from './link-view.ts';

const playableRoute = (place: TourPlace) => sandboxRoute(momentRouteOf(place));

export type EmbeddedTour = ReturnType<typeof followEmbeddedTour>;

/** Opens the tour. `route` is null at a moment that needs the full app. */
export function followEmbeddedTour(start: TourPlace, sandbox: SandboxController) {
  const { player, director, stepSelection } = sandbox.playing;
  let place = start;
  const route = createStore(() => playableRoute(start));
  const snapshot = () => ({
    run: player.run(),
    at: player.destination(),
    step: stepSelection.getState(),
  });
  const appLink = (): string => {
    const shown = tours.state.getState()?.phase === 'exploring' && route.getState();
    const own = shown ? { ...withShownView(shown, sandbox), ...snapshot() } : undefined;
    return browserUrl.base() + formatPageRoute({ ...place, kind: 'tour', own });
  };
  const showScreen = (isRunOpen: boolean): void => {
    const link = route.getState();
    stepSelection.setState(null);
    if (!link) {
      director.pause();
      return;
    }
    player.setRate(rateOf(link));
    if (!isRunOpen) {
      player.open(link.run, link.at ?? undefined);
      stepSelection.setState(link.step);
    }
    showLinkView(link, sandbox);
  };
  let requested = start;
  const open = (next: TourPlace): void => {
    requested = next;
    const nextRoute = playableRoute(next);
    const show = (): void => {
      if (requested !== next) return;
      place = next;
      route.setState(nextRoute, true);
      tours.show(place, nextRoute ?? 'lesson', showScreen);
    };
    if (!nextRoute || deepEqual(nextRoute.run.scenario, player.run().scenario)) show();
    else void openWhenPrepared(nextRoute.run, show);
  };
  const tours: TourPlayer = new TourPlayer({
    ...sandbox.playing,
    open,
    snapshot,
    hasLeft: (shown) => route.getState() !== null && hasLeftMoment(shown, player),
    screen: route.getState,
  });
  const controls = new TourControls(tours, director, {
    showsSandbox: () => route.getState() !== null,
  });
  tours.replacesControls.subscribe(sandbox.setInTour);
  listenForTourKeys(tours, () => 'embed', director.remote);
  open(start);
  return { controls, route, appLink };
}
