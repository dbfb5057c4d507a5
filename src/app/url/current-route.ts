import { formatPosition } from '../../scenario/position.ts';
import { lessonScreen, plainScreenFor } from '../store/navigation/screen.ts';
import { linkUiFromState } from './link-ui.ts';
import type { RouteDeps } from './open-route.ts';
import type { Route, RunRoute } from './route.ts';

/** Selects what a link includes in addition to the run. */
export interface LinkIncludeFlags {
  /** The view, the selection and the focused protection group. */
  readonly view: boolean;
  /** The playback rate. */
  readonly rate: boolean;
  readonly theme: boolean;
}

export interface LinkOptions {
  /** Defaults to the title of the link that opened the run. */
  readonly title?: string;
  readonly start?: 'paused' | 'playing' | 'beginning';
  readonly include?: LinkIncludeFlags;
  /** True if the link must contain the run, even where a short address would reproduce the page. */
  readonly needsRun?: boolean;
  /** True if a moment of a replay must open as a plain moment, as in a saved page or a tour. */
  readonly omitsReplay?: boolean;
}

export type ScreenRoute = Extract<Route, { kind: 'run' | 'lesson' }>;

const DEFAULT_INCLUDES: LinkIncludeFlags = { view: true, rate: true, theme: false };

/** Returns the route that reproduces the page. A practice problem or an edited log has a short one, unless it needs extras. */
export function currentRoute(deps: RouteDeps, options: LinkOptions): ScreenRoute {
  const route = currentRunRoute(deps, options);
  if (options.needsRun || route.title || route.course) return route;
  const log = deps.lessons.log.editor()?.address();
  if (log !== undefined && route.screen.kind === 'log')
    return { kind: 'lesson', screen: route.screen, isPresenting: false, log };
  const attempt = deps.practice.current();
  if (!attempt || !('problem' in route.ui)) return route;
  const { name, problem: _, ...practice } = attempt;
  return { kind: 'lesson', screen: lessonScreen(name), isPresenting: false, practice };
}

/** Returns the long form, which contains the run. */
export function currentRunRoute(
  { player, director, store, stepSelection, recordSelection, lessons }: RouteDeps,
  { title, omitsReplay, start = 'paused', include = DEFAULT_INCLUDES }: LinkOptions,
): RunRoute {
  const state = store.getState();
  const { screen } = state;
  const returnTo = start === 'paused' && !omitsReplay && director.returnTo();
  return {
    kind: 'run',
    screen: include.view && screen.kind !== 'linkProblem' ? screen : plainScreenFor(screen),
    course: include.view ? state.course : null,
    run: player.run(),
    at: start === 'beginning' ? null : player.destination(),
    play: start === 'playing',
    title: title ?? state.linkTitle,
    step: stepSelection.getState(),
    ui: {
      ...(include.view && { ...linkUiFromState(state), ...lessons.linkKeys() }),
      ...(include.view && ['first', 'workbench'].includes(screen.kind) && recordSelection.linkUi()),
      ...(returnTo && { replay: formatPosition(returnTo) }),
      ...(include.rate && { rate: player.rateUs() }),
      ...(include.theme && { theme: state.settings.theme }),
    },
  };
}

/** Unlike a shared link, the address bar also keeps playback, presentation mode and an invalid link. */
export function addressBarRoute(deps: RouteDeps): Route {
  const { player, store } = deps;
  const { linkProblem, presenting } = store.getState();
  if (linkProblem) return { kind: 'invalid', problem: linkProblem };
  // Playback that only waits for a reply is about to pause, so the link should open paused.
  const isPlaying = player.isPlaying() && !player.isWaiting();
  const route = currentRoute(deps, { start: isPlaying ? 'playing' : 'paused' });
  if (route.kind === 'lesson') return { ...route, isPresenting: presenting };
  return presenting ? { ...route, ui: { ...route.ui, present: true } } : route;
}
