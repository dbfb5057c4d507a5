import { SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import type { TourPlace } from '../../app/tours/tour-player.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import {
  formatRoute,
  parseRoute,
  parseRunRoute,
  type Route,
  type RunRoute,
} from '../../app/url/route.ts';
import { parseTourRoute } from '../../app/url/tour-route.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { findOpening } from '../../scenario/position.ts';
import {
  createSixCopiesRun,
  SANDBOX_SIM_US_PER_SECOND,
  SIX_COPIES_START_POSITION,
} from '../../scenario/six-copies-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../scenario/terabyte-run.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { type EmbedParams, isLessonLink } from './embed-params.ts';
import { hasEmbeddableLesson, isEmbeddableLesson, unsupportedRoute } from './embed-support.ts';

/** A run, or a tour of runs, for the sandbox. */
export interface EmbeddedRun {
  readonly kind: 'run';
  readonly link: RunRoute;
  readonly tour?: TourPlace;
  readonly problems: readonly string[];
}

/** A link for the app's lesson player: the start of a lesson, a moment in one, or a tour that has either. */
export interface EmbeddedLesson {
  readonly kind: 'lesson' | 'moment' | 'tour';
  readonly fragment: string;
  /** The theme that the link itself asks for. */
  readonly theme?: unknown;
  readonly problems: readonly string[];
}

type ParsedEmbedLink = Result<EmbeddedRun | EmbeddedLesson>;

const SANDBOX_ROUTE: RunRoute = {
  kind: 'run',
  screen: SANDBOX_SCREEN,
  step: null,
  run: createSixCopiesRun(),
  at: SIX_COPIES_START_POSITION,
  play: false,
  title: '',
  ui: {},
};
const HOME_ROUTE: RunRoute = { ...SANDBOX_ROUTE, run: createHomeRun(), at: HOME_START_POSITION };
const TERABYTE_ROUTE: RunRoute = {
  ...SANDBOX_ROUTE,
  run: createTerabyteRun(),
  at: TERABYTE_START_POSITION,
};

export const rateOf = ({ ui: { rate } }: RunRoute): number =>
  typeof rate === 'number' && rate >= 1 && rate <= 1e9 ? rate : SANDBOX_SIM_US_PER_SECOND;

/** Returns the run for a route that the sandbox can show in full, and otherwise null. */
export function sandboxRoute(route: Route): RunRoute | null {
  if (route.kind === 'invalid' || unsupportedRoute(route) || isEmbeddableLesson(route)) return null;
  if (route.kind === 'run') return route;
  if (route.isTerabyte) return TERABYTE_ROUTE;
  return route.isHome ? HOME_ROUTE : SANDBOX_ROUTE;
}

function startingAt(link: RunRoute, { from, problems }: EmbedParams): ParsedEmbedLink {
  const { at, warnings } = findOpening(from ?? link.at, link.run);
  return ok({ kind: 'run', link: { ...link, at }, problems: [...problems, ...warnings] });
}

function parseLessonLink(route: Route, params: EmbedParams): ParsedEmbedLink {
  if (route.kind === 'invalid') return err(route.problem.message);
  const unsupported = unsupportedRoute(route);
  if (unsupported) return err(`An embed cannot show ${unsupported}. Choose “Open in Redoscope”.`);
  const link = sandboxRoute(route);
  if (link) return startingAt(link, params);
  const ignored = [...(params.from ? ['t'] : []), ...params.runOptions].map(
    (name) => `${name}: this parameter applies to a run, and not to a lesson.`,
  );
  return ok({ kind: 'lesson', fragment: params.run, problems: [...params.problems, ...ignored] });
}

/**
 * True if the frame was sized for a run, which gets 480 or 560 px. Before embeds played lessons, Share
 * gave that size to every link, so only the frame tells the two apart. A hidden frame has no height yet.
 */
export const isSizedForRun = (heightPx: number): boolean => heightPx > 0 && heightPx < 600;

function parseRunLink(params: EmbedParams, heightPx: number): ParsedEmbedLink {
  const { run, from, runOptions, problems } = params;
  const route = parseRunRoute(run, true);
  if (route.kind === 'invalid') return err(route.problem.message);
  const { at, warnings } = findOpening(from, route.run);
  const { offeredLesson, ...link } = { ...route, at };
  const all = [...problems, ...warnings, ...(link.adjusted ?? [])].concat(link.engineWarning ?? []);
  // A host that sets one of the sandbox's options expects that player, whatever the link names.
  if (runOptions.length > 0 || isSizedForRun(heightPx))
    return ok({ kind: 'run', link, problems: all });
  if (!isEmbeddableLesson(link))
    return ok({
      kind: 'run',
      link: { ...link, ...(offeredLesson && { offeredLesson }) },
      problems: all,
    });
  return ok({
    kind: 'moment',
    fragment: formatRoute(link),
    theme: link.ui['theme'],
    problems: all,
  });
}

/** Decodes the link in the embed URL, and chooses its player. The default is the first screen's run. */
export function parseEmbedLink(params: EmbedParams, heightPx: number): ParsedEmbedLink {
  const { run } = params;
  if (run === '') return startingAt(SANDBOX_ROUTE, params);
  const lesson = isLessonLink(run) && parseRoute(run);
  if (lesson) return parseLessonLink(lesson, params);
  const tour = parseTourRoute(run, browserUrl);
  if (!tour) return parseRunLink(params, heightPx);
  if (tour.kind === 'invalid') return err(tour.problem.message);
  const problems = params.problems.concat(tour.warning ?? []);
  return hasEmbeddableLesson(tour.tour) && !isSizedForRun(heightPx)
    ? ok({ kind: 'tour', fragment: run, problems })
    : ok({ kind: 'run', link: SANDBOX_ROUTE, tour, problems });
}
