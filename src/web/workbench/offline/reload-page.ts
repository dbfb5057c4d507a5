/** Reloads the page, first activating a waiting service worker if there is one. */
export async function reloadPage(): Promise<void> {
  try {
    const { activateUpdateAndReload } = await import('./service-worker.ts');
    await activateUpdateAndReload();
  } catch {
    // The service worker module failed to load, or the browser blocks service workers. A plain
    // reload still fetches the latest version.
    location.reload();
  }
}
