/** A route is the typed form of a URL fragment. docs/scenario.md describes the text form. */

import {
  FIXED_RUN_FRAGMENT,
  isLogScreen,
  isPracticeName,
  type LessonName,
  PRACTICE_NAMES,
  TERABYTE_FRAGMENT,
} from '../../lessons/names.ts';
import { restoreLinkKeys } from '../../lessons/released/link-keys.ts';
import { isRunOutdated } from '../../lessons/released/outdated-runs.ts';
import { hasPresentFlag } from '../../lessons/released/present-flag.ts';
import {
  isQuestionOne,
  restoreScreenName,
  restoreStepName,
} from '../../lessons/released/restore.ts';
import { unescapeAndJoinLines } from '../../scenario/links/extract-links.ts';
import {
  decodeLink,
  encodeLink,
  findLinkInText,
  newerEngineWarning,
} from '../../scenario/links/link.ts';
import {
  type LinkContent,
  type LinkUiSettings,
  MAX_UI_SETTINGS,
} from '../../scenario/links/payload.ts';
import {
  formatPracticeAddress,
  type PracticeAddress,
  parsePracticeAddress,
} from '../practice/practice-address.ts';
import type { RunHistory } from '../run/run-history.ts';
import { questionFragment } from '../store/navigation/question-fragment.ts';
import {
  isLessonScreen,
  type LessonScreen,
  type LinkProblem,
  lessonScreen,
  type RunScreen,
  SANDBOX_SCREEN,
} from '../store/navigation/screen.ts';
import { fragmentOf, frontEndOf, HOME_FRAGMENT } from './fragment.ts';
import { formatScreen, parseCourse, parseScreen } from './screen-keys.ts';

/** A run at a position on a screen. `ui` holds the remaining view settings, such as the selection. */
export interface RunRoute extends LinkContent {
  readonly kind: 'run';
  readonly screen: RunScreen;
  /** Today's lesson, if the run opens in the sandbox because its own lesson is gone or has changed. */
  readonly offeredLesson?: LessonName;
  /** Names a choice in the link that no screen has any more. */
  readonly notice?: string;
  /** The expanded rows of the course, if it covers the screen. */
  readonly course?: string | null;
  /** The request that the stepper follows, or null if it is closed. */
  readonly step: string | null;
  /** One message for each value that parsing had to adjust. */
  readonly adjusted?: readonly string[];
  readonly engineWarning?: string | null;
  /** The branches and the undo stack that the tab has kept for `run`. */
  readonly history?: RunHistory;
  /** True if a tour is about to play to the route's position, so its run must not be opened again. */
  isRunOpen?(): boolean;
}

/** A `lesson` route opens that lesson from its start. */
export type Route =
  | RunRoute
  | {
      readonly kind: 'lesson';
      readonly screen: LessonScreen;
      readonly isPresenting: boolean;
      /** Set for `HOME_FRAGMENT`. */
      readonly isHome?: true;
      /** Set for a tour's moment, which must not show the reader's own work. */
      readonly isInTour?: true;
      /** Set for `TERABYTE_FRAGMENT`. */
      readonly isTerabyte?: true;
      /** Set for `FIXED_RUN_FRAGMENT`. */
      readonly hasFixedRun?: true;
      /** The problem on a practice screen. */
      readonly practice?: PracticeAddress;
      /** The parameters of an edited log. Its screen parses them, because that code loads with it. */
      readonly log?: string;
    }
  | { readonly kind: 'invalid'; readonly problem: LinkProblem };

/** Parses a fragment or a full URL. Returns null for a fragment that is not the app's, such as "#top". */
export function parseRoute(text: string): Route | null {
  const fragment = findLinkInText(text);
  if (fragment === '' && text.length > 1) return null;
  const [, key, name = ''] = /^#(q|ch)=([^&]*)/.exec(fragment) ?? [];
  if (key === 'q') return parseQuestionRoute(name, fragment, text);
  const step = restoreStepName(name);
  if (!step) return parseRunRoute(text, frontEndOf(fragment) === 'simple');
  const screen = lessonScreen(step);
  return { kind: 'lesson', screen, isPresenting: asksToPresent(text) };
}

