import { useEffect } from 'react';
import { usePage } from '../kit/hooks/page.ts';
import {
  registerServiceWorker,
  watchConnection,
  watchForNewBuild,
} from '../workbench/offline/service-worker.ts';
import { PrintSheet } from '../workbench/print/print-sheet.tsx';

/**
 * Starts the work that can wait until the page is idle: the print sheet, offline support, update
 * checks and view prefetching.
 */
export function IdleTasks() {
  const { store } = usePage();
  useEffect(() => {
    // Skip the service worker in development, where it would serve stale code.
    if (import.meta.env.PROD) void registerServiceWorker(store);
    return watchConnection(store);
  }, [store]);
  useEffect(() => watchForNewBuild(store), [store]);
  return <PrintSheet />;
}
