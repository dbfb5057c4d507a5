import { isPartialLink } from '../../scenario/links/link.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { AddressBarSync } from './address-bar.ts';
import { addressBarRoute, currentRoute, type LinkOptions } from './current-route.ts';
import { fragmentOf, frontEndOf, HOME_FRAGMENT } from './fragment.ts';
import { loadRoute, type RouteDeps, type ShowRoute } from './open-route.ts';
import { formatRoute, parseRoute, type Route, type RunRoute } from './route.ts';
import type { HistoryEntry, UrlAdapter } from './session-history.ts';

export interface RouterDeps extends RouteDeps {
  readonly frames: FrameScheduler;
  readonly address: UrlAdapter;
}

/** Replaces a link's partial run with the whole one from its history entry, if that is valid. */
async function withStoredRun(route: RunRoute, storedRun: unknown): Promise<RunRoute> {
  const { parseRunSource } = await import('../console/console-runs.ts');
  const parsed = parseRunSource(storedRun);
  return parsed.ok ? { ...route, run: parsed.value.run, adjusted: [] } : route;
}

/** Opens the routes of links and history entries, and reports the page's changes to the address bar. */
export class Router {
  readonly addressBar: AddressBarSync;
  /** Resolves when the most recently requested route is shown or superseded. */
  loading: Promise<void> | undefined;
  readonly #deps: RouterDeps;
  #isFirstEntry = true;

  constructor(deps: RouterDeps) {
    this.#deps = deps;
    this.addressBar = new AddressBarSync({
      ...deps,
      currentRoute: () => addressBarRoute(deps),
      formatRoute,
      isPartialLink,
      openEntry: (entry) => this.#openEntry(entry),
    });
  }

  /** Resolves when the screen that the URL names is open. */
  start(): Promise<void> {
    const { player, store, stepSelection, questions } = this.#deps;
    for (const source of [player, store, stepSelection, questions])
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

  currentFragment = (options: LinkOptions): string =>
    formatRoute(currentRoute(this.#deps, options));

  fitsInLink = (): boolean => !isPartialLink(this.currentFragment({}));

  /** Opens a link in a new history entry. Returns false if it is invalid. */
  open(text: string): boolean {
    const route = parseRoute(text);
    if (route) void this.#show(loadRoute(route, this.#deps));
    return route?.kind !== 'invalid';
  }

  #openEntry({ fragment, run, isSameVisit }: HistoryEntry): Promise<void> | undefined {
    const { isLanding } = this.#deps.store.getState();
    const isFirstEntry = this.#isFirstEntry;
    this.#isFirstEntry = false;
    // Without a link, the page has already started its default run.
    if (isFirstEntry && fragmentOf(fragment) === '') return undefined;
    const route = parseRoute(fragment === '' && isLanding ? HOME_FRAGMENT : fragment);
    if (!route) return undefined;
    if (!isFirstEntry) this.#leaveFor(fragment);
    if (isSameVisit && this.#showViewOf(route)) return undefined;
    const load = (whole: Route) => loadRoute(whole, this.#deps);
    return this.#show(
      run && route.kind === 'run' ? withStoredRun(route, run).then(load) : load(route),
    );
  }

  #leaveFor(fragment: string): void {
    const { isLanding, openDialog, openMenu, updateSettings } = this.#deps.store.getState();
    openDialog(null);
    openMenu(null);
    // Like “Simple view”, leaving the workbench by Back or by the logo holds for the next visit.
    if (!isLanding && frontEndOf(fragment) === 'simple') updateSettings({ simple: true });
  }

  /** Switches to a route's view and list, but keeps the run and the position. */
  #showViewOf(route: Route): boolean {
    if (route.kind !== 'run' || route.screen.kind === 'question') return false;
    const { setTab, setStoryPage } = this.#deps.store.getState();
    if (route.screen.kind === 'workbench') setStoryPage(route.screen.list);
    setTab(route.screen.view);
    return true;
  }

  #show(loaded: ShowRoute | Promise<ShowRoute>): Promise<void> | undefined {
    const { player, store } = this.#deps;
    const { beginLoad, setLinkTitle } = store.getState();
    const { scenario } = player.run();
    const isCurrent = beginLoad();
    const show = (showRoute: ShowRoute): undefined => {
      // The user may have opened another screen or another scenario during the load.
      if (!showRoute || !isCurrent() || player.run().scenario !== scenario) return;
      this.addressBar.requestEntry();
      setLinkTitle('');
      showRoute();
    };
    this.loading = loaded instanceof Promise ? loaded.then(show) : show(loaded);
    return this.loading;
  }
}
