/** Decides what an embed can show. The embed and the Share panel's Embed tab both use this file. */
import { isSqlScreen, type Screen } from '../../app/store/navigation/screen.ts';
import type { Route } from '../../app/url/route.ts';
import { parseMomentLink } from '../../app/url/tour-route.ts';
import type { Tour } from '../../scenario/tours/tour.ts';

/** The name of each kind of screen that needs the full app, or null if an embed can show it. */
const UNSUPPORTED_SCREENS: Readonly<Record<Screen['kind'], string | null>> = {
  first: null,
  question: null,
  chapter: null,
  puzzle: null,
  practice: null,
  log: null,
  incident: null,
  answers: 'the summary of answers',
  incidents: 'the list of incidents',
  drill: 'the failover drill',
  workbench: 'a view in All tools',
  linkProblem: 'an invalid link',
};

/** Names the screen if it needs the full app, and otherwise returns null. */
export function unsupportedScreen(screen: Screen, showsCourse: boolean): string | null {
  if (showsCourse) return 'the list of questions';
  const showsSql = screen.kind === 'workbench' && screen.view === 'cluster' && isSqlScreen(screen);
  return showsSql ? null : UNSUPPORTED_SCREENS[screen.kind];
}

export function unsupportedRoute(route: Route): string | null {
  if (route.kind === 'invalid') return UNSUPPORTED_SCREENS.linkProblem;
  const showsCourse = route.kind === 'run' ? !!route.course : route.screen.lesson === 'course';
  return unsupportedScreen(route.screen, showsCourse);
}

/** True if an embed shows the route with the app's lesson screens, and not on the sandbox. */
export const isEmbeddableLesson = (route: Route): boolean =>
  route.kind !== 'invalid' &&
  unsupportedRoute(route) === null &&
  (route.screen.kind !== 'first' || (route.kind === 'run' && !!route.ui['zoom']));

export const hasEmbeddableLesson = ({ moments }: Tour): boolean =>
  moments.some(({ link }) => isEmbeddableLesson(parseMomentLink(link)));

/** Returns each moment that needs the full app, with its number from 1 and the name of its screen. */
export const unsupportedMoments = ({ moments }: Tour) =>
  moments.flatMap(({ link }, index) => {
    const screen = unsupportedRoute(parseMomentLink(link));
    return screen === null ? [] : [{ number: index + 1, screen }];
  });
