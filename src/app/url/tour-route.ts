/** A tour's route wraps the route of its current moment, so a tour can show any screen. */
import { createMemo } from '../../base/memoize.ts';
import { hasPresentFlag } from '../../lessons/released/present-flag.ts';
import { parseTourFile, serializeTourFile } from '../../scenario/files/tour-file.ts';
import { findLinkCandidates } from '../../scenario/links/extract-links.ts';
import { LINK_TRUNCATED_MESSAGE, MOMENT_TRUNCATED_MESSAGE } from '../../scenario/packing/pack.ts';
import { findLimitProblem, type Tour } from '../../scenario/tours/tour.ts';
import {
  checksum,
  formatTourFragment,
  packTour,
  parseTourFragment,
  type TourFragment,
  unpackTour,
} from '../../scenario/tours/tour-link.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { packAnswerSheet, unpackAnswerSheet } from '../tours/answer-sheet.ts';
import type { TourPlace } from '../tours/tour-player.ts';
import { formatRoute, parseRoute, type Route } from './route.ts';
import type { UrlAdapter } from './session-history.ts';

export interface TourRoute extends TourPlace {
  readonly kind: 'tour';
  /** What the reader has made of the moment, if they have changed it. */
  readonly own?: Route | undefined;
  readonly isPresenting?: boolean;
  /** Says which part of the link could not be followed. */
  readonly warning?: string;
}

export type PageRoute = Route | TourRoute;
type InvalidRoute = Extract<Route, { kind: 'invalid' }>;
type ParsedTour = TourRoute | InvalidRoute;

/** Starts the body of a tour that is too large for a link, and is kept in the tab's session storage. */
const STORED_PREFIX = 'file.';
const storageKey = (body: string): string => `redoscope:tour:${body}`;

const NOT_STORED_MESSAGE =
  'This tour is too long for a link, so its address works only in the tab that opened it. Open the tour’s file instead.';
const DAMAGED_ANSWERS_MESSAGE =
  'The answers in this link are damaged or cut off. Ask the student to send the link again.';
const NOT_A_MOMENT_MESSAGE =
  'This is not a link to a moment in Redoscope. Copy one from Share; it contains "#v1.", "#q=" or "#ch=".';

const invalid = (message: string, raw: string): InvalidRoute => ({
  kind: 'invalid',
  problem: { message, raw },
});

/** Parses a moment's link. Only its fragment is used, so a moment cannot lead to another site. */
export function parseMomentLink(link: string): Route {
  const [fragment] = findLinkCandidates(link);
  const isMoment = fragment !== undefined && parseTourFragment(fragment) === null;
  return (isMoment && parseRoute(link)) || invalid(NOT_A_MOMENT_MESSAGE, link);
}

/** Checks the limits and every link, and reduces each link to its fragment. */
export function validateTour(tour: Tour): Result<Tour> {
  const problem = findLimitProblem(tour);
  if (problem) return err(problem);
  const moments = [];
  for (const [index, { link: text, caption }] of tour.moments.entries()) {
    const candidates = findLinkCandidates(text);
    const link = candidates.find((each) => parseMomentLink(each).kind !== 'invalid');
    const failure = link ? null : parseMomentLink(text);
    if (failure?.kind === 'invalid') {
      const { message } = failure.problem;
      const reason = message === LINK_TRUNCATED_MESSAGE ? MOMENT_TRUNCATED_MESSAGE : message;
      return err(`Moment ${index + 1}: ${reason}`);
    }
    moments.push({ link: link ?? text, caption });
  }
  return ok({ title: tour.title, moments });
}

/** Returns the route to a moment of a valid tour. */
export function createTourRoute(tour: Tour, index: number, tab: UrlAdapter): TourRoute {
  let body = packTour(tour);
  if (body === null) {
    const file = serializeTourFile(tour);
    body = STORED_PREFIX + checksum(file);
    tab.writeSession(storageKey(body), file);
  }
  return { kind: 'tour', tour, body, index };
}

function readTour(body: string, tab: UrlAdapter): Result<Tour> {
  if (!body.startsWith(STORED_PREFIX)) return unpackTour(body);
  const file = tab.readSession(storageKey(body));
  return file === null ? err(NOT_STORED_MESSAGE) : parseTourFile(file);
}

function toRoute(fragment: TourFragment, text: string, tab: UrlAdapter): ParsedTour {
  const { body, index, own, answers } = fragment;
  const read = readTour(body, tab);
  const tour = read.ok ? validateTour(read.value) : read;
  if (!tour.ok) return invalid(tour.problem, text);
  const isPresenting = hasPresentFlag(text);
  const submission = answers === undefined ? undefined : unpackAnswerSheet(answers);
  if (submission === null) return invalid(DAMAGED_ANSWERS_MESSAGE, text);
  const place = { tour: tour.value, body, index, ...(submission && { submission }) };
  const route: TourRoute = { kind: 'tour', ...place, isPresenting };
  if (!tour.value.moments[index]) {
    const warning = `This tour has no moment ${index + 1}, so it opens at the first one.`;
    return { ...route, index: 0, warning };
  }
  const changed = own === undefined ? undefined : parseMomentLink(own);
  return changed?.kind === 'invalid'
    ? { ...route, warning: 'The end of this link is damaged, so it shows the original moment.' }
    : { ...route, own: changed };
}

/** Parses a link to a tour, or returns null if the text has none. */
export function parseTourRoute(text: string, tab: UrlAdapter): ParsedTour | null {
  const routes = findLinkCandidates(text)
    .flatMap((each) => parseTourFragment(each) ?? [])
    .map((each) => toRoute(each, text, tab));
  const tours = routes.filter((route) => route.kind === 'tour');
  return tours.find(({ warning }) => !warning) ?? tours[0] ?? routes[0] ?? null;
}

export const parsePageRoute = (text: string, tab: UrlAdapter): PageRoute | null =>
  parseTourRoute(text, tab) ?? parseRoute(text);

const firstRoute = createMemo<PageRoute | null>();

/** The head start and the router both parse the page's first link, and must get the same run. */
export const parseFirstRoute = (text: string, tab: UrlAdapter): PageRoute | null =>
  firstRoute([text, tab], () => parsePageRoute(text, tab));

export function formatPageRoute(route: PageRoute): string {
  if (route.kind !== 'tour') return formatRoute(route);
  const own = route.own && formatRoute(route.own);
  const answers = route.submission && packAnswerSheet(route.submission);
  return formatTourFragment({ ...route, own, answers }) + (route.isPresenting ? '&present' : '');
}

/** A moment within a lesson has this setting if the tour's caption replaces the lesson's own. */
export const PICTURE_ONLY = { show: 'picture' } as const;

export function isPictureOnly(place: TourPlace): boolean {
  const route = momentRouteOf(place);
  return route.kind === 'run' && route.ui['show'] === PICTURE_ONLY.show;
}

/** Returns the route of a moment as its author left it. */
export const momentRouteOf = ({ tour, index }: TourPlace): Route =>
  parseMomentLink(tour.moments[index]?.link ?? '');
