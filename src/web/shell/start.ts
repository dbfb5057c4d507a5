/**
 * Creates the app's services, opens the link in the URL and shows its screen. `app.tsx` is the root
 * component, and `screen-modules.ts` lists the screens.
 */

import type { HeadStart } from '../../app/ahead/head-start.ts';
import { type AppServices, createApp, type Platform } from '../../app/app.ts';
import {
  browserFrameScheduler,
  browserStorage,
  prefersReducedMotion,
} from '../../app/browser/browser.ts';
import { APP_VERSION } from '../../app/console/version.ts';
import { browserReplayWorker } from '../../app/lab/threads.ts';
import { createPlayer, openTimeline, type PlayerHandle } from '../../app/player/create-player.ts';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { screenNamed } from '../../app/store/navigation/screen.ts';
import type { UserSettings } from '../../app/store/storage.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { frontEndOf } from '../../app/url/fragment.ts';
import { previewLink } from '../../app/url/screen-keys.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import { showLoadFailure } from '../frame/load-failure.ts';
import { mountOpeningProgress } from '../frame/seek-progress.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import { focusAdjacentRegion, focusedEntity, focusWhenMounted } from '../kit/regions.ts';
import { reloadPage } from '../offline/reload-page.ts';
import { listenForTypeAhead } from '../workbench/dialogs/palette/type-ahead.ts';
import { followTours } from './follow-tours.ts';
import { listenForShortcuts } from './keyboard-shortcuts.ts';
import { listenForLessonKeys } from './lesson-keys.ts';
import { listenForLongPresses } from './long-presses.ts';
import { moduleOf } from './module-of.ts';
import { createPageServices, showPage } from './page.ts';
import { listenForPastedLinks } from './pasted-links.ts';
import { showPoster } from './poster.tsx';
import { loadScreen } from './screen-modules.ts';

/** The poster stays this long for a head start. After that, the link's screen shows its progress. */
const MAX_HEAD_START_WAIT_MS = 2_000;

/** Creates a player with the sandbox's run. A link will replace that run, so it needs no seek. */
function createInitialPlayer(href: string, headStart?: HeadStart): PlayerHandle {
  const home = createHomeRun();
  const open = (run: Run) => (run !== home && headStart?.take(run, handle)) || openTimeline(run);
  const handle: PlayerHandle = createPlayer(browserFrameScheduler, home, {}, open);
  if (frontEndOf(href) === 'default') handle.director.seek(HOME_START_POSITION);
  return handle;
}

/**
 * The account follows the picture, so it downloads after the picture's code, while the app opens the
 * link's run. The sandbox's own request reports any failure.
 */
function prefetchAccount(url: string): void {
  const { screen, hasRun, isZoomed } = previewLink(url);
  if (!hasRun) return;
  const module = moduleOf(screen, isZoomed);
  const load = () => import('../sandbox/account/account-parts.ts');
  void Promise.allSettled([
    module === 'first' && load(),
    module === 'workbench' && loadScreen(module).then(load),
  ]);
}

/** The operations that the app offers to the code that loaded it. */
export interface AppHandle extends HeaderActions, Pick<AppServices, 'store'> {
  openFiles(files: readonly File[]): Promise<void>;
}

/** Starts the app in a page that shows only its poster. */
export async function startAppAtLink(headStart?: HeadStart): Promise<AppHandle> {
  prefetchAccount(location.href);
  const timeout = new Promise((resolve) => setTimeout(resolve, MAX_HEAD_START_WAIT_MS));
  await Promise.race([headStart?.finished, timeout]);
  return startApp(undefined, headStart);
}

/** Starts the app. If the sandbox is already showing, its run continues. */
export function startApp(sandbox?: SandboxController, headStart?: HeadStart): AppHandle {
  if (!sandbox) showPoster();
  const { page, started } = startServices(sandbox, {}, headStart);
  started.then(() => showPage(page, !!sandbox)).catch(showLoadFailure);
  return { ...page.headerActions, openFiles: page.openFiles, store: page.store };
}

