/**
 * The page's side of offline support. The service worker (`sw.js`) caches one build of the app.
 * This module registers the worker, tracks connectivity, and sets `updateAvailable` in the store
 * when a different build is installed or deployed. An installed update waits until
 * `activateUpdateAndReload` activates it.
 */
import type { AppStore } from '../../app/store/app-store.ts';
import { askWorker } from './ask-worker.ts';
import { currentBuildVersion, registerWorker } from './registration.ts';

/** Keeps the store's online flag in sync with the browser, until the returned function is called. */
export function watchConnection(store: AppStore): () => void {
  const update = (): void => store.getState().setOnline(navigator.onLine);
  update();
  addEventListener('online', update);
  addEventListener('offline', update);
  return () => {
    removeEventListener('online', update);
    removeEventListener('offline', update);
  };
}

/**
 * Registers the service worker and watches for updates. The first worker to be installed caches the
 * build that the page is running. A later worker counts as an update only if it caches a different
 * build.
 */
export async function registerServiceWorker(store: AppStore): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const { serviceWorker } = navigator;
  try {
    const registration = await registerWorker();
    const checkForUpdate = async (): Promise<void> => {
      const { waiting } = registration;
      if (!waiting || !serviceWorker.controller) return;
      // When online, the page is loaded from the network, so it may already be the build that the
      // waiting worker has cached. That worker must then take over, or an offline reload would bring
      // back the previous build.
      if ((await askWorker(waiting, 'which version')) === currentBuildVersion())
        waiting.postMessage('take over');
      else store.getState().setUpdateAvailable(true);
    };
    const watch = (): void =>
      registration.installing?.addEventListener('statechange', () => void checkForUpdate());
    watch();
    registration.addEventListener('updatefound', watch);
    await checkForUpdate();
  } catch {
    // The page still works in a browser that blocks service workers.
  }
}

/**
 * Checks for a new deployment whenever a lazily loaded chunk fails to load, since a new build may
 * have removed the chunk. Returns a function that stops watching.
 */
export function watchForNewBuild(store: AppStore): () => void {
  const checkBuild = async (): Promise<void> => {
    // Ignore network errors here. The component whose chunk failed to load reports its own error.
    const page = await fetch('./', { cache: 'no-store' }).then(
      (response) => response.text(),
      () => '',
    );
    const [, build] = /<meta name="build" content="([^"]+)"/.exec(page) ?? [];
    if (build !== undefined && build !== currentBuildVersion())
      store.getState().setUpdateAvailable(true);
  };
  addEventListener('vite:preloadError', checkBuild);
  return () => removeEventListener('vite:preloadError', checkBuild);
}

/** How long to wait for a service worker to activate before reloading anyway. */
const ACTIVATION_TIMEOUT_MS = 4_000;

/**
 * Activates the waiting service worker, if any, and reloads the page. The reload waits until that
 * worker takes control or is replaced by a newer one, for at most `ACTIVATION_TIMEOUT_MS`.
 */
export async function activateUpdateAndReload(): Promise<void> {
  const { serviceWorker } = navigator;
  const waiting = (await serviceWorker?.getRegistration())?.waiting;
  const reload = (): void => location.reload();
  if (!waiting) return reload();
  serviceWorker.addEventListener('controllerchange', reload);
  waiting.addEventListener('statechange', () => {
    // A worker becomes 'redundant' when a newer worker replaces it.
    if (waiting.state === 'activated' || waiting.state === 'redundant') reload();
  });
  setTimeout(reload, ACTIVATION_TIMEOUT_MS);
  waiting.postMessage('take over');
}
