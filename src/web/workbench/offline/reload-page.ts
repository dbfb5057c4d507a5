/** Loads the page anew; whatever waits to take over shows after it. */
export async function reloadPage(): Promise<void> {
  try {
    const { activateUpdateAndReload } = await import('./service-worker.ts');
    await activateUpdateAndReload();
  } catch {
    // Without its code, or where the browser keeps nothing, the network has the newest.
    location.reload();
  }
}
