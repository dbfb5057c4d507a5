/**
 * Says how much of a screen each output shows. The screen is described by its route, which is what
 * a link holds. Share offers no output that would show something unrelated, and states any omission
 * above the output's form.
 */

import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import type { AppServices } from '../../../app/app.ts';
import type { ShareTab } from '../../../app/store/ui-state.ts';
import type { ScreenRoute } from '../../../app/url/current-route.ts';
import { unsupportedRoute } from '../../embed/embed-support.ts';

export type Output = Exclude<ShareTab, 'tour' | 'answers'>;

type Coverage =
  { readonly kind: 'same' | 'not offered' } | { readonly kind: 'partial'; readonly note: string };

const SAME: Coverage = { kind: 'same' };
const NOT_OFFERED: Coverage = { kind: 'not offered' };
const partial = (note: string): Coverage => ({ kind: 'partial', note });

const showsCourse = (route: ScreenRoute): boolean => route.kind === 'run' && !!route.course;

/** The player always holds a run, but a list, a form or an edited log has nothing to do with it. */
export function showsRun(route: ScreenRoute): boolean {
  const { kind } = route.screen;
  if (showsCourse(route) || ['log', 'answers', 'incidents'].includes(kind)) return false;
  return kind !== 'drill' || (route.kind === 'run' && !!route.run.scenario.config.deployment);
}

/** True if the screen is drawn by the sandbox. */
export const showsSandbox = (route: ScreenRoute): boolean =>
  route.kind === 'run' && route.screen.kind === 'first' && !route.course && !route.ui['zoom'];

/** True for a sandbox with actions, unless the stepper or the Lab has its caption. */
export function showsAccount(route: ScreenRoute): boolean {
  if (route.kind !== 'run' || route.course || route.step !== null) return false;
  const { screen, run } = route;
  const isSandbox = screen.kind === 'workbench' ? screen.view !== 'lab' : showsSandbox(route);
  return isSandbox && listActions(run).length > 0;
}

/** Links, tours and saved pages open the route itself, so they omit only what it does not hold. */
function routeCoverage(route: ScreenRoute): Coverage {
  if (showsCourse(route) || route.screen.kind === 'answers')
    return partial('Your progress is left out. Readers see their own.');
  return route.screen.kind === 'drill' ? partial('Your cluster’s identifiers are left out.') : SAME;
}

function pictureCoverage(route: ScreenRoute): Coverage {
  const { kind } = route.screen;
  if (showsCourse(route) || (kind !== 'log' && !showsRun(route))) return NOT_OFFERED;
  return kind === 'drill' || kind === 'incident'
    ? partial('The picture has the diagram and its headline, without the rest of this page.')
    : SAME;
}

function videoCoverage(route: ScreenRoute): Coverage {
  const { screen } = route;
  if (!showsRun(route)) return NOT_OFFERED;
  if (showsSandbox(route))
    return route.kind === 'run' && route.ui['record']
      ? partial('The selected record is left out.')
      : SAME;
  if (screen.kind !== 'workbench')
    return partial(
      'The video plays this run as the first screen shows it, without this screen’s own picture and text.',
    );
  return screen.view === 'cluster' && route.kind === 'run' && !route.ui['table']
    ? SAME
    : partial('The video shows this run in the Cluster view’s picture, instead of this view.');
}

function embedCoverage(route: ScreenRoute): Coverage {
  const unsupported = unsupportedRoute(route);
  if (unsupported === null) return SAME;
  return showsRun(route)
    ? partial(
        `An embed cannot show ${unsupported}. It plays this run as the first screen shows it.`,
      )
    : NOT_OFFERED;
}

const COVERAGE: Readonly<Record<Output, (route: ScreenRoute) => Coverage>> = {
  link: routeCoverage,
  page: routeCoverage,
  embed: embedCoverage,
  image: pictureCoverage,
  video: videoCoverage,
  data: (route) => (showsRun(route) ? SAME : NOT_OFFERED),
};

export const holdsTours = (output: Output): boolean => ['link', 'embed', 'page'].includes(output);

/** What a screen shows around its picture and its caption. */
type Addition = 'tour' | 'account' | 'comparison' | 'replay';

const TOUR_NOTE = 'The tour’s captions and its other moments are left out.';
const COMPARISON_NOTE = 'Of the two runs compared, only the one without the action is included.';

const OMISSIONS: Readonly<Record<Addition, Partial<Record<Output, string>>>> = {
  tour: { image: TOUR_NOTE, video: TOUR_NOTE },
  account: {
    image: 'The list of actions and the timeline are left out.',
    video: 'The summary, the list of actions and the timeline are left out.',
    embed:
      'The summary, the list of actions and the replay are left out. “Open in Redoscope” leads to them.',
  },
  comparison: {
    image: COMPARISON_NOTE,
    video: COMPARISON_NOTE,
    embed: COMPARISON_NOTE,
    data: `${COMPARISON_NOTE} A scenario file keeps both.`,
  },
  replay: {
    page: 'The page opens at this moment, outside the replay. To share how the run ends, leave the replay first.',
    video: 'The video plays at one speed, without the replay’s stops.',
  },
};

export function additionsOnScreen({ links, playing }: Pick<AppServices, 'links' | 'playing'>) {
  const route = links.currentRoute();
  const isInTour = links.tours.state.getState() !== null;
  return [
    isInTour && ('tour' as const),
    !isInTour && showsAccount(route) && ('account' as const),
    route.kind === 'run' && !!route.run.leftOut && ('comparison' as const),
    playing.director.isReplaying() && ('replay' as const),
  ].filter((each) => each !== false);
}

export function coverageOf(
  output: Output,
  route: ScreenRoute,
  additions: readonly Addition[] = [],
): Coverage {
  const coverage = COVERAGE[output](route);
  const notes = additions.flatMap((each) => OMISSIONS[each][output] ?? []);
  if (coverage.kind === 'not offered' || notes.length === 0) return coverage;
  return partial((coverage.kind === 'partial' ? [coverage.note, ...notes] : notes).join(' '));
}
