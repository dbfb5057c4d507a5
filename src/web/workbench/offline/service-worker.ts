import type { AppStore } from '../../../app/store/app-store.ts';

/** Keeps the store told of whether there is a network. Returns what ends that. */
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

/** The first version that is kept is the one on screen; a later one is newer if it is another one. */
export async function registerServiceWorker(store: AppStore): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const { serviceWorker } = navigator;
  try {
    const registration = await serviceWorker.register('./sw.js');
    const checkForUpdate = async (): Promise<void> => {
      const { waiting } = registration;
      if (!waiting || !serviceWorker.controller) return;
      // Where there is a network the page itself is always the newest, whatever is kept.
      if ((await requestWorkerVersion(waiting)) !== currentBuildVersion())
        store.getState().setUpdateAvailable(true);
    };
    const watch = (): void =>
      registration.installing?.addEventListener('statechange', () => void checkForUpdate());
    watch();
    registration.addEventListener('updatefound', watch);
    await checkForUpdate();
  } catch {
    // A browser that keeps nothing still shows the page.
  }
}

/** Where code that comes later is not there any more, the page may have been built anew. Returns what ends that. */
export function watchForNewBuild(store: AppStore): () => void {
  const checkBuild = async (): Promise<void> => {
    // Without a network it is the network's fault, and who could not be loaded says so.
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

/** Written into the page by the build. */
export const currentBuildVersion = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content;

/** Which version a worker keeps; of one that does not answer nothing is said. */
const requestWorkerVersion = (worker: ServiceWorker): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      port1.close();
      resolve(data);
    };
    worker.postMessage('which version', [port2]);
  });

/** A worker that has not taken over within this time may never do it. */
const ACTIVATION_TIMEOUT_MS = 4_000;

/** Loads the page anew, with the newest version there is: once that answers for the page, or cannot. */
export async function activateUpdateAndReload(): Promise<void> {
  const { serviceWorker } = navigator;
  const waiting = (await serviceWorker?.getRegistration())?.waiting;
  const reload = (): void => location.reload();
  if (!waiting) return reload();
  serviceWorker.addEventListener('controllerchange', reload);
  waiting.addEventListener('statechange', () => {
    // Redundant: another came in its place.
    if (waiting.state === 'activated' || waiting.state === 'redundant') reload();
  });
  setTimeout(reload, ACTIVATION_TIMEOUT_MS);
  waiting.postMessage('take over');
}
