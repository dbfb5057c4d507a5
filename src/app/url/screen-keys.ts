/** The keys of a link that name its screen. The entry script reads them, so they need no simulator code. */

import { isOperationsScreen, PUZZLE_PREFIX, TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { restoreScreenName, restoreStepName } from '../../lessons/released/restore.ts';
import { findLinkCandidates } from '../../scenario/links/extract-links.ts';
import { decodePayload } from '../../scenario/links/link-body.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { parseTourFragment, unpackTour } from '../../scenario/tours/tour-link.ts';
import {
  lessonScreen,
  type RunScreen,
  SANDBOX_SCREEN,
  SQL_SCREEN,
} from '../store/navigation/screen.ts';
import { isViewTab } from '../store/views.ts';
import { frontEndOf } from './fragment.ts';

export function parseScreen(
  keys: Partial<Record<'q' | 'ch' | 'puzzle' | 'view', unknown>>,
  isSimple: boolean,
): RunScreen {
  const view = isViewTab(keys.view) ? keys.view : 'cluster';
  const step = restoreStepName(keys.ch);
  const linkedView = view !== 'cluster' && { view };
  if (step) return { ...lessonScreen(step), ...linkedView };
  if (typeof keys.puzzle === 'string' && keys.q === undefined)
    return { ...lessonScreen(`${PUZZLE_PREFIX}${keys.puzzle}`), ...linkedView };
  if (keys.q === 'course') return SANDBOX_SCREEN;
  if (keys.q === 'own') return { ...SQL_SCREEN, view };
  // A link to an incident or a drill needs no `simple=1`, because the workbench has no such screen.
  if (isSimple || isOperationsScreen(keys.q))
    return lessonScreen(restoreScreenName(keys.q) ?? SANDBOX_SCREEN.lesson);
  return { kind: 'workbench', view };
}

/** Returns the expanded rows if a link shows the course over its screen, and otherwise null. */
export function parseCourse({ q, list }: Partial<Record<'q' | 'list', unknown>>): string | null {
  if (typeof list === 'string') return list;
  return q === 'course' ? q : null;
}

export function formatScreen(screen: RunScreen): LinkUiSettings {
  const view = screen.view && screen.view !== 'cluster' ? { view: screen.view } : {};
  switch (screen.kind) {
    case 'first':
      return view;
    case 'workbench':
      return screen.isForSql ? { q: 'own', ...view } : view;
    case 'chapter':
      return { ch: screen.lesson, ...view };
    case 'puzzle':
      return { puzzle: screen.lesson.slice(PUZZLE_PREFIX.length), ...view };
    default:
      return { q: screen.lesson };
  }
}

export interface LinkPreview {
  readonly screen: RunScreen;
  readonly hasRun: boolean;
  readonly isZoomed: boolean;
  /** True if the position is a second or more into the run. */
  readonly isLate: boolean;
  /** True if the picture has tiles, an opened machine or a request's steps. */
  readonly hasDetails: boolean;
  readonly showsCourse: boolean;
  readonly isTour: boolean;
}

/** Returns a URL's fragment or, for a tour, that of its current moment. */
function screenFragmentOf(url: string): string {
  const [fragment = ''] = findLinkCandidates(url);
  const place = parseTourFragment(fragment);
  if (!place) return fragment;
  const tour = unpackTour(place.body);
  return place.own ?? (tour.ok ? tour.value.moments[place.index]?.link : undefined) ?? '';
}

/** Predicts the screen that a URL opens. Nothing is validated, so the result is good only for prefetching. */
export function previewLink(url: string): LinkPreview {
  const fragment = screenFragmentOf(url);
  const [body = ''] = fragment.slice(1).split('&');
  const payload = decodePayload(body);
  const keys = payload.ok
    ? { ...Object(payload.value).ui }
    : Object.fromEntries(new URLSearchParams(body));
  const screen = parseScreen(keys, frontEndOf(fragment) === 'simple');
  const isTerabyte = `#q=${payload.ok ? Object(payload.value).sc : keys.q}` === TERABYTE_FRAGMENT;
  return {
    screen,
    hasRun: payload.ok,
    isZoomed: 'zoom' in keys && screen.kind !== 'workbench',
    isLate: /&t=\d{4}/.test(fragment),
    hasDetails: isTerabyte || 'open' in keys || 'step' in keys,
    showsCourse: parseCourse(keys) !== null,
    isTour: !!parseTourFragment(findLinkCandidates(url)[0] ?? ''),
  };
}
