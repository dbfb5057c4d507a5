import { deepEqual } from '../../base/json-values.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import { toLinkPayload } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { EntryHistories } from '../keep/entry-histories.ts';
import type { KeptWork } from '../keep/kept-work.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { RunHistory } from '../run/run-history.ts';
import { SANDBOX_SCREEN } from '../store/navigation/screen.ts';
import type { KeyValueStorage } from '../store/storage.ts';
import { Homework } from '../tours/homework.ts';
import { TourPlayer } from '../tours/tour-player.ts';
import { AddressBarSync } from './address-bar.ts';
import {
  addressBarRoute,
  currentRoute,
  currentRunRoute,
  type LinkOptions,
} from './current-route.ts';
import { fragmentOf, frontEndOf, HOME_FRAGMENT } from './fragment.ts';
import { hasLeftMoment } from './left-moment.ts';
import { loadRoute, type RouteDeps, type ShowRoute } from './open-route.ts';
import { loadTourRoute } from './open-tour.ts';
import { formatRoute, type Route } from './route.ts';
import type { HistoryEntry, UrlAdapter } from './session-history.ts';
import { type PageRoute, parseFirstRoute, parsePageRoute } from './tour-route.ts';

export interface RouterDeps
  extends RouteDeps,
    Pick<PlayerHandle, 'stepper' | 'frames' | 'reducedMotion'> {
  readonly address: UrlAdapter;
  readonly kept: KeptWork;
  readonly storage: () => KeyValueStorage | null;
}

/** Replaces a link's partial run with the whole one from its history entry, if that is valid. */
async function withStoredRun(route: Route, storedRun: unknown): Promise<Route> {
  if (route.kind !== 'run') return route;
  const { parseRunSource } = await import('../console/console-runs.ts');
  const parsed = parseRunSource(storedRun);
  return parsed.ok ? { ...route, run: parsed.value.run, adjusted: [] } : route;
}

/** Gives a route its entry's branches and undo stack, unless they belong to another run. */
function withHistory(route: Route, history: RunHistory | undefined): Route {
  if (route.kind !== 'run' || !history) return route;
  const payloadOf = (run: Run) => toLinkPayload({ ...route, run });
  const isSameRun = deepEqual(payloadOf(history.run), payloadOf(route.run));
  return isSameRun ? { ...route, run: history.run, history } : route;
}

/** Opens the routes of links and history entries, and reports the page's changes to the address bar. */
export class Router {
  readonly addressBar: AddressBarSync;
  readonly tours: TourPlayer;
  readonly homework: Homework;
  #loading: Promise<void> | undefined;
  readonly #deps: RouterDeps;
  readonly #histories: EntryHistories;
  #isFirstEntry = true;

  constructor(deps: RouterDeps) {
    this.#deps = deps;
    this.tours = new TourPlayer({
      ...deps,
      open: (place) => this.openRoute({ kind: 'tour', ...place }),
      screen: () => deps.store.getState().screen,
      snapshot: () => currentRunRoute(deps, {}),
      hasLeft: (place) => hasLeftMoment(place, deps.player, deps.store.getState().screen),
    });
    this.homework = new Homework(this.tours, deps);
    this.#histories = new EntryHistories(deps.kept);
    this.addressBar = new AddressBarSync({
      ...deps,
      histories: this.#histories,
      currentRoute: () => this.#addressBarRoute(),
      openEntry: (entry) => this.#openEntry(entry),
    });
  }

