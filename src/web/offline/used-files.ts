/**
 * Offline support under Save-Data, where the service worker precaches nothing. This module is in the
 * first script, so that the sandbox works offline even if the workbench never loads.
 */
import { currentBuildVersion, newestWorker, registerWorker } from './registration.ts';

/** Asks the service worker to cache this page and every file that it has loaded or will load. */
export async function cacheUsedFiles(): Promise<void> {
  try {
    const registration = await registerWorker();
    const used = new Set([registration.scope]);
    const send = (): void =>
      newestWorker(registration)?.postMessage({ used, version: currentBuildVersion() });
    // After a release, the browser may find the new worker only later. Its cache starts out empty.
    registration.addEventListener('updatefound', send);
    new PerformanceObserver((list) => {
      for (const { name } of list.getEntries()) used.add(name);
      send();
    }).observe({ type: 'resource', buffered: true });
  } catch {
    // The page still works in a browser that lacks or blocks service workers.
  }
}