/** Creates the services and connects them to the window. `started` resolves once the link is open. */
export function startServices(
  sandbox?: SandboxController,
  overrides?: Partial<Platform>,
  headStart?: HeadStart,
) {
  let isStarting = sandbox === undefined;
  const platform: Platform = {
    frames: browserFrameScheduler,
    addressBar: browserUrl,
    storage: browserStorage,
    keepsWork: true,
    reducedMotion: prefersReducedMotion,
    focus: {
      focusRegion: focusAdjacentRegion,
      focusedEntity,
      focusFilter: () => {
        app.store.getState().setHidesTools(false);
        app.store.getState().openPanel('events');
        focusWhenMounted('events-filter');
      },
    },
    page: { print: () => print(), reload: () => void reloadPage() },
    loadScreen: async (name, hasLesson) => {
      const module = moduleOf(screenNamed(name), hasLesson);
      // The poster stays until `showPage` has loaded the screen, so a link's question can be
      // simulated while the shell downloads.
      if (!(isStarting && module === 'question')) await loadScreen(module);
    },
    spawnWorker: browserReplayWorker(),
    target: window,
    version: APP_VERSION,
    ...overrides,
  };
  const app = createApp(
    platform,
    sandbox?.playing ?? createInitialPlayer(platform.addressBar.href(), headStart),
  );
  const hidesTools = sandbox !== undefined || frontEndOf(platform.addressBar.href()) === 'simple';
  // `setHidesTools` ends stepping, as any change of screen does. Here it only tells the store which
  // screen is already showing, so the step is restored afterward.
  const step = app.playing.stepSelection.getState();
  app.store.getState().setHidesTools(hidesTools);
  app.playing.stepSelection.setState(step);
  syncTheme(app);
  const { watchLoading } = app.store.getState();
  watchLoading((isLoading) => document.documentElement.toggleAttribute('data-loading', isLoading));
  installTermPopover(app.director, { appUrl: browserUrl.base(), opensNewTab: false });
  mountOpeningProgress();
  listenForShortcuts(app);
  listenForTypeAhead(app);
  listenForLongPresses();
  listenForPastedLinks(app);
  addEventListener('beforeprint', () => preparePrint(app), { capture: true });
  addEventListener('paste', (event) => redirectAwsOutput(event, app));
  addEventListener('paste', (event) => openPastedLog(event, app));
  addEventListener('storage', app.store.getState().reloadProgress);
  const started = app.start().finally(() => {
    isStarting = false;
  });
  const page = createPageServices(app, started, sandbox);
  // A tour's keys take precedence over those of its lessons.
  followTours(page);
  listenForLessonKeys(app);
  return { page, started };
}

/** Pauses, and takes the run out of the address until the print ends, because browsers print it in the margin. */
function preparePrint({ director, links }: AppServices): void {
  director.pause();
  const { href, hash } = location;
  if (!/^#(v\d|tour=)/.test(hash)) return;
  const resume = links.suspendUrlUpdates();
  history.replaceState(history.state, '', browserUrl.base());
  const restore = (): void => {
    history.replaceState(history.state, '', href);
    resume();
  };
  addEventListener('afterprint', restore, { once: true });
}

/** Opens a table of redo records that is pasted outside a text field as the reader's own log. */
function openPastedLog({ clipboardData, target }: ClipboardEvent, app: AppServices): void {
  const text = clipboardData?.getData('text') ?? '';
  const isTyping = target instanceof Element && target.closest('input:not([type=range]), textarea');
  if (isTyping || !/[\r\n]/.test(text)) return;
  import('../edited-log/open-table.ts')
    .then(({ openTable }) => openTable(app, text))
    .catch(showLoadFailure);
}

/** Sends pasted AWS CLI output to the failover drill, so that no text field stores its identifiers. */
function redirectAwsOutput(event: ClipboardEvent, app: AppServices): void {
  const text = event.clipboardData?.getData('text') ?? '';
  if (!/"DB(Clusters|Instances)": ?\[/.test(text)) return;
  event.preventDefault();
  void import('../drill/inbox.ts').then(({ sendToDrill }) => sendToDrill(app, [text]));
}

/**
 * Keeps the root element's theme and palette attributes in sync with the settings. `theme.js` sets
 * them before the first paint.
 */
function syncTheme({ store }: AppServices): void {
  const apply = ({ theme, palette }: UserSettings): void => {
    const root = document.documentElement;
    if (theme === 'system') delete root.dataset['theme'];
    else root.dataset['theme'] = theme;
    root.dataset['palette'] = palette;
  };
  apply(store.getState().settings);
  store.subscribe((now, before) => {
    if (now.settings !== before.settings) apply(now.settings);
  });
}
