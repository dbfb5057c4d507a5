import { useEffect } from 'react';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { isSavedPage } from '../../app/browser/site.ts';
import { usePage } from '../kit/hooks/page.ts';
import {
  registerServiceWorker,
  watchConnection,
  watchForNewBuild,
} from '../offline/service-worker.ts';
import { loadScreen } from './screen-modules.ts';

/**
 * Starts the work that can wait until the page is idle: offline support, update
 * checks, looking ahead, and prefetching the workbench, the stepper, the menu and the glossary.
 */
export function IdleTasks() {
  const page = usePage();
  const { store } = page;
  useEffect(() => {
    // Skip the service worker in development, where it would serve stale code.
    if (import.meta.env.PROD && !isSavedPage()) void registerServiceWorker(store);
    return watchConnection(store);
  }, [store]);
  useEffect(() => watchForNewBuild(store), [store]);
  useEffect(() => {
    if (isSaveDataOn() || !navigator.onLine) return;
    // A failure is reported when the user needs that code.
    void Promise.allSettled([
      loadScreen('workbench'),
      import('../../app/sandbox/details/details.ts'),
      import('../frame/menu/machine-menu.ts'),
      import('../frame/terms/definition-card.tsx'),
      import('../../app/ahead/look-ahead.ts').then(({ lookAheadOf }) => lookAheadOf(page.app)),
    ]);
  }, [page]);
  return null;
}
