import { type AppServices, createApp, type Platform } from '../../app/app.ts';
import {
  browserFrameScheduler,
  browserStorage,
  prefersReducedMotion,
} from '../../app/browser/browser.ts';
import { APP_VERSION } from '../../app/console/version.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../app/player/create-player.ts';
import type { UserSettings } from '../../app/store/storage.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { opensLandingPage } from '../../app/url/link-sync.ts';
import { DEFAULT_RUN, findPreset } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import type { HeaderActions } from '../landing/header.ts';
import type { LandingApp } from '../landing/start.ts';
import { installTermPopover } from '../landing/terms/term-popover.ts';
import { showFirstPicture } from './first-picture.ts';
import { ViewExportRegistry } from './hooks/view-export.ts';
import { listenForShortcuts } from './keyboard-shortcuts.ts';
import { focusAdjacentRegion, focusedEntity, focusWhenMounted } from './layout/regions.ts';
import { syncLandingPage } from './layout/sync-landing-page.ts';
import { listenForLongPresses } from './long-presses.ts';
import { showLoadFailure } from './notices/load-failure.ts';
import { reloadPage } from './offline/reload-page.ts';
import type { PrerenderedPicture } from './painting/cluster-picture.ts';
import { printSheetReady } from './print/sheet-ready.ts';

const PRINT_UNAVAILABLE_TEXT = 'Printing could not be loaded. Reload the page to print.';

/** What the workbench opens with where nobody asks for anything: six copies, and nothing else to watch. */
const INITIAL_RUN: Run = {
  ...DEFAULT_RUN,
  scenario: findPreset('one-group') ?? DEFAULT_RUN.scenario,
};

/** What the page does for whoever was there before it. */
export interface WorkbenchHandle extends HeaderActions {
  openFile(file: File): Promise<void>;
}

/** Nothing is drawn yet for the workbench to take over. */
const NO_PICTURE: PrerenderedPicture = { take: () => null };

/**
 * Makes everything behind the page, shows the cluster alive, and brings the page around it: the
 * drawing needs no React, so nobody waits for React to see it. Where the simple stage stands already,
 * its run goes on.
 */
export function startWorkbench(root: HTMLElement, landing?: LandingApp): WorkbenchHandle {
  // Asked for first, so that they travel while the picture is made.
  const page = import('./mount.tsx');
  const panels = import('./panels.tsx');
  const platform: Platform = {
    frames: browserFrameScheduler,
    addressBar: browserUrl,
    storage: browserStorage,
    reducedMotion: prefersReducedMotion,
    focus: {
      focusRegion: focusAdjacentRegion,
      focusedEntity,
      focusFilter: () => {
        app.store.getState().setLanding(false);
        app.store.getState().openPanel('events');
        focusWhenMounted('events-filter');
      },
    },
    page: { print: () => void printPage(app), reload: () => void reloadPage() },
    target: window,
    version: APP_VERSION,
  };
  const app = createApp(
    platform,
    landing?.playerHandle ?? createPlayer(browserFrameScheduler, INITIAL_RUN, DEFAULT_PLAYER_HOOKS),
  );
  const isLanding = landing !== undefined || opensLandingPage(browserUrl.fragment());
  app.store.getState().setLanding(isLanding);
  syncTheme(app);
  installTermPopover(app.player, { appUrl: browserUrl.base(), opensNewTab: false });
  listenForShortcuts(app);
  listenForLongPresses();
  // Begun first: the room of the first picture depends on which panel is open.
  const started = app.start();
  const picture = isLanding ? NO_PICTURE : showFirstPicture(root, app);
  const viewExports = new ViewExportRegistry();
  const headerActions = syncLandingPage(app, viewExports, landing, started);
  page.then(
    ({ mountWorkbench }) => mountWorkbench(root, app, picture, viewExports),
    () => showLoadFailure(root),
  );
  // Each region says itself that it could not be shown.
  panels.catch(() => {});
  const openFile = async (file: File): Promise<void> => {
    // Only who has a file needs what reads it. It comes after the link that the page was opened by.
    const [{ openUserFile }] = await Promise.all([import('./header/scenario-files.ts'), started]);
    await openUserFile(app, file);
  };
  return { ...headerActions, openFile };
}

/** The sheet listens to the browser's own printing: all it takes is to be there. */
async function printPage({ store }: AppServices): Promise<void> {
  if (await printSheetReady) print();
  else store.getState().toast(PRINT_UNAVAILABLE_TEXT, { tone: 'problem' });
}

/** Theme and palette live on the root element; `theme.js` puts them there before the first paint. */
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
