/**
 * The entry point of the web app. It starts one of three front ends: the embedded player if the URL
 * fragment contains `embed`, the landing page if the user's settings select the simple view and
 * there is no fragment, and otherwise the full workbench. Only the landing page is in the initial
 * script; the other two are loaded with `import()`.
 */
import './web/shell/poster.ts';
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import './web/workbench/fonts/fonts.css';
import './web/workbench/base.css';
import {
  browserStorage,
  isReturnToPage,
  prefersReducedMotion,
  whenIdle,
} from './app/browser/browser.ts';
import { onDroppedFiles } from './app/browser/dropped-files.ts';
import { ignoreInputMethodKeys } from './app/browser/input-method.ts';
import { isSaveDataOn } from './app/browser/save-data.ts';
import { nextTask } from './app/clock/next-task.ts';
import type { ConsoleApi } from './app/console/console-api.ts';
import type { PlayerHandle } from './app/player/create-player.ts';
import { readRawSettings } from './app/store/raw-settings.ts';
import { browserUrl } from './app/url/browser-url.ts';
import { restoreDraft, saveDraftOnUnload } from './app/url/first-screen-draft.ts';
import { frontEndOf } from './app/url/fragment.ts';
import { followForcedDarkMode } from './graphics/host/forced-dark.ts';
import type { HeaderActions } from './web/landing/header.ts';
import { createLandingPlayer, type LandingApp, mountLandingPage } from './web/landing/start.ts';
import { loadWorkbenchOnInput } from './web/landing/workbench-triggers.ts';
import type { WorkbenchHandle } from './web/shell/start.ts';
import { showLoadFailure } from './web/workbench/notices/load-failure.ts';
import { cacheUsedFiles } from './web/workbench/offline/used-files.ts';

const rootElement = document.getElementById('root');
if (!rootElement) throw new Error('index.html has no element with the id "root"');
const root = rootElement;

ignoreInputMethodKeys();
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

/** Runs the callback when the browser is idle after the next frame. A hidden tab has no frames. */
function whenIdleAfterPaint(callback: () => void): void {
  if (document.hidden) whenIdle(callback);
  else requestAnimationFrame(() => whenIdle(callback));
}

/** Under Save-Data, keeps the files that the page uses available offline. */
function cacheUsedFilesIfSavingData(): void {
  // Skip the service worker in development, where it would serve stale code.
  if (import.meta.env.PROD && isSaveDataOn()) whenIdleAfterPaint(() => void cacheUsedFiles());
}

/**
 * Loads and starts the workbench, which contains everything that the landing page does not need.
 * Shows an error and rethrows if loading fails.
 */
async function loadWorkbench(landing?: LandingApp): Promise<WorkbenchHandle> {
  try {
    const { startWorkbench } = await import('./web/shell/start.ts');
    // Evaluating the chunk takes a while, so let pending input run before starting the workbench.
    if (landing) await nextTask();
    return startWorkbench(root, landing);
  } catch (error) {
    showLoadFailure(error);
    throw error;
  }
}

/**
 * Opens dropped files. A file can be dropped before the workbench has loaded, so the handler waits
 * for it.
 */
const handleDroppedFiles = (getWorkbench: () => Promise<WorkbenchHandle>): void =>
  onDroppedFiles((files) => void getWorkbench().then(({ openFiles }) => openFiles(files)));

function startWorkbench(): void {
  const workbench = loadWorkbench();
  handleDroppedFiles(() => workbench);
  void workbench.then(cacheUsedFilesIfSavingData);
}

/**
 * Mounts the landing page. The workbench is loaded on first use or when the browser is idle,
 * whichever happens first. Under Save-Data, only use loads it, which includes reading
 * `redoscope.ready`.
 */
function mountLanding(playing: PlayerHandle, plays: boolean): void {
  root.replaceChildren();
  let workbench: Promise<WorkbenchHandle> | null = null;
  const ensureWorkbench = (): Promise<WorkbenchHandle> => {
    workbench ??= loadWorkbench(landing).finally(removeTriggers);
    return workbench;
  };
  const removeTriggers = loadWorkbenchOnInput(ensureWorkbench);
  const workbenchActions: HeaderActions = {
    share: () => void ensureWorkbench().then(({ share }) => share()),
    openMenu: (subject) => void ensureWorkbench().then(({ openMenu }) => openMenu(subject)),
    openQuestions: () => void ensureWorkbench().then(({ openQuestions }) => openQuestions()),
    openLink: (fragment) => void ensureWorkbench().then(({ openLink }) => openLink(fragment)),
    openTools: () => void ensureWorkbench().then(({ openTools }) => openTools()),
  };
  const landing = mountLandingPage(document.body, playing, workbenchActions, plays);
  saveDraftOnUnload(browserUrl, playing);
  handleDroppedFiles(ensureWorkbench);
  cacheUsedFilesIfSavingData();
  whenIdleAfterPaint(() => {
    if (isSaveDataOn()) void readyRequested.then(ensureWorkbench);
    else void ensureWorkbench();
  });
}

/**
 * Creates the player and mounts the page in separate tasks, so that user input is delayed by at
 * most one of them.
 */
async function startLanding(): Promise<void> {
  const playing = createLandingPlayer(reducedMotion);
  const plays = !isReturnToPage() || (await restoreDraft(browserUrl, playing));
  setTimeout(mountLanding, 0, playing, plays);
}

/** Starts the embedded player, which needs little code beyond the landing page's script. */
async function startEmbed(): Promise<void> {
  const { mountEmbed } = await import('./web/embed/embed.ts');
  mountEmbed(root, reducedMotion);
}

function failToStart(error: unknown): never {
  showLoadFailure(error);
  throw error;
}

const frontEnd = frontEndOf(location.href);
if (frontEnd === 'embed') startEmbed().catch(failToStart);
else if (simple === true && frontEnd === 'default')
  setTimeout(() => void startLanding().catch(failToStart));
// Start the workbench in a separate task. With developer tools open, a dynamic import makes the
// browser reparse the whole importing script.
else setTimeout(startWorkbench);