  /** Resolves when the screen that the URL names is open. */
  start(): Promise<void> {
    const { player, store, stepSelection, stepper, questions, practice, lessons } = this.#deps;
    const screens = [store, questions, practice, lessons.log, this.#deps.recordSelection.state];
    for (const source of screens) source.subscribe(this.tours.refresh);
    for (const source of [
      this.tours.state,
      player,
      this.#deps.director,
      stepSelection,
      stepper,
      ...screens,
    ])
      source.subscribe(this.addressBar.update);
    // A link's title describes only the link's own scenario.
    let { scenario } = player.run();
    player.subscribe(() => {
      if (player.run().scenario === scenario) return;
      ({ scenario } = player.run());
      store.getState().setLinkTitle('');
    });
    return this.addressBar.start();
  }

  /** Resolves when the last route is shown or superseded. Its seek may still be running. */
  settled = async (): Promise<void> => await this.#loading;

  currentFragment = (options: LinkOptions): string =>
    formatRoute(currentRoute(this.#deps, options));

  fitsInLink = (): boolean => !isPartialLink(this.currentFragment({}));

  /**
   * Opens a fragment or a full URL in a new history entry. If it is invalid, shows the problem and
   * returns false. A fragment that is not the app's, such as "#top", is ignored.
   */
  open(text: string): boolean {
    const route = parsePageRoute(text, this.#deps.address);
    // An open tour stays open when the reader follows a link, so that they can return to it. Only
    // the logo's link to the first screen ends the tour.
    if (route) void this.#show(this.#load(route), text === HOME_FRAGMENT);
    return route?.kind !== 'invalid';
  }

  openRoute(route: PageRoute): void {
    void this.#show(this.#load(route), false);
  }

  #load = (route: PageRoute): ShowRoute | Promise<ShowRoute> =>
    route.kind === 'tour' ? loadTourRoute(route, this, this.#deps) : loadRoute(route, this.#deps);

  /** Loads a history entry's route, with what the tab has kept beyond its link. */
  #loadEntry(route: PageRoute, { id, run }: HistoryEntry): ShowRoute | Promise<ShowRoute> {
    const linked = route.kind === 'tour' ? route.own : route;
    if (!linked) return this.#load(route);
    const load = (whole: Route) => {
      const own = withHistory(whole, this.#histories.get(id));
      return this.#load(route.kind === 'tour' ? { ...route, own } : own);
    };
    return run ? withStoredRun(linked, run).then(load) : load(linked);
  }

  #addressBarRoute(): PageRoute {
    const state = this.tours.state.getState();
    if (!state) return addressBarRoute(this.#deps);
    const own = state.phase === 'exploring' ? addressBarRoute(this.#deps) : undefined;
    return { kind: 'tour', ...state, own, isPresenting: this.#deps.store.getState().presenting };
  }

  #openEntry(entry: HistoryEntry): Promise<void> | undefined {
    const { fragment, isSameVisit } = entry;
    const { hidesTools } = this.#deps.store.getState();
    const isFirstEntry = this.#isFirstEntry;
    this.#isFirstEntry = false;
    // Without a link, the page has already started its default run.
    if (isFirstEntry && fragmentOf(fragment) === '') return undefined;
    const parse = isFirstEntry ? parseFirstRoute : parsePageRoute;
    const route = parse(
      fragment === '' && hidesTools ? HOME_FRAGMENT : fragment,
      this.#deps.address,
    );
    if (!route) return undefined;
    this.#prepareFor(route, fragment, isFirstEntry);
    if (isSameVisit && this.#showViewOf(route)) return undefined;
    return this.#show(this.#loadEntry(route, entry), route.kind !== 'tour');
  }

  #prepareFor(route: PageRoute, fragment: string, isFirstEntry: boolean): void {
    const isCourse = route.kind === 'lesson' && route.screen.lesson === 'course';
    // In a new tab, the course covers the first screen.
    if (isFirstEntry && isCourse)
      void this.#deps.questions.start(SANDBOX_SCREEN.lesson, null, true);
    if (isFirstEntry) return;
    const { hidesTools, openDialog, openMenu, updateSettings } = this.#deps.store.getState();
    openDialog(null);
    openMenu(null);
    // Leaving the workbench by Back or by the logo makes the first screen the default for the next
    // visit, as the “Fewer tools” button does.
    if (!hidesTools && !isCourse && frontEndOf(fragment) === 'simple')
      updateSettings({ simple: true });
  }

  /** Switches to a route's view, and opens or closes the course, but keeps the run and the position. */
  #showViewOf(route: PageRoute): boolean {
    if (route.kind !== 'run') return false;
    const { setTab, openCourse, closeCourse } = this.#deps.store.getState();
    if (route.screen.kind === 'workbench') setTab(route.screen.view);
    if (route.course) openCourse(route.course);
    else closeCourse();
    return true;
  }

  #show(loaded: ShowRoute | Promise<ShowRoute>, endsTour: boolean): Promise<void> | undefined {
    const { player, store } = this.#deps;
    const { load, cancelLoad, setLinkTitle } = store.getState();
    const { scenario } = player.run();
    cancelLoad();
    const show = (showRoute: ShowRoute | undefined): undefined => {
      // The user may have opened another scenario during the load.
      if (!showRoute || player.run().scenario !== scenario) return;
      this.addressBar.requestEntry();
      setLinkTitle('');
      if (endsTour) this.tours.close();
      showRoute();
    };
    this.#loading = loaded instanceof Promise ? load(loaded).then(show) : show(loaded);
    return this.#loading;
  }
}
