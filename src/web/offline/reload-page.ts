import { activateUpdateAndReload } from './service-worker.ts';

/** Reloads the page, first activating a waiting service worker if there is one. */
export async function reloadPage(): Promise<void> {
  try {
    await activateUpdateAndReload();
  } catch {
    // The browser blocks service workers. A plain reload still fetches the latest version.
    location.reload();
  }
}
