/**
 * The entry point of the web app. It is small, so that it runs while the simulator is still
 * downloading. It reads the URL, and requests all the code for that address at once.
 */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import './web/workbench/fonts/fonts.css';
import './web/workbench/base.css';
import { browserStorage, prefersReducedMotion, whenIdleAfterPaint } from './app/browser/browser.ts';
import { onDroppedFiles } from './app/browser/dropped-files.ts';
import { isSaveDataOn } from './app/browser/save-data.ts';
import { guardAgainstStrayKeys } from './app/browser/stray-keys.ts';
import type { ConsoleApi } from './app/console/console-api.ts';
import { readRawSettings } from './app/store/raw-settings.ts';
import { frontEndOf } from './app/url/fragment.ts';
import { followForcedDarkMode } from './graphics/host/forced-dark.ts';
import { guardAgainstStrayClicks } from './web/frame/double-click.ts';
import { showLoadFailure } from './web/frame/load-failure.ts';
import { guardSlidersFromSwipes } from './web/frame/swipes.ts';
import { cacheUsedFiles } from './web/offline/used-files.ts';

guardAgainstStrayKeys();
guardAgainstStrayClicks();
guardSlidersFromSwipes();
followForcedDarkMode();

const { simple, motion } = readRawSettings(browserStorage);
const reducedMotion = (): boolean =>
  motion === 'reduced' || (motion !== 'full' && prefersReducedMotion());

let resolveReady = (_ready: Promise<void>): void => {};
const ready = new Promise<void>((resolve) => {
  resolveReady = resolve;
});
let onReadyRequested = (): void => {};
const readyRequested = new Promise<void>((resolve) => {
  onReadyRequested = resolve;
});
// Expose `ready` immediately so that scripts can await it. The rest of the console API is added to
// this object later, which also sets the promise that `ready` follows.
window.redoscope = {
  get ready() {
    onReadyRequested();
    return ready;
  },
  set ready(apiReady) {
    resolveReady(apiReady);
  },
} as ConsoleApi;

async function loadApp() {
  const { prefetchRoute } = await import('./web/shell/prefetch.ts');
  const headStart = prefetchRoute(location.href);
  const { startAppAtLink } = await import('./web/shell/start.ts');
  return startAppAtLink(await headStart);
}

async function start(): Promise<void> {
  const frontEnd = frontEndOf(location.href);
  if (frontEnd === 'embed') {
    const { mountEmbed } = await import('./web/embed/embed.tsx');
    return mountEmbed(reducedMotion, async (lesson) => {
      const { startEmbeddedLesson } = await import('./web/shell/start-embed.tsx');
      await startEmbeddedLesson(lesson, reducedMotion);
    });
  }
  if (frontEnd === 'default' && simple === true) {
    // The simulator arrives first, and opens the run while the picture's code is still downloading.
    const [playing, { startSandbox }] = await Promise.all([
      import('./app/sandbox/sandbox-player.ts').then(({ createSandboxPlayer }) =>
        createSandboxPlayer(reducedMotion),
      ),
      import('./web/shell/start-sandbox.ts'),
    ]);
    await startSandbox(playing, readyRequested);
  } else {
    const app = loadApp();
    onDroppedFiles((files) => void app.then(({ openFiles }) => openFiles(files)));
    await app;
  }
  // Skip the service worker in development, where it would serve stale code.
  if (import.meta.env.PROD && isSaveDataOn()) whenIdleAfterPaint(() => void cacheUsedFiles());
}

start().catch(showLoadFailure);