const asksToPresent = (text: string): boolean => hasPresentFlag(unescapeAndJoinLines(text));

function parseQuestionRoute(name: string, fragment: string, text: string): Route {
  const isHome = `#q=${name}` === HOME_FRAGMENT;
  const isTerabyte = `#q=${name}` === TERABYTE_FRAGMENT;
  const question = isHome || isTerabyte ? SANDBOX_SCREEN.lesson : restoreScreenName(name);
  const valid = name.startsWith('practice')
    ? `one of ${PRACTICE_NAMES.join(', ')}`
    : '#q=course for a list';
  if (!question) return invalidRoute(`There is no question “${name}”. Use ${valid}.`, text);
  const practice = isPracticeName(question) ? parsePracticeAddress(question, fragment) : null;
  if (practice?.ok === false) return invalidRoute(practice.problem, text);
  return {
    kind: 'lesson',
    screen: lessonScreen(question),
    isPresenting: asksToPresent(text),
    ...(isHome && { isHome }),
    ...(isTerabyte && { isTerabyte }),
    ...(isQuestionOne(name) && { hasFixedRun: true }),
    ...(practice && { practice: practice.value }),
    ...(isLogScreen(question) && { log: fragment.replace(/^[^&]*/, '') }),
  };
}

/** Parses a link to a run, for the first screen, a lesson or the workbench. */
export function parseRunRoute(text: string, isSimple: boolean) {
  const decoded = decodeLink(text);
  if (!decoded.ok) return invalidRoute(decoded.problem, text);
  const { link, adjusted, madeWith } = decoded.value;
  const { ui: keys, notice } = restoreLinkKeys(link.ui, link.run);
  const { q, ch, puzzle, list, view, step, ...ui } = keys;
  const screen = parseScreen(keys, isSimple);
  const isOutdated = isLessonScreen(screen) && isRunOutdated(link.ui, link.run);
  const route: RunRoute = {
    ...link,
    kind: 'run',
    ...(isOutdated ? { screen: SANDBOX_SCREEN, offeredLesson: screen.lesson } : { screen }),
    ...(notice && { notice }),
    course: parseCourse({ q, list }),
    step: typeof step === 'string' ? step : null,
    ui: asksToPresent(text) ? { ...ui, present: true } : ui,
    adjusted,
    engineWarning: newerEngineWarning(madeWith),
  };
  return route;
}

const invalidRoute = (message: string, raw: string): Extract<Route, { kind: 'invalid' }> => ({
  kind: 'invalid',
  problem: { message, raw },
});

/** Every release rejects a link with too many keys, so the optional ones are left out if they do not fit. */
function withinKeyLimit(ui: LinkUiSettings): LinkUiSettings {
  const kept = { ...ui };
  for (const key of ['cam', 'open', 'judged', 'word', 'followUp'])
    if (Object.keys(kept).length > MAX_UI_SETTINGS) delete kept[key];
  return kept;
}

function startFragment(route: Extract<Route, { kind: 'lesson' }>): string {
  if (route.hasFixedRun) return FIXED_RUN_FRAGMENT;
  if (route.isTerabyte) return TERABYTE_FRAGMENT;
  return route.isHome ? HOME_FRAGMENT : questionFragment(route.screen.lesson);
}

const formatLessonRoute = (route: Extract<Route, { kind: 'lesson' }>): string =>
  startFragment(route) +
  (route.practice ? encodeURI(formatPracticeAddress(route.practice)) : '') +
  (route.log ?? '') +
  (route.isPresenting ? '&present' : '');

/** Returns a route's URL fragment, including the "#". */
export function formatRoute(route: Route): string {
  switch (route.kind) {
    case 'lesson':
      return formatLessonRoute(route);
    case 'invalid':
      return fragmentOf(route.problem.raw);
    case 'run': {
      const { screen, course, step, at, play } = route;
      const isStepping = step !== null && at !== null && !play;
      const ui = {
        ...formatScreen(screen),
        ...(course && { list: course }),
        ...route.ui,
        ...(isStepping && { step }),
      };
      return (
        encodeLink({ ...route, ui: withinKeyLimit(ui) }) +
        (isLessonScreen(screen) ? '&simple=1' : '')
      );
    }
  }
}
