/**
 * Writes and reads the screen that a saved web page opens. The page holds the screen's link. The run
 * is stored beside it as a scenario file, which the CLI reads, and which has no link's size limit.
 */
import * as v from 'valibot';
import type { AppServices } from '../../../app/app.ts';
import { toTour } from '../../../app/tours/tour-draft.ts';
import type { ScreenRoute } from '../../../app/url/current-route.ts';
import { formatRoute, parseRoute } from '../../../app/url/route.ts';
import type { UrlAdapter } from '../../../app/url/session-history.ts';
import {
  createTourRoute,
  type PageRoute,
  parseTourRoute,
  validateTour,
} from '../../../app/url/tour-route.ts';
import { buildStandalonePage, parseScenarioFile } from '../../../scenario/files/file.ts';
import {
  embedScenarioInHtml,
  embedScreenInHtml,
  extractScreenFromHtml,
  findPublicBaseUrl,
} from '../../../scenario/files/run-page.ts';
import { parseTourFile, serializeTourFile } from '../../../scenario/files/tour-file.ts';
import { isPartialLink } from '../../../scenario/links/link.ts';
import { findLimitProblem, type Tour } from '../../../scenario/tours/tour.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { showsRun, showsSandbox } from './coverage.ts';

/** What to save: this screen, only its run, a tour, or the fragment of a link to a tour's answers. */
export type PageSubject = 'screen' | 'run' | { readonly tour: Tour } | { readonly link: string };

const site = v.nullable(v.pipe(v.string(), v.regex(/^https?:\/\//)));
const savedScreenSchema = v.union([
  v.object({ site, link: v.string() }),
  v.object({ site, tour: v.string() }),
]);
type SavedScreen = v.InferOutput<typeof savedScreenSchema>;

const DAMAGED_MESSAGE = 'This saved page is damaged. Ask for the file again.';

/** True if the run, its position, its speed and its step describe the whole screen. */
export const isPlainRun = (route: ScreenRoute): boolean =>
  route.kind === 'run' &&
  showsSandbox(route) &&
  route.title === '' &&
  Object.keys(route.ui).every((key) => key === 'rate');

/** The page with only the sandbox is far smaller, so it is used wherever it suffices. */
export const needsWholeApp = (subject: PageSubject, route: ScreenRoute): boolean =>
  subject !== 'run' && !(subject === 'screen' && isPlainRun(route));

const withScreen = (template: string, screen: SavedScreen): string =>
  embedScreenInHtml(embedScenarioInHtml(template, ''), JSON.stringify(screen));

/** Returns a function that fills in a template, which may itself be a saved page. */
export function captureSavedPage(
  { links, player, playing }: Pick<AppServices, 'links' | 'player' | 'playing'>,
  subject: PageSubject,
): (template: string) => Result<string> {
  const site = findPublicBaseUrl(links.linkTo(''));
  if (typeof subject === 'object') {
    if ('link' in subject) return (html) => ok(withScreen(html, { site, link: subject.link }));
    const problem = findLimitProblem(subject.tour);
    const tour = serializeTourFile(toTour(subject.tour));
    return (html) => (problem ? err(problem) : ok(withScreen(html, { site, tour })));
  }
  const [route, run] = [links.currentRoute({ omitsReplay: true }), player.run()];
  const link = formatRoute(route);
  if (!showsRun(route) && !isPartialLink(link))
    return (html) => ok(withScreen(html, { site, link }));
  const step = playing.stepSelection.getState() ?? undefined;
  const viewState = { at: player.destination(), step, rateUs: player.rateUs(), page: site };
  return (html) =>
    buildStandalonePage(
      subject === 'run' ? html : withScreen(html, { site, link }),
      run,
      viewState,
    );
}

function routeOf(screen: SavedScreen, html: string, tab: UrlAdapter): Result<PageRoute> {
  if ('tour' in screen) {
    const parsed = parseTourFile(screen.tour);
    const tour = parsed.ok ? validateTour(parsed.value) : parsed;
    return tour.ok ? ok(createTourRoute(tour.value, 0, tab)) : tour;
  }
  const route = parseTourRoute(screen.link, tab) ?? parseRoute(screen.link);
  if (!route) return err(DAMAGED_MESSAGE);
  if (route.kind === 'invalid') return err(route.problem.message);
  if (route.kind !== 'run' || !isPartialLink(screen.link)) return ok(route);
  const file = parseScenarioFile(html);
  return file.ok ? ok({ ...route, run: file.value.run, adjusted: [] }) : file;
}

/** Returns null unless the text is a saved page that names a screen. The text is untrusted. */
export function readSavedPage(
  html: string,
  tab: UrlAdapter,
): Result<{ readonly route: PageRoute; readonly site: string | null }> | null {
  const json = extractScreenFromHtml(html);
  if (json === '') return null;
  const screen = v.safeParse(v.pipe(v.string(), v.parseJson(), savedScreenSchema), json);
  if (!screen.success) return err(DAMAGED_MESSAGE);
  const route = routeOf(screen.output, html, tab);
  return route.ok ? ok({ route: route.value, site: screen.output.site }) : route;
}
