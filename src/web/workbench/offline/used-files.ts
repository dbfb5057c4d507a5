/**
 * Offline support under Save-Data, where the service worker precaches nothing. This module is in the
 * first script, so that the landing page works offline even if the workbench never loads.
 */
import { isSaveDataOn } from '../../../app/browser/save-data.ts';

/** Returns the version that the build wrote into the page's `<meta name="build">` tag. */
export const currentBuildVersion = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content;

/** Registers the service worker. Its URL tells it whether to precache the app. */
export const registerWorker = (): Promise<ServiceWorkerRegistration> =>
  navigator.serviceWorker.register(isSaveDataOn() ? './sw.js?save-data' : './sw.js');

/** Returns the most recently installed or installing worker of a registration. */
export const newestWorker = (registration: ServiceWorkerRegistration): ServiceWorker | null =>
  registration.installing ?? registration.waiting ?? registration.active;

/** Asks the service worker to cache this page and every file that it has loaded or will load. */
export async function cacheUsedFiles(): Promise<void> {
  try {
    const registration = await registerWorker();
    const worker = newestWorker(registration);
    new PerformanceObserver((list) => {
      const used = [registration.scope, ...list.getEntries().map(({ name }) => name)];
      worker?.postMessage({ used, version: currentBuildVersion() });
    }).observe({ type: 'resource', buffered: true });
  } catch {
    // The page still works in a browser that lacks or blocks service workers.
  }
}
