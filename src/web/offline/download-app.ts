import type { AppStore } from '../../app/store/app-store.ts';
import { askWorker } from './ask-worker.ts';
import { newestWorker, registerWorker } from './registration.ts';

/** Asks the service worker to cache the whole app. Resolves to false if it could not. */
async function cacheAllFiles(): Promise<boolean> {
  const worker = newestWorker(await registerWorker());
  return worker !== null && (await askWorker(worker, 'cache all')) === true;
}

/** Downloads the files that Save-Data kept out of the offline cache, and reports the outcome. */
export async function downloadApp(store: AppStore): Promise<void> {
  const { toast } = store.getState();
  toast('Downloading Redoscope for offline use…');
  if (await cacheAllFiles().catch(() => false)) toast('All of Redoscope now works offline.');
  else toast('Redoscope could not be downloaded for offline use.', { tone: 'problem' });
}
