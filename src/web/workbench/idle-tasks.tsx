import { useEffect } from 'react';
import { usePage } from './hooks/page.ts';
import {
  registerServiceWorker,
  watchConnection,
  watchForNewBuild,
} from './offline/service-worker.ts';
import { PrintSheet } from './print/print-sheet.tsx';
import { prefetchView } from './views/view.tsx';

/** What can wait until the page is idle: printing, working offline, hearing of newer versions, the way to other views. */
export function IdleTasks() {
  const { store } = usePage();
  useEffect(() => {
    // While developing, nothing may be older than what was just written.
    if (import.meta.env.PROD) void registerServiceWorker(store);
    return watchConnection(store);
  }, [store]);
  useEffect(() => watchForNewBuild(store), [store]);
  useEffect(
    () =>
      store.subscribe(({ tab }, before) => {
        if (tab !== before.tab) prefetchView(tab);
      }),
    [store],
  );
  return <PrintSheet />;
}
